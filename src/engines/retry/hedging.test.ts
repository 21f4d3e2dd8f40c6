import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { hedgedPercentileMs, latencyPercentileMs, slowerThan } from './hedging.ts';

const LATENCY = { p50Ms: 10, p99Ms: 120 };

test('the distribution goes through what was given', () => {
  expect(latencyPercentileMs(LATENCY, 0.5)).toBeCloseTo(10, 9);
  expect(latencyPercentileMs(LATENCY, 0.99)).toBeCloseTo(120, 9);
  for (const part of [0.1, 0.9, 0.999])
    expect(slowerThan(LATENCY, latencyPercentileMs(LATENCY, part))).toBeCloseTo(1 - part, 9);
});

test('hedged calls are as fast as the first answer of two drawn attempts', () => {
  const prng = createPrng(8);
  const hedgeAfterMs = latencyPercentileMs(LATENCY, 0.95);
  const first = Array.from({ length: 200_000 }, () => latencyPercentileMs(LATENCY, prng.nextFloat()));
  const hedged = first.map((ms) => Math.min(ms, hedgeAfterMs + latencyPercentileMs(LATENCY, prng.nextFloat())));
  hedged.sort((a, b) => a - b);
  for (const part of [0.5, 0.99, 0.999]) {
    const drawnMs = hedged[part * hedged.length] ?? 0;
    expect(hedgedPercentileMs(LATENCY, hedgeAfterMs, part) / drawnMs).toBeCloseTo(1, 1);
  }
  // "The Tail at Scale": to wait for the 95th percentile limits the additional load to about 5%.
  expect(first.filter((ms) => ms > hedgeAfterMs).length / first.length).toBeCloseTo(0.05, 2);
  expect(slowerThan(LATENCY, hedgeAfterMs)).toBeCloseTo(0.05, 9);
});
