import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { meanLeaderlessMs, splitVoteRate } from './split-votes.ts';

const rate = (nodes: number, live: number, latency: number): number =>
  splitVoteRate({ nodes, live, timeoutMinMs: 1, timeoutMaxMs: 2, oneWayMs: latency });

/**
 * D. Ongaro, "Consensus: Bridging Theory and Practice", 2014: the figure and the text on split votes; latency in units
 * of the base timeout.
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
])('of %i servers %i live, latency %s: votes split at the published rate %s', (nodes, live, latency, published) => {
  const digits = String(published).length - 2;
  expect(rate(nodes, live, latency).toFixed(digits)).toBe(published.toFixed(digits));
});

test('the rate is that of drawn timers of which too many expire within a latency of the first', () => {
  const draw = createPrng(7);
  const trials = 100_000;
  for (const [nodes, live, latency] of [
    [3, 2, 0.15],
    [7, 5, 0.3],
  ] as const) {
    let split = 0;
    for (let trial = 0; trial < trials; trial++) {
      const timers = Array.from({ length: live }, () => draw.nextFloat()).sort((a, b) => a - b);
      // Those whose timers expire before the first request reaches them vote for themselves.
      const candidates = timers.filter((timer) => timer - (timers[0] ?? 0) <= latency).length;
      if (live - candidates + 1 < Math.floor(nodes / 2) + 1) split += 1;
    }
    expect(split / trials).toBeCloseTo(rate(nodes, live, latency), 2);
  }
});

test('timeouts all alike split every vote, and nobody is ever elected', () => {
  const candidacy = { nodes: 5, live: 4, timeoutMinMs: 150, timeoutMaxMs: 150, oneWayMs: 2 };
  expect(splitVoteRate(candidacy)).toBe(1);
  expect(meanLeaderlessMs({ ...candidacy, heartbeatMs: 75, voteWriteMs: 0 })).toBe(Number.POSITIVE_INFINITY);
});
