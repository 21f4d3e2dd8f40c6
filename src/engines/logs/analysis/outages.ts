/**
 * When others missed a node: their complaints, put together to outages. Whether the node was down, stood still or was
 * cut off is decided in `disturbances.ts`.
 *
 * Leaves out what says nothing of the other node: complaints of a node that starts or stops, those about one that had
 * not started yet, and those that name another reason.
 */

import type { EventType } from '../event.ts';
import { END_MS, OUTAGE_GAP_MS, START_MS } from '../thresholds.ts';
import type { Incident, IncidentEvent } from '../timeline/incident.ts';
import { findReigns, type Reign } from './leadership.ts';
import { readyTimes, startingAt } from './readiness.ts';
import { indexMoments, indexSpans, since, type TimeIndex, widened } from './time-index.ts';

export interface Outage {
  readonly node: number;
  readonly complaints: readonly IncidentEvent[];
  /** The nodes that complained. */
  readonly observers: readonly number[];
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Saying that another node is not there. */
const COMPLAINTS: ReadonlySet<EventType> = new Set<EventType>([
  'member_unreachable',
  'suspected_down',
  'confirmed_down',
  'leader_lost',
  'replica_disconnected',
  'member_left',
]);

/** Kinds of these that name another reason than that the node is not there. */
const OTHER_REASONS: ReadonlySet<string | undefined> = new Set([
  'auth',
  'forbidden',
  'decommissioned',
  'dns',
  'member_expelled',
  'member_removed',
  'node_lagging',
  'offline',
  'output_buffer_exceeded',
  'reaped',
  'refuted',
  'tombstone',
  'unknown_member',
  'wrongly_down',
]);

/** In the order in which they began. */
export function findOutages(incident: Incident): readonly Outage[] {
  const complaints = [...settledComplaints(incident), ...replacements(incident)].sort((a, b) => a.timeMs - b.timeMs);
  const recoveries = indexMoments(
    incident.events.filter(({ type }) => RECOVERIES.has(type)),
    ({ node, about }) => `${node} ${about}`,
    incident.meter,
  );
  return joinComplaints(complaints).map((outage) => untilRecovery(outage, recoveries));
}

/**
 * Complaints without those of a node that has just started or is stopping, and those about a node that had not
 * started yet.
 */
function settledComplaints(incident: Incident): readonly IncidentEvent[] {
  const { events, writers, untilMs = 0 } = incident;
  const readyAt = readyTimes(incident);
  const isStarting = startingAt(incident);
  const startedAt = new Map<number, number>();
  const isStopping = new Set<number>();
  return events.filter(({ type, node, about, timeMs, details }) => {
    if (type === 'process_started' && about === node) {
      startedAt.set(node, timeMs);
      isStopping.delete(node);
    }
    if (type === 'shutdown_requested' && about === node) isStopping.add(node);
    if (about === node || !COMPLAINTS.has(type) || OTHER_REASONS.has(details.kind)) return false;
    // Whoever ended the logs may have ended the nodes.
    const endsWithIt = timeMs > untilMs - END_MS && (writers[about]?.lastMs ?? 0) > untilMs - END_MS;
    if (isStopping.has(node) || endsWithIt) return false;
    return (
      !isStarting(about, timeMs) &&
      timeMs >= (readyAt[about] ?? Number.NEGATIVE_INFINITY) &&
      timeMs - (startedAt.get(node) ?? Number.NEGATIVE_INFINITY) >= START_MS
    );
  });
}

/**
 * A leader that is replaced without having given up is missed too, even if nobody says so: the event is the next
 * one's election, and is about the old leader.
 */
function replacements(incident: Incident): readonly IncidentEvent[] {
  const last = new Map<string, Reign>();
  return findReigns(incident).flatMap((next) => {
    const name = `${next.event.system} ${next.group}`;
    const old = last.get(name);
    last.set(name, next);
    const isReplaced =
      old !== undefined &&
      old.leader !== next.leader &&
      old.end?.type === 'leader_elected' &&
      old.leader < incident.writers.length;
    return isReplaced && next.event.node !== old.leader ? [{ ...next.event, about: old.leader }] : [];
  });
}

function joinComplaints(complaints: readonly IncidentEvent[]): readonly Outage[] {
  const open = new Map<number, IncidentEvent[]>();
  const all: IncidentEvent[][] = [];
  for (const event of complaints) {
    const now = open.get(event.about);
    if (now !== undefined && event.timeMs - (now.at(-1) as IncidentEvent).timeMs <= OUTAGE_GAP_MS) {
      now.push(event);
      continue;
    }
    const next = [event];
    open.set(event.about, next);
    all.push(next);
  }
  return all.map((group) => {
    const first = group[0] as IncidentEvent;
    const last = group.at(-1) as IncidentEvent;
    const observers = [...new Set(group.map(({ node }) => node))];
    return { node: first.about, complaints: group, observers, fromMs: first.timeMs, untilMs: last.timeMs };
  });
}

const RECOVERIES: ReadonlySet<EventType> = new Set<EventType>(['member_recovered', 'member_joined']);

/** Many say once that they miss a node, and next that it is back. */
function untilRecovery(outage: Outage, recoveries: TimeIndex<IncidentEvent>): Outage {
  const { node, observers, untilMs } = outage;
  const times = observers.flatMap(
    (observer) =>
      recoveries.find(`${observer} ${node}`, since(untilMs), ({ timeMs }) => timeMs > untilMs)?.timeMs ?? [],
  );
  return times.length === 0 ? outage : { ...outage, untilMs: Math.min(...times) };
}

/** Compares an outage with the others of the same time, to tell whether the fault lies with its observers. */
export interface ObserverChecks {
  /** Whether every observer is itself missed by a third node: then the observers are away or cut off. */
  isMissed(outage: Outage): boolean;
  /** Whether the only observer misses other nodes too: one node cut off is likelier than several away. */
  isMissedByLoner(outage: Outage): boolean;
}

export function createObserverChecks(outages: readonly Outage[], { meter }: Incident): ObserverChecks {
  const byNode = indexSpans(outages, ({ node }) => node, meter);
  const observed = outages.flatMap(({ node, observers, fromMs, untilMs }) =>
    observers.map((observer) => ({ node, observer, fromMs, untilMs })),
  );
  const byObserver = indexSpans(observed, ({ observer }) => observer, meter);
  return {
    isMissed: (outage) =>
      outage.observers.every((observer) =>
        byNode.has(observer, widened(outage, START_MS), (other) =>
          other.observers.some((node) => node !== outage.node),
        ),
      ),
    isMissedByLoner: (outage) =>
      outage.observers.length === 1 &&
      byObserver.has(outage.observers[0] as number, widened(outage, START_MS), ({ node }) => node !== outage.node),
  };
}
