/** Derives the lifecycle of each node from its own log: restarts, silent periods and the final shutdown. */

import { type EventType, isFatal, lastRepeatMs } from '../../model/event.ts';
import type { Meter } from '../../model/meter.ts';
import {
  DETECTION_MS,
  LATE_FIRST_START_MS,
  PAUSE_MIN_MS,
  SILENCE_OVERLAP_MS,
  SILENT_MIN_MS,
  SILENT_SHARE_MIN,
  SLOW_START_MS,
  START_MS,
  START_REPEATED_MS,
  STOP_ANNOUNCED_MS,
  YIELD_RESTART_MS,
} from '../../model/thresholds.ts';
import { ANY, indexByTimestamp, indexSpans, type Span } from '../../model/time-index.ts';
import type { Incident, IncidentEvent, NodeLog } from '../../table/timeline/incident.ts';
import { type Silences, silencesOf } from './silences.ts';

export interface Activity {
  readonly node: number;
  readonly restarts: readonly Restart[];
  readonly lastMs: number;
  /** The shutdown event logged shortly before the node's last line, if any. */
  readonly finalStop: IncidentEvent | undefined;
  /** Returns the shutdown event just before this time, if any. */
  readonly stopBefore: (atMs: number) => IncidentEvent | undefined;
  /** Whether the node logged a fatal error shortly before this time. */
  readonly hasLoggedCrash: (atMs: number) => boolean;
  /** Returns the silence that covers most of a period, or undefined if the node logged during that period. */
  readonly silenceOver: (fromMs: number, untilMs: number) => Span | undefined;
}

export interface Restart {
  /** Time of the last line before the restart. */
  readonly downMs: number;
  readonly startMs: number;
  readonly start: IncidentEvent;
  /** The preceding shutdown event; undefined if the node crashed or was killed. */
  readonly stop: IncidentEvent | undefined;
  /** The fatal error that preceded the restart, if the node logged one. */
  readonly crash: IncidentEvent | undefined;
}

/** Returns one entry per node that has a log. */
export function findActivities(incident: Incident): readonly Activity[] {
  const { events, writers, meter } = incident;
  const ownEvents = Map.groupBy(
    events.filter(({ node, about }) => node === about),
    ({ node }) => node,
  );
  return writers.map((log, node) =>
    activityOf(log, node, ownEvents.get(node) ?? [], silencesOf(incident, node), meter),
  );
}

function activityOf(
  log: NodeLog,
  node: number,
  ownEvents: readonly IncidentEvent[],
  silences: Silences,
  meter: Meter,
): Activity {
  const ends = indexByTimestamp(exitEvents(ownEvents, meter), ({ type }) => type, meter);
  const yieldEvents = indexByTimestamp(
    ownEvents.filter(({ details }) => YIELD_KINDS.has(details.kind)),
    () => ANY,
    meter,
  );
  const starts = indexByTimestamp(
    ownEvents.filter(({ type }) => type === 'process_started'),
    () => ANY,
    meter,
  );
  const endBefore = (type: EventType, atMs: number): IncidentEvent | undefined => {
    const fromMs = atMs - STOP_ANNOUNCED_MS;
    return ends.findLast(type, { fromMs, untilMs: atMs }, ({ timeMs }) => timeMs > fromMs);
  };
  const restarts = restartsOf(ownEvents, log).map((start, at, all): Restart => {
    const { timeMs: startMs } = start;
    const silenceWithin = (ms: number, fits: (silence: Span) => boolean): Span | undefined =>
      silences.findLast(
        { fromMs: startMs - ms, untilMs: startMs },
        (each) => each.untilMs <= startMs && each.untilMs > startMs - ms && fits(each),
      );
    // A process can log for seconds before its first recognized message, with gaps that are not its downtime.
    const followsExit = ({ fromMs, untilMs }: Span): boolean =>
      untilMs - fromMs > STOP_ANNOUNCED_MS &&
      ends.has('shutdown_requested', { fromMs: fromMs - START_MS, untilMs: fromMs }) &&
      !starts.has(ANY, { fromMs: fromMs - START_MS, untilMs: startMs }, ({ timeMs }) => timeMs < startMs);
    const silence = silenceWithin(DETECTION_MS, followsExit) ?? silenceWithin(START_MS, () => true);
    // A quick restart leaves no silence of its own.
    const lateStop = silence && ends.findLast('shutdown_requested', { fromMs: silence.untilMs, untilMs: startMs });
    const downMs = lateStop?.timeMs ?? silence?.fromMs ?? startMs;
    const endMs = downMs + SILENCE_OVERLAP_MS;
    const [stop, crash] = [endBefore('shutdown_requested', endMs), endBefore('process_crashed', endMs)];
    // The stop of an earlier run does not end this one.
    const isEarlier =
      stop?.source === start.source && stop.line < (all[at - 1]?.line ?? 0) && all[at - 1]?.source === start.source;
    return { downMs, startMs, start, stop: isEarlier ? undefined : stop, crash };
  });
  const hasYielded = ({ startMs }: Restart): boolean =>
    yieldEvents.has(ANY, { fromMs: startMs - YIELD_RESTART_MS, untilMs: startMs }, ({ timeMs }) => timeMs < startMs);
  return {
    node,
    restarts: restarts.filter((restart) => !hasYielded(restart)),
    lastMs: log.lastMs ?? 0,
    finalStop: endBefore('shutdown_requested', log.lastMs ?? 0),
    stopBefore: (atMs) => ends.findLast('shutdown_requested', { fromMs: atMs - START_MS, untilMs: atMs }),
    hasLoggedCrash: (atMs) => endBefore('process_crashed', atMs + SILENCE_OVERLAP_MS) !== undefined,
    silenceOver: (fromMs, untilMs) =>
      silences.find({ fromMs, untilMs: fromMs + SILENCE_OVERLAP_MS }, (silence) => {
        const covered = Math.min(silence.untilMs, untilMs + SILENT_MIN_MS) - Math.max(silence.fromMs, fromMs);
        return (
          silence.untilMs - silence.fromMs >= PAUSE_MIN_MS &&
          covered >= Math.max(SILENT_MIN_MS, (untilMs - fromMs) * SILENT_SHARE_MIN)
        );
      }),
  };
}

