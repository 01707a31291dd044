import { StackEvent, StackResult } from '../../../../local';
import { listStackHints } from '../../../../local/cli/diagnosis/stack-hints';
import { TextReporter } from '../../../../local/cli/output/reporter';
import { Screen } from '../../../../local/cli/output/screen';

const EVENT: StackEvent = {
  timestamp: new Date(0),
  stackName: 'Demo',
  stackId: 'arn:demo',
  logicalId: 'Thing',
  type: 'Custom::Thing',
  status: 'CREATE_IN_PROGRESS',
};

/** Returns the output for a result and its hints. */
function print(result: StackResult): string {
  const chunks: string[] = [];
  const reporter = new TextReporter(new Screen({ write: (chunk) => chunks.push(chunk) }));
  reporter.result(result, listStackHints(result, {}, {}));
  return chunks.join('');
}

test.each([
  ['has the same ID gets a hint', 'bob~~0c4d9f12', true, EVENT.type],
  ['has another ID gets no hint', 'alice', false, EVENT.type],
  ['keeps the same output gets no hint', 'bob', false, 'Custom::AwsCallOutput'],
  ['is a DeployTask gets no hint', 'bob', false, 'Custom::DeployTask'],
])('a deleted resource whose successor %s', (_case, physicalId, hasHint, type) => {
  const events: StackEvent[] = [
    { ...EVENT, type, logicalId: 'BobUser', status: 'CREATE_COMPLETE', physicalId },
    { ...EVENT, type, logicalId: 'Bob', status: 'DELETE_COMPLETE', physicalId: 'bob' },
  ];
  const hint =
    'hint: Bob was deleted, and BobUser has the same physical ID "bob". Unless the handler uses ' +
    'ownership marks, that thing is gone. Keep the logical ID when you rename a construct.\n';

  const printed = print({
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
  const call = { ...EVENT, type: 'Custom::AwsCall' };
  const events: StackEvent[] = [
    { ...call, logicalId: 'New', status: 'CREATE_COMPLETE', physicalId: 'New-1' },
    ...[...earlier, 'DELETE_COMPLETE' as const].map((status) => ({ ...call, logicalId: 'Old', status })),
  ];

  const printed = print({ stackName: 'Demo', status: 'UPDATE_COMPLETE', failed: false, events, outputs: {} });

  expect(printed.includes('To keep the thing on AWS, call Things.of(construct).keepLogicalIds')).toBe(hasHint);
});

test.each([
  ['CREATE_FAILED', 'If you renamed the construct, call Things.of(construct).keepLogicalIds with its old path.'],
  ['UPDATE_FAILED', "Use --logs to see the functions' logs."],
] as const)('an update that ends with %s because the thing exists gets the hint "%s"', (status, hint) => {
  const reason = 'role "bob" already exists';
  const failure = { failed: true, reason, events: [{ ...EVENT, status, reason }] };

  const printed = print({
    stackName: 'Demo',
    status: 'UPDATE_ROLLBACK_COMPLETE',
    ...failure,
    outputs: {},
  });

  expect(printed.split('\n')[0]).toBe(`hint: ${hint}`);
});
