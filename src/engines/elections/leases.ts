/**
 * Whether a leader may trust its lease although clocks run at different speeds (Gray and Cheriton, SOSP 1989).
 *
 * The leader counts from when it sent the heartbeat that a majority answered, the others from when they received it, so
 * only the speed of clocks matters and never what they show. The leader's may be slow and a voter's fast, each by the
 * drift bound.
 */
import type { Milliseconds } from '../../kernel/units.ts';

const MILLION = 1_000_000;

/** The longest lease that ends before anybody else can be elected, if nobody votes within `quietMs` of a heartbeat. */
export function longestSafeLeaseMs(quietMs: Milliseconds, driftPpm: number): Milliseconds {
  const drift = driftPpm / MILLION;
  return (quietMs * (1 - drift)) / (1 + drift);
}

/**
 * The largest drift bound, in parts per million, under which a lease is safe; negative where it is too long for perfect
 * clocks.
 */
export function toleratedDriftPpm(leaseMs: Milliseconds, quietMs: Milliseconds): number {
  return (MILLION * (quietMs - leaseMs)) / (quietMs + leaseMs);
}
