/**
 * Message delay distributions, represented by their survival functions. These mix linearly and stay precise in the
 * tail, where the slow messages determine staleness.
 */

import { invariant } from '../../../kernel/invariant.ts';
import { bisect } from '../../histories/bisect.ts';

/** The probability that a delay exceeds `ms`: non-increasing, from 1 at 0 toward 0. */
export type DelayDistribution = (ms: number) => number;

/** Never below `minimumMs`; the smaller the shape, the heavier the tail. */
export function pareto(minimumMs: number, shape: number): DelayDistribution {
  return (ms) => (ms <= minimumMs ? 1 : (minimumMs / ms) ** shape);
}

export function exponential(ratePerMs: number): DelayDistribution {
  return (ms) => Math.exp(-ratePerMs * ms);
}

/** `firstShare` of the messages follow `first`, the others `second`. */
export function mixture(firstShare: number, first: DelayDistribution, second: DelayDistribution): DelayDistribution {
  return (ms) => firstShare * first(ms) + (1 - firstShare) * second(ms);
}

/** The 99th percentile of the standard normal distribution. */
const NORMAL_P99 = 2.3263478740408408;

/** A log-normal distribution, which fits most services between their median and their 99th percentile. */
export function lognormal(medianMs: number, p99Ms: number): DelayDistribution {
  const deviation = Math.log(p99Ms / medianMs) / NORMAL_P99;
  invariant(medianMs > 0 && deviation > 0, 'the 99th percentile lies above the median');
  return (ms) => (ms <= 0 ? 1 : normalTail(Math.log(ms / medianMs) / deviation));
}

/** The empirical distribution of the samples. */
export function measured(samplesMs: readonly number[]): DelayDistribution {
  const sorted = Float64Array.from(samplesMs).sort();
  invariant(sorted.length > 0, 'there are samples');
  return (ms) => 1 - bisect(sorted.length, (index) => (sorted[index] as number) <= ms) / sorted.length;
}

/**
 * Abramowitz and Stegun, Handbook of Mathematical Functions, 26.2.17: within 7.5e-8 of the tail, far finer than any
 * measured percentile.
 */
function normalTail(deviations: number): number {
  if (deviations < 0) return 1 - normalTail(-deviations);
  const t = 1 / (1 + 0.2316419 * deviations);
  const polynomial = t * (0.31938153 + t * (-0.356563782 + t * (1.781477937 + t * (-1.821255978 + t * 1.330274429))));
  return (Math.exp((-deviations * deviations) / 2) / Math.sqrt(2 * Math.PI)) * polynomial;
}
