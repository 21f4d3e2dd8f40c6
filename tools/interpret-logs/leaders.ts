/**
 * Who led when, one entry an election, whoever reported it: what an engineer would otherwise count in a timeline.
 */

import type { Reign } from '../../src/engines/logs/analysis/leadership.ts';
import type { Situation } from '../../src/engines/logs/detectors/finding.ts';
import { type EventType, namesLeader } from '../../src/engines/logs/event.ts';
import { TRANSFER_MS } from '../../src/engines/logs/thresholds.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/timeline/incident.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import { groupBy } from '../../src/kernel/group-by.ts';
import type { LogReport } from './schema.ts';
import { shortTimeText } from './times.ts';

type Leader = LogReport['leaders'][number];

/** The latest, since the last of them leads now. */
export function leadersOf(situation: Situation, most: number): Leader[] {
  const { reigns, names } = situation;
  const areSeveral = new Set(reigns.map(seatOf)).size > 1;
  const firstEvents = firstEventsOf(situation);
  return reigns.slice(-most).map((reign) => {
    const { leader, term, group, event, fromMs, untilMs } = reign;
    const ended = endOf(reign, situation);
    return {
      leader: names.names[leader] ?? '',
      ...defined({
        term,
        of: areSeveral ? group || event.system : undefined,
        from: ledBefore(reign, situation, firstEvents) ? undefined : shortTimeText(fromMs, situation),
        until: ended === 'leading' ? undefined : shortTimeText(untilMs, situation),
      }),
      ended,
    };
  });
}

/** Of so many systems or groups a sentence tells; the list has the rest. */
const SEATS_MAX = 2;

/** `2 elections; at the end etcd-1 leads, in term 41.` Empty where nobody led. */
export function leadersInWords(situation: Situation): string {
  const seats = groupBy(situation.reigns, seatOf);
  if (seats.size === 0 || seats.size > SEATS_MAX) return '';
  const told = [...seats.values()].map((reigns) => {
    const { event, group } = reigns[0] as Reign;
    return `${seats.size > 1 ? `${group || event.system}: ` : ''}${seatInWords(reigns, situation)}`;
  });
  return ` ${told.join('. ')}.`;
}

function seatInWords(reigns: readonly Reign[], situation: Situation): string {
  const { names, writers } = situation;
  const last = reigns.at(-1) as Reign;
  const name = `${names.names[last.leader] ?? 'a node'}${last.leader < writers.length ? '' : ', whose log is missing,'}`;
  const firstEvents = firstEventsOf(situation);
  const elections = reigns.filter((reign) => !ledBefore(reign, situation, firstEvents)).length;
  const term = last.term === undefined ? '' : `, in term ${last.term}`;
  const end = endOf(last, situation) === 'leading' ? `${name} leads at the end${term}` : `${name} led last${term}`;
  if (elections === 0) return end;
  // Who takes a lost lock back is no new leader.
  const areSame = reigns.length > 1 && reigns.every(({ leader }) => leader === last.leader) && last.term === undefined;
  if (areSame)
    return `${end}, the only leader, interrupted ${reigns.length - 1 === 1 ? 'once' : `${reigns.length - 1} times`}`;
  return `${plural(elections, 'election')}; ${end}`;
}

function seatOf({ event, group }: Reign): string {
  return `${event.system} ${group}`;
}

/** Kinds of lines that also tell of a leader who has led for long. */
const TELL_STATE: ReadonlySet<string | undefined> = new Set([
  'lock_held',
  'lock_owner',
  'leader_announced',
  'leader_found',
]);

/** The first event of each node. */
function firstEventsOf({ events }: Incident): ReadonlySet<IncidentEvent> {
  return new Set([...groupBy(events, ({ node }) => node).values()].flatMap((own) => own.slice(0, 1)));
}

/** Whether it began before the logs: the first thing that a log tells, from the middle of a node's life. */
function ledBefore({ event }: Reign, { writers }: Incident, firstEvents: ReadonlySet<IncidentEvent>): boolean {
  return firstEvents.has(event) && TELL_STATE.has(event.details.kind) && writers[event.node]?.hasStart === false;
}

/** Kinds of steps down that somebody asked for. */
const ON_PURPOSE: ReadonlySet<string | undefined> = new Set(['requested', 'released']);

/** Who tells such a thing last does not know any more who leads. */
const IN_DOUBT: ReadonlySet<EventType> = new Set<EventType>([
  'no_leader',
  'leader_lost',
  'dcs_unreachable',
  'lock_renew_failed',
  'lease_lost',
]);

function endOf({ leader, group, event, fromMs, untilMs, end }: Reign, situation: Situation): Leader['ended'] {
  const isNear = (atMs: number): boolean => atMs >= fromMs && atMs <= untilMs && untilMs - atMs < TRANSFER_MS;
  const { events, disturbances } = situation;
  if (end === undefined) {
    const isGone = disturbances.some(
      ({ node, kind, untilMs: backMs, fromMs: sinceMs }) =>
        node === leader && kind !== 'cut' && backMs === Number.POSITIVE_INFINITY && sinceMs >= fromMs,
    );
    // Who told of the leader may find later that there is none.
    const told = events.findLast(
      (other) =>
        other.node === event.node && other.system === event.system && (namesLeader(other) || IN_DOUBT.has(other.type)),
    );
    return isGone || (told !== undefined && !namesLeader(told)) ? 'lost' : 'leading';
  }
  const isTransferred = events.some(
    ({ type, system, details, timeMs }) =>
      type === 'leadership_transfer' &&
      system === event.system &&
      (details.group ?? '') === group &&
      details.kind !== 'failed' &&
      isNear(timeMs),
  );
  if (isTransferred || (end.type === 'leader_stepped_down' && ON_PURPOSE.has(end.details.kind))) return 'transferred';
  const isStopped = events.some(
    ({ type, about, timeMs }) => type === 'shutdown_requested' && about === leader && isNear(timeMs),
  );
  return isStopped ? 'stopped' : 'lost';
}
