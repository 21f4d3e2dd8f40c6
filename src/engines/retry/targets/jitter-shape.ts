/**
 * Between which parts of the back-off each jitter draws: for targets that have one kind of jitter and numbers to set
 * it.
 */
import type { RetryPolicy } from '../policy.ts';

export interface JitterShape {
  readonly low: number;
  readonly high: number;
  readonly mean: number;
}

/** Decorrelated jitter does not depend on the back-off; full jitter is the nearest that does. */
export function jitterShape({ jitterMode, jitter }: RetryPolicy): JitterShape {
  switch (jitterMode) {
    case 'none':
      return { low: 1, high: 1, mean: 1 };
    case 'proportional':
      return { low: 1 - jitter, high: 1 + jitter, mean: 1 };
    case 'equal':
      return { low: 0.5, high: 1, mean: 0.75 };
    default:
      return { low: 0, high: 1, mean: 0.5 };
  }
}
