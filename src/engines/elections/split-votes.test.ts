import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { meanLeaderlessMs, splitVoteRate } from './split-votes.ts';

const rate = (nodes: number, live: number, latency: number): number =>
  splitVoteRate({ nodes, live, timeoutMinMs: 1, timeoutMaxMs: 2, oneWayMs: latency });

/**
 * D. Ongaro, "Consensus: Bridging Theory and Practice", 2014: values from the figure and text on split votes. Latency
 * is in units of the base timeout.
 */
test.each([
  [5, 4, 0.01, 0.0006],
  [5, 4, 0.1, 0.0523],
  [5, 4, 0.2, 0.1808],
  [5, 3, 0.2, 0.488],
  [9, 7, 0.2, 0.148],
  [9, 5, 0.2, 0.672],
  [9, 6, 0.2, 0.345],
  [7, 6, 0.2, 0.099],
  [9, 5, 0.1, 0.41],
])('%i servers, %i live, latency %s: the split vote rate is the published %s', (nodes, live, latency, published) => {
  const digits = String(published).length - 2;
  expect(rate(nodes, live, latency).toFixed(digits)).toBe(published.toFixed(digits));
});

test('the split vote rate matches a simulation of random timers', () => {
  const rng = createPrng(7);
  const trials = 100_000;
  for (const [nodes, live, latency] of [
    [3, 2, 0.15],
    [7, 5, 0.3],
  ] as const) {
    let split = 0;
    for (let trial = 0; trial < trials; trial++) {
      const timers = Array.from({ length: live }, () => rng.nextFloat()).sort((a, b) => a - b);
      // Servers whose timers expire before the first vote request arrives vote for themselves.
      const candidates = timers.filter((timer) => timer - (timers[0] ?? 0) <= latency).length;
      if (live - candidates + 1 < Math.floor(nodes / 2) + 1) split += 1;
    }
    expect(split / trials).toBeCloseTo(rate(nodes, live, latency), 2);
  }
});

test('identical timeouts split every vote, so no leader is ever elected', () => {
  const parameters = { nodes: 5, live: 4, timeoutMinMs: 150, timeoutMaxMs: 150, oneWayMs: 2 };
  expect(splitVoteRate(parameters)).toBe(1);
  expect(meanLeaderlessMs({ ...parameters, heartbeatMs: 75, voteWriteMs: 0 })).toBe(Number.POSITIVE_INFINITY);
});
