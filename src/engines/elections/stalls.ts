/**
 * Non-network causes of missed heartbeats: slow disk writes that block heartbeats, and process pauses (garbage
 * collection, or a virtual machine that is migrated or starved).
 *
 * Disk write times are log-normal like round trips, with a median of a quarter of the 99th percentile; the tail is
 * likewise extrapolated. A pause is assumed to occur eventually, so the timeout must outlast it.
 */
import type { Milliseconds } from '../../kernel/units.ts';
import type { DetectorTiming } from './failure-detectors.ts';
import { type RoundTrips, roundTrips } from './round-trips.ts';

export interface Stalls {
  readonly disk?: RoundTrips;
  readonly pauseMs?: Milliseconds;
}

export const WRITE_P99_TO_MEDIAN = 4;
const MS_PER_DAY = 86_400_000;

export function diskWrites(p99Ms: Milliseconds): RoundTrips {
  return roundTrips(p99Ms / WRITE_P99_TO_MEDIAN, p99Ms);
}

/** The longest stall after a heartbeat was due that does not cause the leader to be suspected. */
export function toleratedStallMs({
  heartbeatMs,
  timeoutMinMs,
  timesOutResponses = false,
  stepDownMs = Infinity,
  contactMs = heartbeatMs,
}: DetectorTiming): Milliseconds {
  return timesOutResponses ? timeoutMinMs : Math.min(timeoutMinMs - heartbeatMs, stepDownMs - contactMs);
}

/**
 * The number of times per day that a leader's disk write exceeds the tolerated stall, if each heartbeat waits for one
 * write.
 */
export function diskSuspicionsPerDay(timing: DetectorTiming, { disk }: Stalls): number {
  return disk === undefined ? 0 : disk.longerThan(toleratedStallMs(timing)) * (MS_PER_DAY / timing.heartbeatMs);
}