/**
 * Returns the fatal errors and clean shutdowns. A server also logs its shutdown messages when it aborts, and when a
 * requested shutdown then fails.
 */
function exitEvents(ownEvents: readonly IncidentEvent[], meter: Meter): readonly IncidentEvent[] {
  const failedShutdowns = indexSpans(
    ownEvents
      .filter(({ details }) => details.kind === 'shutdown_failed')
      .map((event) => ({ fromMs: event.timeMs - START_MS, untilMs: lastRepeatMs(event) })),
    () => ANY,
    meter,
  );
  let abortedUntilMs = Number.NEGATIVE_INFINITY;
  return ownEvents.filter((event) => {
    const { type, timeMs } = event;
    if (type === 'process_started') abortedUntilMs = Number.NEGATIVE_INFINITY;
    if (isFatal(event)) abortedUntilMs = lastRepeatMs(event) + DETECTION_MS;
    if (type !== 'shutdown_requested') return isFatal(event);
    return timeMs > abortedUntilMs && !failedShutdowns.has(ANY, { fromMs: timeMs, untilMs: timeMs });
  });
}

/**
 * A node on the minority side of a partition may restart itself, during the partition or when it heals. Such a restart
 * is not a separate fault.
 */
const YIELD_KINDS: ReadonlySet<string | undefined> = new Set(['pause_minority', 'member_restarting']);

/**
 * A startup logs several distinct messages, sometimes a minute apart. A restart is detected when a startup message
 * repeats, or when the first startup message follows a shutdown or appears late in the log.
 */
function restartsOf(ownEvents: readonly IncidentEvent[], { firstMs = 0 }: NodeLog): readonly IncidentEvent[] {
  const restarts: IncidentEvent[] = [];
  let lastSeenMs = new Map<string, number>();
  let supervisor: IncidentEvent | undefined;
  let hasStopped = false;
  for (const event of ownEvents) {
    if (event.type === 'shutdown_requested') hasStopped = true;
    if (event.type !== 'process_started') continue;
    const { statement, timeMs, details } = event;
    // A supervisor's first message stays known while only its database restarts.
    const before = statement === supervisor?.statement ? supervisor.timeMs : lastSeenMs.get(statement);
    if (details.kind === 'supervisor') supervisor = event;
    const isRepeated = before !== undefined && timeMs - before > START_REPEATED_MS;
    // A slow startup announces that it is ready long after its first line.
    const isLate = timeMs - firstMs > (details.kind === 'ready' ? SLOW_START_MS : LATE_FIRST_START_MS);
    const isFirst = lastSeenMs.size === 0 && (hasStopped || isLate);
    if (isRepeated || isFirst) {
      restarts.push(event);
      lastSeenMs = new Map();
    }
    lastSeenMs.set(statement, timeMs);
  }
  return restarts;
}
