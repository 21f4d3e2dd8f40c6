import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import table4 from '../testdata/pbs-table-4.json' with { type: 'json' };
import { exponential, lognormal, measured } from './delay-distribution.ts';
import { DelayTable } from './delay-table.ts';
import { type Estimate, estimateStaleness } from './estimate-staleness.ts';
import { type Delays, LATENCY_PRESETS, type LatencyPreset } from './latency-presets.ts';
import { selectRanks } from './select-ranks.ts';
import { withinVersions } from './version-staleness.ts';
import { BLOCK, type QuorumSizes } from './wars.ts';

/**
 * Enough for a 99.9th percentile within a few percent; `npm run bench -- consistency` repeats table 4 with four
 * million.
 */
const TRIALS = 300_000;

const estimate = (sizes: QuorumSizes, delays: Delays, trials = TRIALS) =>
  estimateStaleness(sizes, delays, trials, createPrng(1), stepBudget(1e12));

describe('table 4 of the paper', () => {
  const rows = (Object.keys(LATENCY_PRESETS) as LatencyPreset[]).flatMap((preset) =>
    table4[preset].map((row) => [preset, ...row] as [LatencyPreset, number, number, number, number, number]),
  );

  it.each(rows)('%s, R %d, W %d', (preset, readQuorum, writeQuorum, readMs, writeMs, visibilityMs) => {
    const found = estimate({ replicas: 3, readQuorum, writeQuorum }, LATENCY_PRESETS[preset]);
    expectNear(found.readMs.p999, 0.97 * readMs, 1.03 * readMs);
    expectNear(found.writeMs.p999, 0.97 * writeMs, 1.03 * writeMs);
    // The paper swept t with 50,000 trials and stopped at the first that looked good: its figures are low, by up to
    // 17%.
    expectNear(found.visibilityMs.p999, visibilityMs, 1.17 * visibilityMs);
  });
});

/** Whether the interval reaches into the range. */
function expectNear({ low, high }: Estimate, from: number, to: number): void {
  expect(high).toBeGreaterThanOrEqual(from);
  expect(low).toBeLessThanOrEqual(to);
  expect(high - low).toBeLessThanOrEqual(0.45 * to);
}

describe('other figures of the paper', () => {
  it.each<[LatencyPreset, number]>([
    ['linkedin-ssd', 0.974],
    ['linkedin-disk', 0.439],
    ['yammer', 0.893],
    ['wan', 0.33],
  ])('%s: reads right after the write are consistent with probability %d', (preset, probability) => {
    const { consistentAtOnce } = estimate({ replicas: 3, readQuorum: 1, writeQuorum: 1 }, LATENCY_PRESETS[preset]);
    expect(consistentAtOnce.value).toBeCloseTo(probability, 2);
  });

  it.each([
    [4, 0.94, 1],
    [0.1, 0.41, 65],
  ])('exponential writes at rate %d', (rate, atOnce, visibilityMs) => {
    const delays = { write: exponential(rate), answer: exponential(1), remoteMs: 0 };
    const found = estimate({ replicas: 3, readQuorum: 1, writeQuorum: 1 }, delays);
    expect(Math.abs(found.consistentAtOnce.value - atOnce)).toBeLessThan(0.015);
    expect(Math.abs(found.visibilityMs.p999.value / visibilityMs - 1)).toBeLessThan(0.05);
  });

  it('versions: three replicas, one read and one written', () => {
    const one = { replicas: 3, readQuorum: 1, writeQuorum: 1 };
    expect([1, 2, 3].map((versions) => withinVersions(one, versions).toFixed(4))).toEqual([
      '0.3333',
      '0.5556',
      '0.7037',
    ]);
    expect(withinVersions({ ...one, writeQuorum: 2 }, 2)).toBeCloseTo(0.8889, 4);
    expect(1 - withinVersions({ replicas: 100, readQuorum: 30, writeQuorum: 30 }, 1)).toBeCloseTo(1.88e-6, 8);
    expect(withinVersions({ ...one, writeQuorum: 3 }, 1)).toBe(1);
  });
});

