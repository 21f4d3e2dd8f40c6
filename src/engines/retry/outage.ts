/**
 * The outage that a schedule of waits outlasts if every attempt fails at once, and the load when the server returns.
 *
 * Full jitter has no useful minimum, so its total is bounded with Hoeffding's inequality: independent waits with ranges
 * wᵢ fall t below their mean with a probability of at most exp(−2t² / Σwᵢ²).
 */
import type { Prng } from '../../kernel/prng.ts';
import { roundUp } from '../../kernel/rounding.ts';
import { DEFAULT_POLICY, type RetryPolicy } from './policy.ts';
import { totalWaits } from './total-wait.ts';
import { policyWait, type WaitRange } from './wait-range.ts';

/** The largest fraction of calls that may give up during the outage, if the waits have no useful minimum. */
export const OUTAGE_MISS_RATE = 0.001;

export interface Persistence {
  /** The last attempt starts at least this long after the first. */
  readonly waitedMs: number;
  /** False if `OUTAGE_MISS_RATE` of the calls may wait less. */
  readonly isCertain: boolean;
}

export function persistenceOf(waits: readonly WaitRange[]): Persistence {
  const sum = (term: (wait: WaitRange) => number): number => waits.reduce((total, wait) => total + term(wait), 0);
  const leastMs = sum(({ minMs }) => minMs);
  const meanMs = sum(({ minMs, maxMs }) => (minMs + maxMs) / 2);
  const deviationMs = Math.sqrt((sum(({ minMs, maxMs }) => (maxMs - minMs) ** 2) * Math.log(1 / OUTAGE_MISS_RATE)) / 2);
  const isCertain = leastMs >= Math.min(meanMs / 2, meanMs - deviationMs);
  return { waitedMs: isCertain ? leastMs : meanMs - deviationMs, isCertain };
}

/** A short first wait keeps a brief fault from delaying the call much. */
export const firstWaitMs = (capMs: number): number => Math.min(1000, capMs / 8);

/** The default policy if it outlasts the outage. Otherwise, the waits grow to a quarter of it, with the fewest attempts. */
export function outagePolicy(outageMs: number): RetryPolicy {
  const outlasts = (policy: RetryPolicy): boolean =>
    persistenceOf(Array.from({ length: policy.maxAttempts - 1 }, (_, index) => policyWait(policy, index + 1)))
      .waitedMs >= outageMs;
  if (outlasts(DEFAULT_POLICY)) return DEFAULT_POLICY;
  const maxDelayMs = roundUp(outageMs / 4);
  const policy = { ...DEFAULT_POLICY, maxAttempts: 2, initialDelayMs: roundUp(firstWaitMs(maxDelayMs)), maxDelayMs };
  while (!outlasts(policy)) policy.maxAttempts++;
  return policy;
}

/**
 * The rate of attempts at the end of an outage, as a multiple of a steady rate of calls. Attempt k arrives then from the
 * calls that started its cumulative wait earlier, so it adds the probability that this wait is within the outage.
 */
export function recoveryLoad(
  policy: RetryPolicy,
  outageMs: number,
  rng: Prng,
  wait?: (retry: number) => WaitRange,
): number {
  const totals = totalWaits(policy, rng, wait);
  const load = totals.reduce((sum, total) => sum + total.below(outageMs), 1);
  const [before = 0, last = 0] = totals.slice(-2).map(({ meanMs }) => meanMs);
  // Unlimited attempts continue with the last wait.
  return policy.isUnlimited && last > before ? load + Math.max(0, outageMs - last) / (last - before) : load;
}
