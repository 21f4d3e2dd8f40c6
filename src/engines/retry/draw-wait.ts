/**
 * One wait between two attempts, drawn as the jitter mode says: uniform between the shortest and the longest that the
 * policy allows there.
 *
 * M. Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015, which also named the modes.
 */
import type { Prng } from '../../kernel/prng.ts';
import type { RetryPolicy } from './policy.ts';
import { policyWait, type WaitRange } from './wait-range.ts';

export class WaitDraw {
  private readonly policy: RetryPolicy;
  /** By retry, since a power costs more than all the rest of a draw. */
  private readonly ranges: WaitRange[] = [];

  constructor(policy: RetryPolicy) {
    this.policy = policy;
  }

  /** Before attempt `retry` + 1. Only the decorrelated mode looks at the wait before; the first retry has none. */
  nextMs(retry: number, previousMs: number, prng: Pick<Prng, 'nextFloat'>): number {
    const { initialDelayMs, maxDelayMs, jitterMode } = this.policy;
    if (jitterMode === 'decorrelated') {
      const highMs = 3 * (retry === 1 ? initialDelayMs : previousMs);
      return Math.min(maxDelayMs, between(initialDelayMs, highMs, prng));
    }
    this.ranges[retry] ??= policyWait(this.policy, retry);
    const { minMs, maxMs } = this.ranges[retry];
    return minMs === maxMs ? minMs : between(minMs, maxMs, prng);
  }
}

function between(lowMs: number, highMs: number, prng: Pick<Prng, 'nextFloat'>): number {
  return lowMs + (highMs - lowMs) * prng.nextFloat();
}
