/** Finds the silences in which a writer missed a periodic message, in constant time per line. */

import type { EventType } from '../event.ts';
import {
  MISSED_PERIODS_MIN,
  PERIOD_MAX_MS,
  PERIOD_MIN_MS,
  PERIOD_TOLERANCE,
  REGULAR_INTERVALS_MIN,
} from '../thresholds.ts';

/** The recent occurrences of one message of one writer. */
export interface Cadence {
  lastMs: number;
  lastLine: number;
  periodMs: number;
  /** The number of consecutive intervals of about `periodMs`. */
  intervals: number;
  /** The gap since the last occurrence, if any. */
  gap: PeriodicGap | undefined;
}

export interface PeriodicGap {
  /** The time of the first line after the gap. */
  readonly untilMs: number;
  /** The time since the message was due, and the time since the writer's last line. They bound a pause. */
  readonly minMs: number;
  readonly maxMs: number;
  readonly periodMs: number;
  /** The time for which the message had been periodic. */
  readonly observedMs: number;
  /** Whether the message returned within two periods after the gap. */
  hasResumed: boolean;
  readonly source: number;
  /** The last periodic line before the gap, and the first line after it. */
  readonly lines: readonly [number, number];
}

/** Records an occurrence, and returns whether the message is periodic. */
export function recordOccurrence(cadence: Cadence, nowMs: number, line: number): boolean {
  if (cadence.gap !== undefined) cadence.gap.hasResumed = nowMs - cadence.gap.untilMs <= 2 * cadence.periodMs;
  cadence.gap = undefined;
  const intervalMs = nowMs - cadence.lastMs;
  const isRegular = Math.abs(intervalMs - cadence.periodMs) <= PERIOD_TOLERANCE * cadence.periodMs;
  cadence.intervals = isRegular ? cadence.intervals + 1 : 1;
  if (!isRegular) cadence.periodMs = intervalMs;
  cadence.lastMs = nowMs;
  cadence.lastLine = line;
  return isPeriodic(cadence);
}

function isPeriodic({ intervals, periodMs }: Cadence): boolean {
  return intervals >= REGULAR_INTERVALS_MIN && periodMs >= PERIOD_MIN_MS && periodMs <= PERIOD_MAX_MS;
}

/** A message that stopped while its writer kept logging has ended, and its absence shows no pause. */
export function isOngoing(cadence: Cadence, atMs: number): boolean {
  return (
    isPeriodic(cadence) && atMs >= cadence.lastMs && atMs - cadence.lastMs <= (1 + PERIOD_TOLERANCE) * cadence.periodMs
  );
}

/** Records and returns the gap that ends at `line`, if the message was ongoing at the writer's previous line. */
export function gapBefore(
  cadence: Cadence,
  previousMs: number,
  untilMs: number,
  source: number,
  line: number,
): PeriodicGap | undefined {
  const { lastMs, lastLine, periodMs } = cadence;
  const minMs = untilMs - Math.max(previousMs, lastMs + periodMs);
  if (minMs < MISSED_PERIODS_MIN * periodMs || !isOngoing(cadence, previousMs)) return undefined;
  const observedMs = cadence.intervals * periodMs;
  cadence.gap = {
    untilMs,
    minMs,
    maxMs: untilMs - previousMs,
    periodMs,
    observedMs,
    hasResumed: false,
    source,
    lines: [lastLine, line],
  };
  return cadence.gap;
}

/** Messages that state a role. Any other recognized message repeats only until its cause ends. */
const STATUS_EVENTS: ReadonlySet<EventType | 'identity'> = new Set(['leader_elected', 'became_follower', 'identity']);

export function isStatusMessage(types: ReadonlySet<EventType | 'identity'>): boolean {
  for (const type of types) if (!STATUS_EVENTS.has(type)) return false;
  return true;
}
