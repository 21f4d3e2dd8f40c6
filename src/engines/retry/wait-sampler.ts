/**
 * Samples the wait between two attempts, uniformly from the range that the jitter mode allows.
 *
 * The jitter modes and their names are from M. Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015.
 */
import type { Prng } from '../../kernel/prng.ts';
import type { RetryPolicy } from './policy.ts';
import { policyWait, type WaitRange } from './wait-range.ts';

export class WaitSampler {
  private readonly policy: RetryPolicy;
  /** Cached per retry, because exponentiation would dominate the cost of a sample. */
  private readonly ranges: WaitRange[] = [];

  constructor(policy: RetryPolicy) {
    this.policy = policy;
  }

  /** The wait before attempt `retry` + 1. Only decorrelated jitter uses `previousMs`, and not for the first retry. */
  nextMs(retry: number, previousMs: number, rng: Pick<Prng, 'nextFloat'>): number {
    const { initialDelayMs, maxDelayMs, jitterMode } = this.policy;
    if (jitterMode === 'decorrelated') {
      const highMs = 3 * (retry === 1 ? initialDelayMs : previousMs);
      return Math.min(maxDelayMs, between(initialDelayMs, highMs, rng));
    }
    this.ranges[retry] ??= policyWait(this.policy, retry);
    const { minMs, maxMs } = this.ranges[retry];
    return minMs === maxMs ? minMs : between(minMs, maxMs, rng);
  }
}

function between(lowMs: number, highMs: number, rng: Pick<Prng, 'nextFloat'>): number {
  return lowMs + (highMs - lowMs) * rng.nextFloat();
}
