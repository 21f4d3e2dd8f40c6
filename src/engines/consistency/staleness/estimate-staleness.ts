/**
 * Monte Carlo estimates of latency and staleness, with confidence intervals.
 *
 * Percentiles are order statistics with distribution-free 95% intervals (H. A. David, H. N. Nagaraja, Order Statistics,
 * 2003, section 7.1). Proportions use the Wilson interval (JASA 22, 1927).
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { Prng } from '../../../kernel/prng.ts';
import type { Delays } from './latency-presets.ts';
import { selectRanks } from './select-ranks.ts';
import { BLOCK, createWars, type QuorumSizes, type WarsTrials } from './wars.ts';

export interface Estimate {
  readonly value: number;
  /** Bounds of the 95% confidence interval. */
  readonly low: number;
  readonly high: number;
}

const PERCENTILES = { p50: 0.5, p95: 0.95, p99: 0.99, p999: 0.999 } as const;
/** Only the highest percentile has an interval, because the others are more precise. */
export interface Percentiles {
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly p999: Estimate;
}

export interface StalenessEstimate {
  /** Fewer than requested if the budget ran out. */
  readonly trials: number;
  readonly readMs: Percentiles;
  readonly writeMs: Percentiles;
  /** t-visibility: the time after a write completes at which a read observes it with the given probability. */
  readonly visibilityMs: Percentiles;
  /** The probability that a read that starts immediately after a write observes it. */
  readonly immediateConsistency: Estimate;
  /** The raw trials, partially sorted, for charts. */
  readonly samples: WarsTrials;
}

/** The z-score of a two-sided 95% interval. */
const Z = 1.959964;

export function estimateStaleness(
  sizes: QuorumSizes,
  delays: Delays,
  requestedTrials: number,
  rng: Prng,
  budget: Budget,
): StalenessEstimate {
  const simulate = createWars(sizes, delays, rng);
  const all = {
    readMs: new Float64Array(requestedTrials),
    writeMs: new Float64Array(requestedTrials),
    staleMs: new Float64Array(requestedTrials),
  };
  let trials = 0;
  do trials = simulate(all, trials);
  while (trials < requestedTrials && budget.spend(BLOCK * sizes.replicas));
  const samples = {
    readMs: all.readMs.subarray(0, trials),
    writeMs: all.writeMs.subarray(0, trials),
    staleMs: all.staleMs.subarray(0, trials),
  };
  return {
    trials,
    readMs: percentilesOf(samples.readMs),
    writeMs: percentilesOf(samples.writeMs),
    visibilityMs: percentilesOf(samples.staleMs),
    immediateConsistency: proportion(
      samples.staleMs.reduce((count, ms) => (ms === 0 ? count + 1 : count), 0),
      trials,
    ),
    samples,
  };
}

function percentilesOf(values: Float64Array): Percentiles {
  const last = values.length - 1;
  const rankOf = (position: number): number => Math.min(last, Math.max(0, Math.ceil(position) - 1));
  const positions = Object.values(PERCENTILES).map((share) => share * values.length);
  const margin = Z * Math.sqrt(values.length * PERCENTILES.p999 * (1 - PERCENTILES.p999));
  const highest = PERCENTILES.p999 * values.length;
  const ranks = [...positions, highest - margin, highest + margin + 1].map(rankOf);
  const [p50, p95, p99, value, low, high] = selectRanks(values, ranks) as [
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  return { p50, p95, p99, p999: { value, low, high } };
}

function proportion(count: number, trials: number): Estimate {
  const value = count / trials;
  const middle = (value + Z ** 2 / (2 * trials)) / (1 + Z ** 2 / trials);
  const margin = (Z * Math.sqrt((value * (1 - value)) / trials + Z ** 2 / (4 * trials ** 2))) / (1 + Z ** 2 / trials);
  return { value, low: Math.max(0, middle - margin), high: Math.min(1, middle + margin) };
}
