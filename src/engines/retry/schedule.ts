/**
 * When the attempts of a call that fails every time are made, and how long it takes until it is given up.
 *
 * The least time counts attempts that fail at once, the greatest those that use their whole timeout.
 */
import type { Prng } from '../../kernel/prng.ts';
import type { RetryPolicy } from './policy.ts';
import { totalWaits } from './total-wait.ts';
import { policyWait } from './wait-range.ts';

export interface Schedule {
  readonly attempts: readonly ScheduledAttempt[];
  /** All waits of a call that fails every time. */
  readonly totalWaitMs: TotalWait;
  /** From the first attempt until the last was given up; infinite without a timeout for attempts and a deadline. */
  readonly longestMs: number;
}

export interface ScheduledAttempt {
  /** From 1. */
  readonly attempt: number;
  readonly waitMs: Spread;
  /** Waits before it, together. */
  readonly waitedMs: Spread;
  /** How likely it begins before the deadline, when attempts fail at once, and when each takes its whole timeout. */
  readonly inTime: { readonly fastFailures: number; readonly timeouts: number };
}

export interface Spread {
  readonly min: number;
  readonly mean: number;
  readonly max: number;
}

export interface TotalWait extends Spread {
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
}

const NOTHING: Spread = { min: 0, mean: 0, max: 0 };

export function scheduleOf(policy: RetryPolicy, prng: Prng): Schedule {
  const { attemptTimeoutMs = 0, deadlineMs = Infinity } = policy;
  const totals = totalWaits(policy, prng);
  const attempts: ScheduledAttempt[] = [
    { attempt: 1, waitMs: NOTHING, waitedMs: NOTHING, inTime: { fastFailures: 1, timeouts: 1 } },
  ];
  for (const [index, total] of totals.entries()) {
    const { minMs, maxMs } = policyWait(policy, index + 1);
    const before = attempts[index]?.waitedMs ?? NOTHING;
    attempts.push({
      attempt: index + 2,
      waitMs: { min: minMs, mean: total.meanMs - before.mean, max: maxMs },
      waitedMs: { min: before.min + minMs, mean: total.meanMs, max: before.max + maxMs },
      inTime: {
        fastFailures: total.atMost(deadlineMs),
        timeouts: total.atMost(deadlineMs - (index + 1) * attemptTimeoutMs),
      },
    });
  }
  const { waitedMs = NOTHING } = attempts.at(-1) ?? {};
  const at = (part: number): number => totals.at(-1)?.percentileMs(part) ?? 0;
  return {
    attempts,
    totalWaitMs: { ...waitedMs, p50: at(0.5), p90: at(0.9), p99: at(0.99) },
    longestMs: longestCallMs(policy, waitedMs.max),
  };
}

function longestCallMs(
  { attemptTimeoutMs = Infinity, deadlineMs = Infinity, maxAttempts }: RetryPolicy,
  waitedMs: number,
): number {
  return Math.min(deadlineMs, waitedMs + maxAttempts * attemptTimeoutMs);
}
