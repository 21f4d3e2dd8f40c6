/**
 * What silences a living leader besides the network: a slow disk that its heartbeats wait for, and pauses of the whole
 * process (garbage collection, a virtual machine that is moved or starved).
 *
 * Writes to disk are log-normal like round trips, with a median of a quarter of the 99th percentile: an extrapolation, as
 * there. A pause is certain to come, so followers have to outwait it.
 */
import type { Milliseconds } from '../../kernel/units.ts';
import type { Silence } from './failure-detectors.ts';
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

/** How long a leader may stall after a heartbeat was due until somebody suspects it. */
export function patienceMs({ heartbeatMs, timeoutMinMs, timesAnswers = false }: Silence): Milliseconds {
  return timesAnswers ? timeoutMinMs : timeoutMinMs - heartbeatMs;
}

/** How often a day a write of the leader takes longer than that, if each heartbeat waits for one. */
export function diskSuspicionsPerDay(silence: Silence, { disk }: Stalls): number {
  return disk === undefined ? 0 : disk.longerThan(patienceMs(silence)) * (MS_PER_DAY / silence.heartbeatMs);
}
