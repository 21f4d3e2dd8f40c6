import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { hedgedPercentileMs, latencyPercentileMs, slowerThan } from './hedging.ts';

const LATENCY = { p50Ms: 10, p99Ms: 120 };

test('the distribution matches the given percentiles', () => {
  expect(latencyPercentileMs(LATENCY, 0.5)).toBeCloseTo(10, 9);
  expect(latencyPercentileMs(LATENCY, 0.99)).toBeCloseTo(120, 9);
  for (const quantile of [0.1, 0.9, 0.999])
    expect(slowerThan(LATENCY, latencyPercentileMs(LATENCY, quantile))).toBeCloseTo(1 - quantile, 9);
});

test('hedged latency matches a simulation that takes the faster of two attempts', () => {
  const rng = createPrng(8);
  const hedgeAfterMs = latencyPercentileMs(LATENCY, 0.95);
  const first = Array.from({ length: 200_000 }, () => latencyPercentileMs(LATENCY, rng.nextFloat()));
  const hedged = first.map((ms) => Math.min(ms, hedgeAfterMs + latencyPercentileMs(LATENCY, rng.nextFloat())));
  hedged.sort((a, b) => a - b);
  for (const quantile of [0.5, 0.99, 0.999]) {
    const sampledMs = hedged[quantile * hedged.length] ?? 0;
    expect(hedgedPercentileMs(LATENCY, hedgeAfterMs, quantile) / sampledMs).toBeCloseTo(1, 1);
  }
  // "The Tail at Scale": hedging at the 95th percentile limits the additional load to about 5%.
  expect(first.filter((ms) => ms > hedgeAfterMs).length / first.length).toBeCloseTo(0.05, 2);
  expect(slowerThan(LATENCY, hedgeAfterMs)).toBeCloseTo(0.05, 9);
});
