/**
 * The simulated Raft against the elections that its authors measured: D. Ongaro, J. Ousterhout, USENIX ATC 2014, Figure
 * 16, digitised from the figures of Ongaro's dissertation. Five servers, logs of different lengths so that two of the
 * four that are left cannot win, heartbeats of half the least timeout; the leader crashes at a random moment after a
 * heartbeat that all received.
 *
 * What the paper does not say was chosen to fit a broadcast time of about 15 ms: one way 1 to 3 ms, and 4 to 12 ms
 * until a vote is on a voter's disk. The end is the first heartbeat of the new leader that anybody receives.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { RaftConfig } from '../../protocols/raft/raft-state.ts';
import { constantDelay, uniformDelay } from '../latency/delay-model.ts';
import { streamOf } from '../run/streams.ts';
import { configOf, electionMs } from './testdata/raft-elections.ts';

interface Digitised {
  readonly median: number;
  readonly mean: number;
}

const FIGURE_16 = JSON.parse(
  readFileSync(new URL('testdata/raft-fig16-digitised.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, Digitised>>;

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

const LAN = { delay: uniformDelay(1, 3), diskMs: [4, 12] as const, logs: [9, 9, 9, 5, 5] };

describe('Figure 16', () => {
  test.each([
    ['benchmarks-randomness:150-175', 150, 175],
    ['benchmarks-randomness:150-200', 150, 200],
    ['benchmarks-randomness:150-300', 150, 300],
    ['benchmarks-scale:12-24', 12, 24],
    ['benchmarks-scale:25-50', 25, 50],
    ['benchmarks-scale:50-100', 50, 100],
    ['benchmarks-scale:100-200', 100, 200],
  ])('%s: median and mean within a tenth', (name, minMs, maxMs) => {
    const config = configOf(minMs, maxMs);
    const times = Array.from({ length: 1000 }, (_, seed) => electionMs({ ...LAN, config, limitMs: 10_000 }, seed));
    const measured = FIGURE_16[name];
    expect(Math.abs(median(times) / (measured?.median ?? 0) - 1)).toBeLessThan(0.1);
    expect(Math.abs(mean(times) / (measured?.mean ?? 0) - 1)).toBeLessThan(0.1);
  });

  test('150-155: a few milliseconds of randomness are not enough, though elections end', () => {
    const times = Array.from({ length: 400 }, (_, seed) =>
      electionMs({ ...LAN, config: configOf(150, 155), limitMs: 60_000 }, seed),
    );
    const measured = FIGURE_16['benchmarks-randomness:150-155'];
    expect(Math.abs(median(times) / (measured?.median ?? 0) - 1)).toBeLessThan(0.4);
  });

  test('150-150: without randomness the cluster is leaderless for more than 10 s', () => {
    const times = Array.from({ length: 10 }, (_, seed) =>
      electionMs({ ...LAN, config: configOf(150, 150), limitMs: 30_000 }, seed),
    );
    expect(median(times)).toBeGreaterThan(10_000);
  });
});

/**
 * The rate of split votes against the closed form of Ongaro's dissertation (leader election, equation for the split
 * rate): timeouts uniform in [base, 2 base], l the one-way latency in units of the base, s servers that live and may
 * all win, of n.
 */
function splitRate(n: number, s: number, l: number): number {
  const c = s - Math.floor(n / 2) + 1;
  let rate = 0;
  for (let k = c - 1; k <= s; k++) rate += binomial(s, k) * l ** k * (1 - l) ** (s - k);
  return rate;
}

function binomial(n: number, k: number): number {
  return Array.from({ length: k }, (_, index) => (n - index) / (index + 1)).reduce((a, b) => a * b, 1);
}

test('the closed form gives the figures of the dissertation', () => {
  expect([0.01, 0.1, 0.2].map((l) => Number(splitRate(5, 4, l).toFixed(4)))).toEqual([0.0006, 0.0523, 0.1808]);
});

test.each([0.1, 0.2])('votes split as often as the closed form says, latency %s of the timeout', (l) => {
  const trials = 3000;
  const config = configOf(100, 200);
  const election = {
    config,
    delay: constantDelay(100 * l),
    diskMs: [0, 0] as const,
    logs: [3, 3, 3, 3, 3],
    limitMs: 10_000,
  };
  let split = 0;
  for (let seed = 0; seed < trials; seed++) {
    // The first timeout is at most 200 ms, and its winner is known two messages later: whoever leads later than that
    // split before.
    const sinceHeartbeatMs = streamOf(seed, 'faults').nextFloat() * config.heartbeatMs;
    const tookMs = electionMs(election, seed) + sinceHeartbeatMs;
    if (isSplit(config, seed, tookMs, 100 * l)) split += 1;
  }
  const expected = splitRate(5, 4, l);
  expect(Math.abs(split / trials - expected)).toBeLessThan(4 * Math.sqrt((expected * (1 - expected)) / trials));
});

/**
 * The first timers of the four are the first draws of their nodes' streams: the winner's heartbeat comes three messages
 * after the least.
 */
function isSplit(config: RaftConfig, seed: number, tookMs: number, oneWayMs: number): boolean {
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = config;
  const first = Math.min(...[1, 2, 3, 4].map((node) => min + streamOf(seed, 'node', node).nextFloat() * (max - min)));
  return tookMs > first + 3 * oneWayMs + 0.01;
}
