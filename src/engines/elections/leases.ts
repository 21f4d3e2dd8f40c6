/**
 * Lease safety under clock drift (Gray and Cheriton, SOSP 1989).
 *
 * The leader measures its lease from when it sent the heartbeat that a majority acknowledged, and followers from when
 * they received it, so only clock rates matter, not offsets. In the worst case the leader's clock is slow and a voter's
 * is fast, each by the drift bound.
 */
import type { Milliseconds } from '../../kernel/units.ts';

const MILLION = 1_000_000;

/**
 * The longest lease that expires before a new leader can be elected, if no follower votes within `holdoffMs` of a
 * heartbeat.
 */
export function longestSafeLeaseMs(holdoffMs: Milliseconds, driftPpm: number): Milliseconds {
  const drift = driftPpm / MILLION;
  return (holdoffMs * (1 - drift)) / (1 + drift);
}

/**
 * The largest drift bound, in parts per million, under which a lease is safe. Negative if the lease is too long even
 * for perfect clocks.
 */
export function toleratedDriftPpm(leaseMs: Milliseconds, holdoffMs: Milliseconds): number {
  return (MILLION * (holdoffMs - leaseMs)) / (holdoffMs + leaseMs);
}
