/**
 * Validates the election model against the measurements in the Raft paper, the closed form, and the full protocol
 * simulator.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import type { Prng } from '../../kernel/prng.ts';
import { configOf, electionMs } from '../simulator/calibration/testdata/raft-elections.ts';
import { uniformDelay } from '../simulator/latency/delay-model.ts';
import { type ElectionSetup, simulateElections } from './simulate-elections.ts';
import { meanLeaderlessMs } from './split-votes.ts';

const between =
  (min: number, max: number) =>
  (rng: Prng): number =>
    min + rng.nextFloat() * (max - min);

const simulate = (setup: ElectionSetup, trials: number): Float64Array =>
  simulateElections(setup, trials, 1, stepBudget(Number.MAX_SAFE_INTEGER)).timesMs;

const mean = (values: Float64Array): number => values.reduce((sum, value) => sum + value, 0) / values.length;
const quantile = (sorted: Float64Array, share: number): number => sorted[Math.floor(share * sorted.length)] ?? 0;

/** Relative error. */
const relativeError = (actual: number, expected: number): number => Math.abs(actual / expected - 1);

/** The two-sample Kolmogorov-Smirnov statistic: the largest difference between the empirical distribution functions. */
function ksStatistic(one: Float64Array, other: Float64Array): number {
  const below = (sorted: Float64Array, time: number): number =>
    sorted.filter((each) => each <= time).length / sorted.length;
  return Math.max(...Array.from(other, (time) => Math.abs(below(one, time) - below(other, time))));
}

/** The critical value at the 1% level for samples of 700 and 10,000 elections. */
const KS_CRITICAL_VALUE = 1.63 * Math.sqrt(1 / 700 + 1 / 10_000);

/**
 * D. Ongaro, J. Ousterhout, USENIX ATC 2014, Figure 16, digitized. Two of the four surviving servers have outdated
 * logs. The parameters that the paper omits (network delays of 1 to 3 ms, disk writes of 4 to 12 ms) are explained in
 * the calibration of the protocol simulator.
 */
describe('Figure 16', () => {
  const file = new URL('../simulator/calibration/testdata/raft-fig16-digitised.json', import.meta.url);
  const measured: Readonly<Record<string, { readonly median: number; readonly mean: number }>> = JSON.parse(
    readFileSync(file, 'utf8'),
  );
  const ranges = Object.entries(measured).map(([name, published]) => {
    const [minMs = 0, maxMs = 0] = (name.split(':')[1] ?? '').split('-').map(Number);
    return { name, minMs, maxMs, published };
  });
  const setupOf = (timeoutMinMs: number, timeoutMaxMs: number): ElectionSetup => ({
    nodes: 5,
    eligible: 2,
    timeoutMinMs,
    timeoutMaxMs,
    heartbeatMs: timeoutMinMs / 2,
    preVote: false,
    oneWayMs: between(1, 3),
    voteWriteMs: between(4, 12),
    limitMs: 60_000,
  });

  test.each(ranges.filter(({ minMs, maxMs }) => maxMs - minMs >= 10))(
    '$name: median and mean within 5%',
    ({ minMs, maxMs, published }) => {
      const times = simulate(setupOf(minMs, maxMs), 10_000);
      expect(relativeError(quantile(times, 0.5), published.median)).toBeLessThan(0.05);
      expect(relativeError(mean(times), published.mean)).toBeLessThan(0.05);
    },
  );

  test('without randomness the cluster stays leaderless for more than 10 s', () => {
    expect(quantile(simulate(setupOf(150, 150), 20), 0.5)).toBeGreaterThan(10_000);
  });
});

test.each([
  { nodes: 5, timeoutMinMs: 300, timeoutMaxMs: 600, oneWayMin: 30, oneWayMax: 40 },
  { nodes: 3, timeoutMinMs: 100, timeoutMaxMs: 140, oneWayMin: 1, oneWayMax: 12 },
])('matches the distribution of the full protocol simulator: $nodes nodes, $oneWayMin to $oneWayMax ms', (each) => {
  const { nodes, timeoutMinMs, timeoutMaxMs, oneWayMin, oneWayMax } = each;
  const config = configOf(timeoutMinMs, timeoutMaxMs, nodes);
  const logs = Array.from({ length: nodes }, () => 3);
  const election = {
    config,
    delay: uniformDelay(oneWayMin, oneWayMax),
    diskMs: [0, 0] as const,
    logs,
    limitMs: 60_000,
  };
  const full = Float64Array.from({ length: 700 }, (_, seed) => electionMs(election, seed)).sort();
  const small = simulate(
    {
      nodes,
      eligible: nodes - 1,
      timeoutMinMs,
      timeoutMaxMs,
      heartbeatMs: timeoutMinMs / 2,
      preVote: false,
      oneWayMs: between(oneWayMin, oneWayMax),
      voteWriteMs: () => 0,
      limitMs: 60_000,
    },
    10_000,
  );
  expect(ksStatistic(small, full)).toBeLessThan(KS_CRITICAL_VALUE);
});

test('the mean matches the closed form when split votes are rare, and pre-vote adds one round trip', () => {
  const setup: ElectionSetup = {
    nodes: 7,
    eligible: 6,
    timeoutMinMs: 1000,
    timeoutMaxMs: 2000,
    heartbeatMs: 100,
    preVote: false,
    oneWayMs: () => 10,
    voteWriteMs: () => 5,
    limitMs: 60_000,
  };
  const closedFormMs = meanLeaderlessMs({ ...setup, live: 6, oneWayMs: 10, voteWriteMs: 5 });
  const meanMs = mean(simulate(setup, 20_000));
  expect(relativeError(meanMs, closedFormMs)).toBeLessThan(0.02);
  expect(mean(simulate({ ...setup, preVote: true }, 20_000)) - meanMs).toBeCloseTo(20, -1);
});
