/** Builds the leadership history, with one entry per election regardless of how many nodes logged it. */

import type { LeadershipPeriod } from '../../src/engines/logs/cluster/analysis/leadership.ts';
import type { Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import { formatNodes } from '../../src/engines/logs/cluster/detectors/wording.ts';
import type { LoggedOutage } from '../../src/engines/logs/cluster/outages/outage.ts';
import { type EventType, namesLeader } from '../../src/engines/logs/model/event.ts';
import { EDGE_MS, TRANSFER_MS } from '../../src/engines/logs/model/thresholds.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/table/timeline/incident.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { LogReport } from './schema.ts';
import { formatShortTime, formatUtcTime } from './times.ts';

type Leader = LogReport['leaders'][number];

/** Returns the most recent periods, because the last one identifies the current leader. */
export function leadersOf(situation: Situation, limit: number): Leader[] {
  const { leaderships, names } = situation;
  const hasSeveralGroups = new Set(leaderships.map(groupKeyOf)).size > 1;
  const firstEvents = firstEventsOf(situation);
  return leaderships.slice(-limit).map((leadership) => {
    const { leader, term, group, event, fromMs, untilMs } = leadership;
    const ended = endOf(leadership, situation);
    const endedMs = findContradiction(leadership, situation)?.timeMs ?? untilMs;
    return {
      leader: names.names[leader] ?? '',
      ...defined({
        term,
        of: hasSeveralGroups ? group || event.system : undefined,
        from: predatesLogs(leadership, situation, firstEvents) ? undefined : formatShortTime(fromMs, situation),
        until: ended === 'leading' ? undefined : formatShortTime(endedMs, situation),
      }),
      ended,
    };
  });
}

/** The summary omits leadership if there are more systems or groups than this; `leaders` still lists them. */
const GROUPS_MAX = 2;

/** Counts the changes of leader in each group. The clause about a single outage already names its successor. */
export function describeElections(situation: Situation, outages: readonly LoggedOutage[]): string[] {
  const groups = [...Map.groupBy(situation.leaderships, groupKeyOf).values()];
  const isStated = outages.length === 1 && outages[0]?.leaderBefore !== outages[0]?.leaderAfter;
  return (groups.length > GROUPS_MAX ? [] : groups).flatMap((leaderships) => {
    const changes = leaderships.filter(({ leader }, at) => at > 0 && leader !== leaderships[at - 1]?.leader);
    const last = changes.at(-1);
    if (last === undefined || (isStated && changes.length === 1)) return [];
    const { leader, term, group, event, fromMs } = last;
    const name = situation.writers[leader]?.hostName ?? formatNodes([leader], situation.names);
    const of = groups.length > 1 ? ` of ${group || event.system}` : '';
    const time = situation.fromMs === undefined ? '' : ` at ${formatUtcTime(fromMs, situation)}`;
    // The first leader of logs without a start may have replaced another.
    const bound = situation.writers.every(({ hasStart }) => hasStart) ? '' : 'at least ';
    const count = changes.length === 1 ? '' : ` ${bound}${changes.length} times, last`;
    return `the leader${of} changed${count}${time} to ${name}${term === undefined ? '' : `, in term ${term}`}`;
  });
}

function groupKeyOf({ event, group }: LeadershipPeriod): string {
  return `${event.system} ${group}`;
}

/** Event kinds that an established leader also logs, so they do not imply an election. */
const STEADY_STATE_KINDS: ReadonlySet<string | undefined> = new Set([
  'lock_held',
  'lock_owner',
  'leader_announced',
  'leader_found',
]);

/** The first event of each node. */
function firstEventsOf({ events }: Incident): ReadonlySet<IncidentEvent> {
  return new Set([...Map.groupBy(events, ({ node }) => node).values()].flatMap((own) => own.slice(0, 1)));
}

/** Whether the period began before the logs: its event is the first in a log that lacks the node's startup. */
function predatesLogs(
  { event }: LeadershipPeriod,
  { writers }: Incident,
  firstEvents: ReadonlySet<IncidentEvent>,
): boolean {
  return (
    firstEvents.has(event) && STEADY_STATE_KINDS.has(event.details.kind) && writers[event.node]?.hasStart === false
  );
}

/** Event kinds of a voluntary step-down. */
const VOLUNTARY_KINDS: ReadonlySet<string | undefined> = new Set(['requested', 'released']);

/** Events after which a node has no known leader. */
const LEADER_UNKNOWN_EVENTS: ReadonlySet<EventType> = new Set<EventType>([
  'no_leader',
  'leader_lost',
  'dcs_unreachable',
  'lock_renew_failed',
  'lease_lost',
]);

function endOf(leadership: LeadershipPeriod, situation: Situation): Leader['ended'] {
  const { leader, group, event, fromMs, untilMs, end } = leadership;
  const isNear = (atMs: number): boolean => atMs >= fromMs && atMs <= untilMs && untilMs - atMs < TRANSFER_MS;
  const { events, faults } = situation;
  if (end === undefined) {
    if (findContradiction(leadership, situation) !== undefined) return 'lost';
    const isGone = faults.some(
      ({ node, kind, untilMs: recoveredMs, fromMs: sinceMs }) =>
        node === leader && kind !== 'partition' && recoveredMs === Number.POSITIVE_INFINITY && sinceMs >= fromMs,
    );
    // The node that reported this leader may have lost it later.
    const lastReport = events.findLast(
      (other) =>
        other.node === event.node &&
        other.system === event.system &&
        (namesLeader(other) || LEADER_UNKNOWN_EVENTS.has(other.type)),
    );
    return isGone || (lastReport !== undefined && !namesLeader(lastReport)) ? 'lost' : 'leading';
  }
  const isTransferred = events.some(
    ({ type, system, details, timeMs }) =>
      type === 'leadership_transfer' &&
      system === event.system &&
      (details.group ?? '') === group &&
      details.kind !== 'failed' &&
      isNear(timeMs),
  );
  if (isTransferred || (end.type === 'leader_stepped_down' && VOLUNTARY_KINDS.has(end.details.kind)))
    return 'transferred';
  const isStopped = events.some(
    ({ type, about, timeMs }) => type === 'shutdown_requested' && about === leader && isNear(timeMs),
  );
  return isStopped ? 'stopped' : 'lost';
}

const TERM_EVENTS: ReadonlySet<EventType> = new Set<EventType>([
  'election_started',
  'election_failed',
  'term_advanced',
]);

/**
 * For a leader without a successor, the first event that reports its loss or a later term after any node last named
 * it. Undefined while the leader's log continues, because an isolated follower logs the same events.
 */
function findContradiction(
  { leader, term = Infinity, group, event, end }: LeadershipPeriod,
  { events, writers }: Incident,
): IncidentEvent | undefined {
  if (end !== undefined) return undefined;
  const ofGroup = events.filter(({ system, details }) => system === event.system && (details.group ?? '') === group);
  const lastNamed = ofGroup.findLastIndex((other) => namesLeader(other) && other.about === leader);
  const contrary = ofGroup
    .slice(lastNamed + 1)
    .filter(({ type, node, about, details }) =>
      type === 'leader_lost' ? about === leader || about === node : TERM_EVENTS.has(type) && (details.term ?? 0) > term,
    );
  const [first] = contrary;
  const lastLineMs = writers[leader]?.lastMs ?? -Infinity;
  const hasLogEnded = contrary.some((other) => other.timeMs > lastLineMs + (other === first ? 0 : EDGE_MS));
  return hasLogEnded ? first : undefined;
}
