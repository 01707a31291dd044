import { StackEvent } from '../../../../local';
import { JsonReporter, Reporter, TextReporter } from '../../../../local/cli/output/reporter';
import { Screen } from '../../../../local/cli/output/screen';

const START = Date.parse('2026-01-02T03:04:05Z');
const EVENT: StackEvent = {
  timestamp: new Date(START),
  stackName: 'Demo',
  stackId: 'arn:demo',
  logicalId: 'Thing',
  type: 'Custom::Thing',
  status: 'CREATE_IN_PROGRESS',
};

/** Returns what is written in the six seconds after an event. */
function writtenLater(isTTY: boolean, reporterOn: (screen: Screen) => Reporter): string {
  const chunks: string[] = [];
  const reporter = reporterOn(new Screen({ isTTY, write: (chunk) => chunks.push(chunk) }));
  reporter.event(EVENT);
  chunks.length = 0;
  for (let second = 1; second <= 6; second += 1) reporter.tick(START + second * 1000);
  return chunks.join('');
}

test('every kind of output shows what the operation is waiting for', () => {
  expect(writtenLater(false, (screen) => new TextReporter(screen))).toBe('waiting: Thing CREATE_IN_PROGRESS for 5 s\n');
  expect(writtenLater(false, (screen) => new JsonReporter(screen))).toBe(
    '{"record":"waiting","message":"Thing CREATE_IN_PROGRESS for 5 s"}\n',
  );
  expect(writtenLater(true, (screen) => new TextReporter(screen))).toMatch(/Thing CREATE_IN_PROGRESS for 6 s$/);
});

test.each([
  ['has the same ID gets a hint', 'bob~~0c4d9f12', true, EVENT.type],
  ['has another ID gets no hint', 'alice', false, EVENT.type],
  ['keeps the same output gets no hint', 'bob', false, 'Custom::AwsCallOutput'],
  ['is a DeployTask gets no hint', 'bob', false, 'Custom::DeployTask'],
])('a deleted resource whose successor %s', (_case, physicalId, hasHint, type) => {
  let printed = '';
  const events: StackEvent[] = [
    { ...EVENT, type, logicalId: 'BobUser', status: 'CREATE_COMPLETE', physicalId },
    { ...EVENT, type, logicalId: 'Bob', status: 'DELETE_COMPLETE', physicalId: 'bob' },
  ];
  const hint =
    'hint: Bob was deleted, and BobUser has the same physical ID "bob". Unless delete checks the ' +
    'ownership mark, that thing is gone. Keep the logical ID when you rename a construct.\n';

  new TextReporter(
    new Screen({
      write: (chunk) => {
        printed += chunk;
      },
    }),
  ).result({
    stackName: 'Demo',
    status: 'UPDATE_COMPLETE',
    failed: false,
    events,
    outputs: {},
  });

  expect(printed).toBe(`${hasHint ? hint : ''}\nDemo: UPDATE_COMPLETE\n`);
});

test.each([
  ['removed gets a hint', [], true],
  ['replaced gets no hint', ['UPDATE_COMPLETE' as const], false],
])('an AwsCall that is added while another is %s', (_case, earlier, hasHint) => {
  let printed = '';
  const call = { ...EVENT, type: 'Custom::AwsCall' };
  const events: StackEvent[] = [
    { ...call, logicalId: 'New', status: 'CREATE_COMPLETE', physicalId: 'New-1' },
    ...[...earlier, 'DELETE_COMPLETE' as const].map((status) => ({ ...call, logicalId: 'Old', status })),
  ];
  const screen = new Screen({
    write: (chunk) => {
      printed += chunk;
    },
  });

  new TextReporter(screen).result({ stackName: 'Demo', status: 'UPDATE_COMPLETE', failed: false, events, outputs: {} });

  expect(printed.includes("To keep the thing on AWS, call overrideLogicalId('Old')")).toBe(hasHint);
});

test.each([
  ['CREATE_FAILED', 'If you have renamed the construct, keep its old logical ID with overrideLogicalId.'],
  ['UPDATE_FAILED', "Use --logs to see the functions' logs."],
] as const)('an update that ends with %s because the thing exists gets the hint "%s"', (status, hint) => {
  let printed = '';
  const reason = 'role "bob" already exists';
  const failure = { failed: true, reason, events: [{ ...EVENT, status, reason }] };

  new TextReporter(
    new Screen({
      write: (chunk) => {
        printed += chunk;
      },
    }),
  ).result({
    stackName: 'Demo',
    status: 'UPDATE_ROLLBACK_COMPLETE',
    ...failure,
    outputs: {},
  });

  expect(printed.split('\n')[0]).toBe(`hint: ${hint}`);
});

test('a stack trace in a log entry is printed line by line', () => {
  let printed = '';
  const message = JSON.stringify({ message: 'failed', error: 'Error: no\n    at create (user.ts:3:9)' });

  new TextReporter(
    new Screen({
      write: (chunk) => {
        printed += chunk;
      },
    }),
  ).log({ time: new Date(0), message });

  expect(printed.split('\n')).toEqual([
    '00:00:00 | lambda | {"message":"failed"}',
    '00:00:00 | lambda | Error: no',
    '00:00:00 | lambda |     at create (user.ts:3:9)',
    '',
  ]);
});
