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

/** What is written when six seconds pass after an event. */
function writtenLater(isTTY: boolean, reporterOn: (screen: Screen) => Reporter): string {
  const texts: string[] = [];
  const reporter = reporterOn(new Screen({ isTTY, write: (text) => texts.push(text) }));
  reporter.event(EVENT);
  texts.length = 0;
  for (let second = 1; second <= 6; second += 1) reporter.tick(START + second * 1000);
  return texts.join('');
}

test('what is waited for is said on every kind of output', () => {
  expect(writtenLater(false, (screen) => new TextReporter(screen))).toBe('waiting: Thing CREATE_IN_PROGRESS for 5 s\n');
  expect(writtenLater(false, (screen) => new JsonReporter(screen))).toBe(
    '{"record":"waiting","message":"Thing CREATE_IN_PROGRESS for 5 s"}\n',
  );
  expect(writtenLater(true, (screen) => new TextReporter(screen))).toMatch(/Thing CREATE_IN_PROGRESS for 6 s$/);
});

test.each([
  ['has the same id is told', 'bob~~0c4d9f12', true],
  ['has another id is no mistake', 'alice', false],
])('a deleted resource whose successor %s', (_case, physicalId, isTold) => {
  let printed = '';
  const events: StackEvent[] = [
    { ...EVENT, logicalId: 'BobUser', status: 'CREATE_COMPLETE', physicalId },
    { ...EVENT, logicalId: 'Bob', status: 'DELETE_COMPLETE', physicalId: 'bob' },
  ];
  const hint =
    'hint: Bob was deleted, and BobUser has the same physical ID "bob". Unless delete checks the ' +
    'ownership mark, that thing is gone: keep the logical ID when you rename a construct\n';

  new TextReporter(
    new Screen({
      write: (text) => {
        printed += text;
      },
    }),
  ).result({
    stackName: 'Demo',
    status: 'UPDATE_COMPLETE',
    failed: false,
    events,
    outputs: {},
  });

  expect(printed).toBe(`${isTold ? hint : ''}\nDemo: UPDATE_COMPLETE, complete\n`);
});

test.each([
  ['CREATE_FAILED', 'if you have renamed the construct, keep its old logical ID with overrideLogicalId'],
  ['UPDATE_FAILED', '--logs shows what the functions have logged'],
] as const)('an update that ends with %s because the thing exists gets the hint "%s"', (status, hint) => {
  let printed = '';
  const failure = { failed: true, reason: 'role "bob" already exists', events: [{ ...EVENT, status }] };

  new TextReporter(
    new Screen({
      write: (text) => {
        printed += text;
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
      write: (text) => {
        printed += text;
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
