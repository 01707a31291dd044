import * as fc from 'fast-check';
import { buildAxis, formatSeconds } from '../../../../local/cli/report/timeline';
import { SEED } from '../../../support/fuzz';

test('labels are round', () => {
  expect(buildAxis(2000)).toEqual({ stepMs: 500, labels: ['0.5 s', '1 s', '1.5 s', '2 s'] });
  expect(buildAxis(95_000).labels).toEqual(['20 s', '40 s', '60 s', '80 s']);
});

test('a duration of zero has no labels', () => {
  expect(buildAxis(0).labels).toEqual([]);
});

test('there are never more than five, none beyond the end', () => {
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 1e9 }), (durationMs) => {
      const { stepMs, labels } = buildAxis(durationMs);
      expect(labels.length).toBeLessThanOrEqual(5);
      expect(labels.length * stepMs).toBeLessThanOrEqual(durationMs);
    }),
    { seed: SEED },
  );
});

test('durations have two decimals', () => {
  expect([0, 1234, 60_000].map(formatSeconds)).toEqual(['0.00 s', '1.23 s', '60.00 s']);
});