/** The model once more, by the inverse of the distribution function, sorting whole lists. */
function plainTrial(prng: Prng, { replicas, readQuorum, writeQuorum }: QuorumSizes, remoteMs: number): number {
  const draw = (): number => -Math.log(1 - prng.nextFloat());
  const writer = prng.nextInt(replicas);
  const reader = prng.nextInt(replicas);
  const all = Array.from({ length: replicas }, (_, replica) => {
    const write = 3 * draw() + (replica === writer ? 0 : remoteMs);
    const request = draw() + (replica === reader ? 0 : remoteMs);
    const done = write + draw() + (replica === writer ? 0 : remoteMs);
    return { write, done, request, answered: request + draw() + (replica === reader ? 0 : remoteMs) };
  });
  const written = all.map(({ done }) => done).sort((a, b) => a - b)[writeQuorum - 1] as number;
  const fastest = all.sort((a, b) => a.answered - b.answered).slice(0, readQuorum);
  return Math.max(0, Math.min(...fastest.map(({ write, request }) => write - request - written)));
}

it.each([
  [2, 1, 1, 0],
  [5, 2, 2, 0],
  [5, 3, 1, 2],
  [7, 2, 3, 4],
])('agrees with a plain simulation: N %d, R %d, W %d, remote %d ms', (replicas, readQuorum, writeQuorum, remoteMs) => {
  const sizes = { replicas, readQuorum, writeQuorum };
  const prng = createPrng(2);
  const plain = Array.from({ length: 40_000 }, () => plainTrial(prng, sizes, remoteMs)).sort((a, b) => a - b);
  const found = estimate(sizes, { write: exponential(1 / 3), answer: exponential(1), remoteMs });
  expect(found.consistentAtOnce.value).toBeCloseTo(plain.filter((ms) => ms === 0).length / plain.length, 2);
  expect(found.visibilityMs.p99).toBeCloseTo(plain[39_600] as number, 0);
});

it('draws follow the distribution, into its tail', () => {
  const delays = { ...LATENCY_PRESETS['linkedin-disk'], lognormal: lognormal(2, 40), measured: measured([1, 2, 2, 9]) };
  for (const distribution of [delays.write, delays.answer, delays.lognormal, delays.measured]) {
    const table = new DelayTable(distribution);
    const prng = createPrng(3);
    const drawn = new Float64Array(200_000);
    table.fill(drawn, prng);
    drawn.sort();
    for (const share of [0.5, 0.1, 0.01, 0.001]) {
      // A step below, as measured delays are single points.
      const ms = drawn[Math.floor(drawn.length * (1 - share))] as number;
      const deviation = 5 * Math.sqrt(share / drawn.length);
      expect(distribution(ms * 1.0001)).toBeLessThanOrEqual(share + deviation);
      expect(distribution(ms * 0.9999)).toBeGreaterThanOrEqual(share - deviation);
    }
  }
});

it('lognormal delays meet the percentiles that they are given by', () => {
  expect(lognormal(2, 40)(2)).toBeCloseTo(0.5, 6);
  expect(lognormal(2, 40)(40)).toBeCloseTo(0.01, 6);
});

it('selects what sorting would put there', () => {
  const values = fc.array(fc.integer({ min: 0, max: 30 }), { minLength: 1, maxLength: 60 });
  fc.assert(
    fc.property(values, fc.array(fc.nat(), { minLength: 1, maxLength: 5 }), (list, numbers) => {
      const ranks = numbers.map((number) => number % list.length);
      const sorted = list.toSorted((a, b) => a - b);
      expect(selectRanks(Float64Array.from(list), ranks)).toEqual(ranks.map((rank) => sorted[rank]));
    }),
    { seed: 1, numRuns: 1000 },
  );
});

it('says how far it came when the budget ran out', () => {
  const sizes = { replicas: 3, readQuorum: 1, writeQuorum: 1 };
  const { trials, samples } = estimateStaleness(sizes, LATENCY_PRESETS.wan, 1e6, createPrng(1), stepBudget(20_000));
  expect(trials).toBe(4 * BLOCK);
  expect(samples.readMs).toHaveLength(trials);
});
