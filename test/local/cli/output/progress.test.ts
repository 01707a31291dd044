import { Progress } from '../../../../local/cli/output/progress';
import { StackEvent, STACK_TYPE } from '../../../../local/cloudformation/events/stack-event';

const START = Date.parse('2026-01-02T03:04:05Z');

function anEvent(logicalId: string, status: StackEvent['status'], afterMs: number, type = 'Custom::Thing'): StackEvent {
  return { timestamp: new Date(START + afterMs), stackName: 'Demo', stackId: 'arn:demo', logicalId, type, status };
}

function progress(events: readonly StackEvent[], afterMs: number): string {
  const observer = new Progress();
  for (const event of events) observer.observe(event);
  return observer.formatLine(START + afterMs);
}

test('the oldest operation that takes long is named, the others are counted', () => {
  const events = [
    anEvent('Demo', 'CREATE_IN_PROGRESS', 0, STACK_TYPE),
    anEvent('First', 'CREATE_IN_PROGRESS', 0),
    anEvent('Second', 'CREATE_IN_PROGRESS', 1000),
    anEvent('Third', 'CREATE_IN_PROGRESS', 12_000),
  ];

  expect(progress(events, 12_900)).toBe('First CREATE_IN_PROGRESS for 12 s (and 1 more)');
});

test("a function's pending value is shown until the operation ends", () => {
  const observer = new Progress();
  observer.observe(anEvent('Domain', 'CREATE_IN_PROGRESS', 0));
  observer.observePending({ stackId: 'arn:demo', logicalId: 'Domain', pending: 'restoring' });
  expect(observer.formatLine(START + 12_000)).toBe('Domain CREATE_IN_PROGRESS for 12 s, pending "restoring"');

  observer.observe(anEvent('Domain', 'DELETE_IN_PROGRESS', 13_000));
  expect(observer.formatLine(START + 16_000)).toBe('Domain DELETE_IN_PROGRESS for 3 s');
});

test.each([
  ['The function failed and will be retried in 60 s: broken', true],
  ['S3 rejected the response with 403 SignatureDoesNotMatch.', true],
  ['Waiting up to 60 s for 1 signal(s).', true],
  ['Neither a stack nor an emulator has the SSM parameters [/a], so their values are stand-ins.', false],
  ['The function receives Force as the string "false", which is truthy.', false],
])('a note is repeated only if it explains the wait: %s', (note, isShown) => {
  const start = anEvent('Thing', 'UPDATE_IN_PROGRESS', 0);

  expect(progress([start, { ...start, reason: `here: ${note}` }], 5000)).toBe(
    `Thing UPDATE_IN_PROGRESS for 5 s${isShown ? `, ${note}` : ''}`,
  );
});

test('"Resource creation Initiated" does not start the count again', () => {
  expect(
    progress([anEvent('Thing', 'CREATE_IN_PROGRESS', 0), anEvent('Thing', 'CREATE_IN_PROGRESS', 4000)], 5000),
  ).toBe('Thing CREATE_IN_PROGRESS for 5 s');
});

test('another operation on the same resource counts from its own start', () => {
  expect(
    progress([anEvent('Thing', 'CREATE_IN_PROGRESS', 0), anEvent('Thing', 'DELETE_IN_PROGRESS', 4000)], 7000),
  ).toBe('Thing DELETE_IN_PROGRESS for 3 s');
});

test('a long wait without news shows advice', () => {
  expect(progress([anEvent('Thing', 'CREATE_IN_PROGRESS', 0)], 15_000)).toBe(
    'Thing CREATE_IN_PROGRESS for 15 s. If it is stuck, press Ctrl+C and rerun with --logs --timeout 20.',
  );
});

test('the advice follows the number of other resources', () => {
  const events = ['First', 'Second'].map((name) => anEvent(name, 'CREATE_IN_PROGRESS', 0));

  expect(progress(events, 15_000)).toContain('for 15 s (and 1 more). If it');
});

test('a long wait prints a line at least every 25 seconds', () => {
  const observer = new Progress();
  observer.observe(anEvent('Thing', 'CREATE_IN_PROGRESS', 0));

  const lines = [1, 2, 3, 4, 5, 6].map((count) => observer.formatLineAfterSilence(START + count * 25_000));

  expect(lines).not.toContain('');
});

test('a permanent line appears after five seconds without an event, and then less often', () => {
  const observer = new Progress();
  const secondsWithLine = (from: number, to: number): readonly number[] =>
    Array.from({ length: to - from }, (_, index) => from + index).filter(
      (second) => observer.formatLineAfterSilence(START + second * 1000) !== '',
    );

  observer.observe(anEvent('Thing', 'CREATE_IN_PROGRESS', 0));
  expect(secondsWithLine(0, 60)).toEqual([5, 15, 35]);

  observer.observe(anEvent('Other', 'CREATE_COMPLETE', 60_000));
  expect(secondsWithLine(60, 80)).toEqual([65, 75]);
});

test.each<[string, readonly StackEvent[], number]>([
  ['nothing runs', [], 10_000],
  [
    'everything has ended',
    [anEvent('Thing', 'CREATE_IN_PROGRESS', 0), anEvent('Thing', 'CREATE_FAILED', 5000)],
    10_000,
  ],
  ['the operation has just started', [anEvent('Thing', 'CREATE_IN_PROGRESS', 0)], 1999],
])('there is no progress line while %s', (_, events, afterMs) => {
  expect(progress(events, afterMs)).toBe('');
});

test('the time of an installation does not count towards the advice for a stuck resource', () => {
  const observer = new Progress();
  const ids = { stackName: 'Demo', stackId: 'id', logicalId: 'Thing', type: 'Custom::Thing' };
  observer.observe({ ...ids, status: 'CREATE_IN_PROGRESS', timestamp: new Date(0) });

  observer.postponeAdvice(20_000);

  expect(observer.formatLine(34_000)).toBe('Thing CREATE_IN_PROGRESS for 34 s');
  expect(observer.formatLine(35_000)).toContain('If it is stuck');
});
