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
  ['getaddrinfo ENOTFOUND orders.internal', true],
  ['role "bob" already exists', false],
  ['Resource creation cancelled', false],
])('a Create that fails with "%s" gets the offer of a stand-in: %s', (reason, isOffered) => {
  const events: StackEvent[] = [{ ...EVENT, status: 'CREATE_FAILED', physicalId: 'bob', reason }];

  const printed = print({ stackName: 'Demo', status: 'ROLLBACK_COMPLETE', failed: true, reason, events, outputs: {} });

  expect(printed.includes('hint: If Thing cannot work locally, deploy with --stand-in Thing.')).toBe(isOffered);
});
