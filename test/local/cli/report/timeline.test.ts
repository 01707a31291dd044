import { history, ROLLED_BACK } from './events';
import { listFailures, buildTimeline } from '../../../../local/cli/report/timeline';

test('a rolled-back creation has one row per resource, and one bar per operation with its outcome', () => {
  const bar = (from: number, to: number, status: string, outcome: string): object => ({
    from,
    to,
    status,
    outcome,
  });

  expect(buildTimeline(ROLLED_BACK)).toEqual({
    start: new Date('2026-01-02T03:04:05Z'),
    durationMs: 2000,
    rows: [
      {
        logicalId: 'Demo',
        type: 'AWS::CloudFormation::Stack',
        bars: [bar(0, 1300, 'CREATE_IN_PROGRESS', 'failed'), bar(1300, 2000, 'ROLLBACK_COMPLETE', 'rolled-back')],
      },
      {
        logicalId: 'Table',
        type: 'Custom::Thing',
        bars: [bar(100, 300, 'CREATE_COMPLETE', 'complete'), bar(1400, 1900, 'DELETE_COMPLETE', 'deleted')],
      },
      { logicalId: 'Thing', type: 'Custom::Thing', bars: [bar(300, 1300, 'CREATE_FAILED', 'failed')] },
    ],
  });
});

test('an update is complete when its cleanup begins', () => {
  const [stack] = buildTimeline(
    history([
      [0, 'Demo', 'UPDATE_IN_PROGRESS'],
      [5, 'Demo', 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS'],
      [9, 'Demo', 'UPDATE_COMPLETE'],
    ]),
  ).rows;

  expect(stack?.bars.map(({ outcome }) => outcome)).toEqual(['complete', 'complete']);
});

test('a rollback with a cleanup is still shown as a rollback', () => {
  const [stack] = buildTimeline(
    history([
      [0, 'Demo', 'UPDATE_IN_PROGRESS'],
      [3, 'Demo', 'UPDATE_ROLLBACK_IN_PROGRESS'],
      [5, 'Demo', 'UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS'],
      [9, 'Demo', 'UPDATE_ROLLBACK_COMPLETE'],
    ]),
  ).rows;

  expect(stack?.bars.map(({ outcome }) => outcome)).toEqual(['failed', 'rolled-back', 'rolled-back']);
});

test.each<[string, Parameters<typeof history>[0], object]>([
  [
    'without a final event is unfinished until the last event',
    [
      [0, 'Thing', 'CREATE_IN_PROGRESS'],
      [50, 'Other', 'CREATE_IN_PROGRESS'],
    ],
    { from: 0, to: 50, outcome: 'unfinished' },
  ],
  [
    'that another one interrupts is unfinished',
    [
      [0, 'Thing', 'CREATE_IN_PROGRESS'],
      [20, 'Thing', 'DELETE_IN_PROGRESS'],
    ],
    { from: 0, to: 20, outcome: 'unfinished' },
  ],
  ['that retains its resource is shown as kept', [[7, 'Thing', 'DELETE_SKIPPED']], { from: 0, to: 0, outcome: 'kept' }],
])('an operation %s', (_, lines, expected) => {
  expect(buildTimeline(history(lines)).rows[0]?.bars[0]).toMatchObject(expected);
});

test('the same logical ID in two stacks has two rows', () => {
  const [event] = history([[0, 'Thing', 'CREATE_COMPLETE']]);
  if (event === undefined) throw new Error('expected an event');

  expect(buildTimeline([event, { ...event, stackId: 'arn:other' }]).rows).toHaveLength(2);
});

test('a cancelled operation is not listed as a failure', () => {
  const events = history([[0, 'Thing', 'CREATE_FAILED', 'Resource creation cancelled']]);

  expect(buildTimeline(events).rows[0]?.bars[0]?.outcome).toBe('cancelled');
  expect(listFailures(events)).toEqual([]);
});

test("a stack's reason is shown if it does more than list the failed resources", () => {
  const reason = 'Template error: Fn::GetAtt: no attribute "Arn"';

  expect(listFailures(ROLLED_BACK).map(({ logicalId }) => logicalId)).toEqual(['Thing']);
  expect(listFailures(history([[0, 'Demo', 'ROLLBACK_IN_PROGRESS', reason]])).map((event) => event.reason)).toEqual([
    reason,
  ]);
});

test('a retried deletion is listed once, with the last reason', () => {
  const events = history([
    [0, 'Thing', 'DELETE_FAILED', 'in use (1)'],
    [5, 'Thing', 'DELETE_FAILED', 'in use (2)'],
  ]);
  expect(listFailures(events).map(({ reason }) => reason)).toEqual(['in use (2)']);
});
