import * as fc from 'fast-check';
import { axisOf, seconds } from '../../../../local/cli/report/timeline';

test('labels are round', () => {
  expect(axisOf(2000)).toEqual({ stepMs: 500, labels: ['0.5 s', '1 s', '1.5 s', '2 s'] });
  expect(axisOf(95_000).labels).toEqual(['20 s', '40 s', '60 s', '80 s']);
});

test('nothing took time: there are no labels', () => {
  expect(axisOf(0).labels).toEqual([]);
});

test('there are never more than five, none beyond the end', () => {
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 1e9 }), (durationMs) => {
      const { stepMs, labels } = axisOf(durationMs);
      expect(labels.length).toBeLessThanOrEqual(5);
      expect(labels.length * stepMs).toBeLessThanOrEqual(durationMs);
    }),
  );
});

test('durations have two digits behind the point', () => {
  expect([0, 1234, 60_000].map(seconds)).toEqual(['0.00 s', '1.23 s', '60.00 s']);
});
