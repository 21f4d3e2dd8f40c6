import fc from 'fast-check';
import { expect, test } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import { createPrng } from '../../kernel/prng.ts';
import { measuredRoundTrips, roundTrips } from './round-trips.ts';

test('what a quantile stays under is exceeded by the rest', () => {
  const share = fc.double({ min: 0.001, max: 0.999, noNaN: true });
  fc.assert(
    fc.property(share, fc.double({ min: 1.01, max: 90, noNaN: true }), (below, spread) => {
      const trips = roundTrips(5, 5 * spread);
      expect(trips.longerThan(trips.quantile(below))).toBeCloseTo(1 - below, 6);
    }),
    { seed: 1 },
  );
});

test('samples of it have its median and its 99th percentile', () => {
  const draw = createPrng(3);
  const trips = roundTrips(4, 20);
  const again = measuredRoundTrips(Array.from({ length: 100_000 }, () => trips.sample(draw)));
  expect(again.medianMs / 4).toBeCloseTo(1, 1);
  expect(again.p99Ms / 20).toBeCloseTo(1, 1);
});

test('constant times never take longer', () => {
  const trips = roundTrips(4, 4);
  expect([trips.quantile(0.01), trips.quantile(0.99999), trips.longerThan(3.9), trips.longerThan(4)]).toEqual([
    4, 4, 1, 0,
  ]);
});

test.each([
  ['no time at all', 0, 1, 'rtt_ms'],
  ['no number', Number.NaN, 1, 'rtt_ms'],
  ['a 99th percentile below the median', 2, 1, 'rtt_p99_ms'],
  ['a 99th percentile of an outage', 1, 101, 'rtt_p99_ms'],
  ['an infinite 99th percentile', 1, Number.POSITIVE_INFINITY, 'rtt_p99_ms'],
])('%s is refused', (_, medianMs, p99Ms, path) => {
  expect(attempt(() => roundTrips(medianMs, p99Ms))).toMatchObject({ ok: false, failure: { path } });
});
