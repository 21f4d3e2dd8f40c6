/**
 * Compares the simulated Raft with the election times measured in D. Ongaro, J. Ousterhout, USENIX ATC 2014, Figure 16
 * (digitized from Ongaro's dissertation). Five servers have logs of different lengths, so that two of the four
 * survivors cannot win. The heartbeat interval is half the minimum election timeout, and the leader crashes at a random
 * time after a heartbeat.
 *
 * Parameters that the paper omits are fitted to a broadcast time of about 15 ms: 1 to 3 ms one way, and 4 to 12 ms to
 * persist a vote. An election ends when any node receives the new leader's first heartbeat.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { RaftConfig } from '../../protocols/raft/raft-state.ts';
import { constantDelay, uniformDelay } from '../latency/delay-model.ts';
import { streamOf } from '../run/streams.ts';
import { configOf, electionMs } from './testdata/raft-elections.ts';

interface Digitized {
  readonly median: number;
  readonly mean: number;
}

const FIGURE_16 = JSON.parse(
  readFileSync(new URL('testdata/raft-fig16-digitised.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, Digitized>>;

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
  ])('%s: median and mean are within 10 percent', (name, minMs, maxMs) => {
    const config = configOf(minMs, maxMs);
    const times = Array.from({ length: 1000 }, (_, seed) => electionMs({ ...LAN, config, limitMs: 10_000 }, seed));
    const measured = FIGURE_16[name];
    expect(Math.abs(median(times) / (measured?.median ?? 0) - 1)).toBeLessThan(0.1);
    expect(Math.abs(mean(times) / (measured?.mean ?? 0) - 1)).toBeLessThan(0.1);
  });

  test('150-155: elections are slow with only 5 ms of randomness, but they finish', () => {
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
 * The split-vote rate from Ongaro's dissertation (leader election chapter). Timeouts are uniform in [base, 2 base], l
 * is the one-way latency as a fraction of the base, and s of the n servers are alive and electable.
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

test('the closed form reproduces the values in the dissertation', () => {
  expect([0.01, 0.1, 0.2].map((l) => Number(splitRate(5, 4, l).toFixed(4)))).toEqual([0.0006, 0.0523, 0.1808]);
});

test.each([0.1, 0.2])('the split-vote rate matches the closed form at a latency of %s times the timeout', (l) => {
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
    // Without a split vote, the first candidate wins two message delays after its timeout. A later win implies a split
    // vote.
    const sinceHeartbeatMs = streamOf(seed, 'faults').nextFloat() * config.heartbeatMs;
    const elapsedMs = electionMs(election, seed) + sinceHeartbeatMs;
    if (isSplit(config, seed, elapsedMs, 100 * l)) split += 1;
  }
  const expected = splitRate(5, 4, l);
  expect(Math.abs(split / trials - expected)).toBeLessThan(4 * Math.sqrt((expected * (1 - expected)) / trials));
});

/**
 * Each survivor's first timeout is the first sample from its random stream. Without a split vote, the winner's
 * heartbeat arrives three message delays after the earliest timeout.
 */
function isSplit(config: RaftConfig, seed: number, elapsedMs: number, oneWayMs: number): boolean {
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = config;
  const first = Math.min(...[1, 2, 3, 4].map((node) => min + streamOf(seed, 'node', node).nextFloat() * (max - min)));
  return elapsedMs > first + 3 * oneWayMs + 0.01;
}
