/**
 * How long operations take and how stale reads are, with what the random trials leave open.
 *
 * Percentiles are order statistics, and their intervals those between which the true percentile lies with 95%
 * probability whatever the distribution (H. A. David, H. N. Nagaraja, Order Statistics, 2003, section 7.1); that of a
 * share is Wilson's (JASA 22, 1927).
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { Prng } from '../../../kernel/prng.ts';
import type { Delays } from './latency-presets.ts';
import { selectRanks } from './select-ranks.ts';
import { BLOCK, createWars, type QuorumSizes, type WarsTrials } from './wars.ts';

export interface Estimate {
  readonly value: number;
  /** Of 95% confidence. */
  readonly low: number;
  readonly high: number;
}

const PERCENTILES = { p50: 0.5, p95: 0.95, p99: 0.99, p999: 0.999 } as const;
/** The highest comes with its interval: the others are known better. */
export interface Percentiles {
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly p999: Estimate;
}

export interface StalenessEstimate {
  /** Fewer than asked for when the budget ran out. */
  readonly trials: number;
  readonly readMs: Percentiles;
  readonly writeMs: Percentiles;
  /** A read that begins so long after the end of a write sees it, with that probability. */
  readonly visibilityMs: Percentiles;
  /** A read that begins right after the end of a write sees it. */
  readonly consistentAtOnce: Estimate;
  /** The trials themselves, sorted only in part: for curves. */
  readonly samples: WarsTrials;
}

/** Standard deviations of the normal distribution that hold 95%. */
const Z = 1.959964;

export function estimateStaleness(
  sizes: QuorumSizes,
  delays: Delays,
  trialsWanted: number,
  prng: Prng,
  budget: Budget,
): StalenessEstimate {
  const simulate = createWars(sizes, delays, prng);
  const all = {
    readMs: new Float64Array(trialsWanted),
    writeMs: new Float64Array(trialsWanted),
    staleMs: new Float64Array(trialsWanted),
  };
  let trials = 0;
  do trials = simulate(all, trials);
  while (trials < trialsWanted && budget.spend(BLOCK * sizes.replicas));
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
    consistentAtOnce: share(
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

function share(count: number, trials: number): Estimate {
  const value = count / trials;
  const middle = (value + Z ** 2 / (2 * trials)) / (1 + Z ** 2 / trials);
  const margin = (Z * Math.sqrt((value * (1 - value)) / trials + Z ** 2 / (4 * trials ** 2))) / (1 + Z ** 2 / trials);
  return { value, low: Math.max(0, middle - margin), high: Math.min(1, middle + margin) };
}
