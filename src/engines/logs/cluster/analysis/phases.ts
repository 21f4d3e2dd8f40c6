/** Finds the periods in which each node was starting or stopping. Connection errors are routine in both. */

import type { EventType } from '../../model/event.ts';
import { EDGE_MS, SLOW_START_MS, START_MS, STOP_ANNOUNCED_MS } from '../../model/thresholds.ts';
import { indexByTimestamp, indexSpans, type Span, since, type TimeIndex } from '../../model/time-index.ts';
import type { Incident, IncidentEvent, NodeLog } from '../../table/timeline/incident.ts';
import { findActivities, type Restart } from './activity.ts';
import type { Burst } from './bursts.ts';

interface Phase extends Span {
  readonly node: number;
}

/** Each index is keyed by node. */
export interface Phases {
  /** The lifetimes of the node's processes. */
  readonly runs: TimeIndex<Phase>;
  /** Startups that succeeded. The errors of a failed startup are not routine. */
  readonly startups: TimeIndex<Phase>;
  readonly shutdowns: TimeIndex<Phase>;
}

export function findPhases(incident: Incident, bursts: readonly Burst[]): Phases {
  const { events, writers, meter } = incident;
  const byWriter = indexByTimestamp(events, ({ node }) => node, meter);
  const runs = findActivities(incident).flatMap(({ node, restarts }) =>
    runsOf(node, writers[node] as NodeLog, restarts),
  );
  const startups = runs.flatMap((run) => startupOf(run, byWriter));
  const logged = runs.flatMap((run) => shutdownOf(run, byWriter));
  const shutdowns = [...logged, ...clusterShutdown(logged, writers), ...keywordShutdowns(bursts, writers, byWriter)];
  const index = (phases: readonly Phase[]): TimeIndex<Phase> => indexSpans(phases, ({ node }) => node, meter);
  return { runs: index(runs), startups: index(startups), shutdowns: index(shutdowns) };
}

function runsOf(node: number, { firstMs, lastMs }: NodeLog, restarts: readonly Restart[]): readonly Phase[] {
  if (firstMs === undefined || lastMs === undefined) return [];
  const starts = [firstMs, ...restarts.map(({ startMs }) => startMs)];
  return starts.map((fromMs, index) => ({ node, fromMs, untilMs: restarts[index]?.downMs ?? lastMs }));
}

/** Events that show that the writer has joined its cluster. */
const JOINED: ReadonlySet<EventType> = new Set<EventType>([
  'leader_elected',
  'became_follower',
  'member_joined',
  'replica_connected',
]);

/** A startup ends when the process has both announced that it is ready and joined its cluster, if it logs these. */
function startupOf(run: Phase, byWriter: TimeIndex<IncidentEvent>): readonly Phase[] {
  const { node, fromMs } = run;
  const early = byWriter.all(node, { fromMs, untilMs: Math.min(run.untilMs, fromMs + SLOW_START_MS) });
  const starts = early.filter(({ type, about }) => type === 'process_started' && about === node);
  const [start] = starts;
  if (start === undefined) return [];
  const ready = starts.find(({ details }) => details.kind === 'ready');
  // A promoted replica announces again that it is ready.
  if (start === ready && early.some(({ type }) => type === 'promotion')) return [];
  const joined = early.find(
    ({ type, timeMs, details }) => (JOINED.has(type) || details.kind === 'monitor_started') && timeMs >= start.timeMs,
  );
  const successes = [ready, joined].flatMap((event) => (event === undefined ? [] : [event.timeMs + EDGE_MS]));
  const hasSurvived = run.untilMs - fromMs > STOP_ANNOUNCED_MS;
  if (successes.length === 0 && !hasSurvived) return [];
  return [
    { node, fromMs: start === ready ? fromMs : start.timeMs, untilMs: Math.max(start.timeMs + START_MS, ...successes) },
  ];
}

function shutdownOf({ node, fromMs, untilMs }: Phase, byWriter: TimeIndex<IncidentEvent>): readonly Phase[] {
  const stop = byWriter.find(
    node,
    { fromMs: Math.max(fromMs, untilMs - STOP_ANNOUNCED_MS), untilMs },
    ({ type, about }) => type === 'shutdown_requested' && about === node,
  );
  return stop === undefined ? [] : [{ node, fromMs: stop.timeMs, untilMs }];
}

/** When a whole cluster is stopped, the last nodes lose the first ones before their own shutdown begins. */
function clusterShutdown(shutdowns: readonly Phase[], writers: readonly NodeLog[]): readonly Phase[] {
  const final = shutdowns.filter(({ node, untilMs }) => untilMs === writers[node]?.lastMs);
  const fromMs = Math.min(...final.map((phase) => phase.fromMs));
  const isTogether =
    final.length === writers.length && final.every((phase) => phase.fromMs - fromMs < STOP_ANNOUNCED_MS);
  return isTogether ? final.map((phase) => ({ ...phase, fromMs })) : [];
}

const SHUTDOWN_WORDS = /\b(?:shutting down|shutdown|stopping)\b/i;

/**
 * Finds shutdowns that no format recognizes: an informational line about stopping near the end of a log, after which
 * the node takes no further part in its cluster.
 */
function keywordShutdowns(
  bursts: readonly Burst[],
  writers: readonly NodeLog[],
  byWriter: TimeIndex<IncidentEvent>,
): readonly Phase[] {
  const candidates = bursts.flatMap(({ message: { level, text }, trend, fromMs, node }): Phase[] => {
    const { firstMs, lastMs: untilMs = 0, hasStart } = writers[node] ?? {};
    const isStartup = firstMs === undefined || (hasStart === true && fromMs - firstMs < START_MS);
    const isNearEnd = trend === 'new' && untilMs - fromMs < STOP_ANNOUNCED_MS;
    return isNearEnd && level === 0 && !isStartup && SHUTDOWN_WORDS.test(text) ? [{ node, fromMs, untilMs }] : [];
  });
  const isActive = ({ type }: IncidentEvent): boolean =>
    JOINED.has(type) || type === 'election_started' || type === 'process_started';
  return [...Map.groupBy(candidates, ({ node }) => node)].flatMap(([node, phases]) => {
    const activeMs = byWriter.findLast(node, since(0), isActive)?.timeMs ?? 0;
    return phases.filter(({ fromMs }) => fromMs > activeMs);
  });
}
