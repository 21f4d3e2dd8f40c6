/**
 * What the log of one node shows of the node's own life: when it started again, when it was silent, when it ended.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import { type EventType, STARTED_AGAIN } from '../event.ts';
import type { Meter } from '../meter.ts';
import {
  GIVING_WAY_MS,
  LATE_FIRST_START_MS,
  SILENCE_OVERLAP_MS,
  SILENT_MIN_MS,
  SILENT_SHARE_MIN,
  STANDSTILL_MIN_MS,
  START_MS,
  START_REPEATED_MS,
  STOP_ANNOUNCED_MS,
} from '../thresholds.ts';
import type { Incident, IncidentEvent, NodeLog } from '../timeline/incident.ts';
import { spansIn } from '../timeline/node-clock.ts';
import { ANY, indexMoments, indexSpans, type Span } from './time-index.ts';

export interface Activity {
  readonly node: number;
  readonly restarts: readonly Restart[];
  readonly lastMs: number;
  /** That it stops, said shortly before its last line. */
  readonly finalStop: IncidentEvent | undefined;
  /** Whether the node logged a fatal error shortly before this time. */
  readonly hasLoggedCrash: (atMs: number) => boolean;
  /** The silence that covers most of a period; undefined when the node wrote during it. */
  readonly silenceOver: (fromMs: number, untilMs: number) => Span | undefined;
}

export interface Restart {
  /** Last line before, and the start. */
  readonly downMs: number;
  readonly startMs: number;
  readonly start: IncidentEvent;
  /** That it stops, said before; undefined when it was killed or crashed. */
  readonly stop: IncidentEvent | undefined;
}

/** One for each node with a log. */
export function findActivities({ events, writers, meter }: Incident): readonly Activity[] {
  const own = groupBy(
    events.filter(({ node, about }) => node === about),
    ({ node }) => node,
  );
  return writers.map((log, node) => activityOf(log, node, own.get(node) ?? [], meter));
}

function activityOf(log: NodeLog, node: number, own: readonly IncidentEvent[], meter: Meter): Activity {
  const silences = indexSpans(silencesOf(log), () => ANY, meter);
  const ends = indexMoments(
    own.filter(({ type }) => type === 'shutdown_requested' || type === 'process_crashed'),
    ({ type }) => type,
    meter,
  );
  const givingWay = indexMoments(
    own.filter(({ details }) => GIVES_WAY.has(details.kind)),
    () => ANY,
    meter,
  );
  const endBefore = (type: EventType, atMs: number): IncidentEvent | undefined => {
    const fromMs = atMs - STOP_ANNOUNCED_MS;
    return ends.findLast(type, { fromMs, untilMs: atMs }, ({ timeMs }) => timeMs > fromMs);
  };
  const restarts = restartsOf(own, log).map((start): Restart => {
    const { timeMs: startMs } = start;
    const isJustBefore = ({ untilMs }: Span): boolean => untilMs <= startMs && untilMs > startMs - START_MS;
    const silence = silences.findLast(ANY, { fromMs: startMs - START_MS, untilMs: startMs }, isJustBefore);
    const downMs = silence?.fromMs ?? startMs;
    return { downMs, startMs, start, stop: endBefore('shutdown_requested', downMs + SILENCE_OVERLAP_MS) };
  });
  const hasGivenWay = ({ startMs }: Restart): boolean =>
    givingWay.has(ANY, { fromMs: startMs - GIVING_WAY_MS, untilMs: startMs }, ({ timeMs }) => timeMs < startMs);
  return {
    node,
    restarts: restarts.filter((restart) => !hasGivenWay(restart)),
    lastMs: log.lastMs ?? 0,
    finalStop: endBefore('shutdown_requested', log.lastMs ?? 0),
    hasLoggedCrash: (atMs) => endBefore('process_crashed', atMs + SILENCE_OVERLAP_MS) !== undefined,
    silenceOver: (fromMs, untilMs) =>
      silences.find(ANY, { fromMs, untilMs: fromMs + SILENCE_OVERLAP_MS }, (silence) => {
        const covered = Math.min(silence.untilMs, untilMs + SILENT_MIN_MS) - Math.max(silence.fromMs, fromMs);
        return (
          silence.untilMs - silence.fromMs >= STANDSTILL_MIN_MS &&
          covered >= Math.max(SILENT_MIN_MS, (untilMs - fromMs) * SILENT_SHARE_MIN)
        );
      }),
  };
}

/**
 * Who is cut off with the minority, or loses when sides are joined again, may restart by itself: that is no event of
 * its own.
 */
const GIVES_WAY: ReadonlySet<string | undefined> = new Set(['pause_minority', 'member_restarting']);

/**
 * A start says several things once, some of them a minute later. A process has started again when it says the same a
 * second time, or when a log that began in the middle of its life tells of a stop or, later, of a start.
 */
function restartsOf(own: readonly IncidentEvent[], { firstMs = 0 }: NodeLog): readonly IncidentEvent[] {
  const restarts: IncidentEvent[] = [];
  let said = new Map<string, number>();
  let hasStopped = false;
  for (const event of own) {
    if (event.type === 'shutdown_requested') hasStopped = true;
    if (event.type !== 'process_started') continue;
    const { statement, timeMs } = event;
    const before = said.get(statement);
    const isRepeated = statement === STARTED_AGAIN || (before !== undefined && timeMs - before > START_REPEATED_MS);
    const isFirst = said.size === 0 && (hasStopped || timeMs - firstMs > LATE_FIRST_START_MS);
    if (isRepeated || isFirst) {
      restarts.push(event);
      said = new Map();
    }
    said.set(statement, timeMs);
  }
  return restarts;
}

function silencesOf({ writer, offset, isReversed }: NodeLog): readonly Span[] {
  const { silences, steps } = writer.clock;
  const all = isReversed
    ? spansIn(steps).map(({ fromMs, untilMs }) => ({ fromMs: untilMs, untilMs: fromMs }))
    : spansIn(silences);
  return all.map(({ fromMs, untilMs }) => ({ fromMs: fromMs - offset.offsetMs, untilMs: untilMs - offset.offsetMs }));
}
