/**
 * Events of an incident as the answer has them: which are decisive, which only repeat another, and how each reads.
 */

import type { EventType } from '../../src/engines/logs/event.ts';
import { START_MS, TOLD_TOGETHER_MS } from '../../src/engines/logs/thresholds.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/timeline/incident.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { LogSources } from './log-sources.ts';
import type { LogReport } from './schema.ts';
import { timeText } from './times.ts';

/** What tells the story; the rest is in `events` on demand. */
const DECISIVE: ReadonlySet<EventType> = new Set<EventType>([
  'process_started',
  'shutdown_requested',
  'process_crashed',
  'leader_elected',
  'leader_stepped_down',
  'election_failed',
  'leadership_transfer',
  'promotion',
  'failover_started',
  'failover_completed',
  'failover_aborted',
  'confirmed_down',
  'membership_mistake',
  'quorum_lost',
  'quorum_regained',
  'partition_detected',
  'partial_partition_detected',
  'data_inconsistency',
  'log_lost',
  'data_loss',
  'slow_disk',
  'process_pause',
  'clock_skew',
  'clock_jump',
  'alarm_raised',
  'alarm_cleared',
  'dcs_unreachable',
  'lease_lost',
  'deadlock',
]);

/** Without the first start of a node; an election counts once, whoever reports it. */
export function decisiveEvents({ events, writers }: Pick<Incident, 'events' | 'writers'>): readonly IncidentEvent[] {
  const isFirstStart = ({ type, node, timeMs }: IncidentEvent): boolean => {
    const { hasStart = false, firstMs = 0 } = writers[node] ?? {};
    return type === 'process_started' && hasStart && timeMs - firstMs < START_MS;
  };
  return foldRepeated(electionsOnce(events.filter((event) => DECISIVE.has(event.type) && !isFirstStart(event))));
}

/** Of all reports of one election the leader's own stays, or else the first. */
export function electionsOnce(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  const nameOf = ({ about, system, details }: IncidentEvent): string =>
    `${about} ${system} ${details.group} ${details.term}`;
  const elections = events.filter(({ type }) => type === 'leader_elected');
  const own = new Set(elections.filter(({ about, node }) => about === node).map(nameOf));
  const told = new Map<string, number>();
  return events.filter((event) => {
    if (event.type !== 'leader_elected') return true;
    const name = nameOf(event);
    if (event.about !== event.node && own.has(name)) return false;
    const lastMs = told.get(name) ?? Number.NEGATIVE_INFINITY;
    told.set(name, event.timeMs);
    // Without a term the same leader may have been elected again.
    return event.details.term === undefined
      ? event.timeMs - lastMs >= TOLD_TOGETHER_MS
      : lastMs === Number.NEGATIVE_INFINITY;
  });
}

/** What a node says again soon, without having said otherwise in between, counts on the first. */
export function foldRepeated(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  const last = new Map<string, number>();
  const folded: IncidentEvent[] = [];
  for (const event of events) {
    const name = `${event.node} ${event.type}`;
    const place = last.get(name);
    const first = place === undefined ? undefined : folded[place];
    if (place !== undefined && first !== undefined && isRepeated(first, event)) {
      folded[place] = { ...first, count: (first.count ?? 1) + (event.count ?? 1) };
    } else {
      last.set(name, folded.length);
      folded.push(event);
    }
  }
  return folded;
}

function isRepeated(first: IncidentEvent, { about, timeMs, details }: IncidentEvent): boolean {
  const { term, group, kind } = first.details;
  const isSameKind = kind === details.kind || kind === undefined || details.kind === undefined;
  const isSame = first.about === about && term === details.term && group === details.group && isSameKind;
  return isSame && timeMs - first.timeMs < TOLD_TOGETHER_MS;
}

export function eventRow(
  event: IncidentEvent,
  incident: Incident,
  { placeOf }: Pick<LogSources, 'placeOf'>,
): LogReport['events'][number] {
  const { names, writers } = incident;
  const { type, node, about, details, count } = event;
  return {
    type,
    node: names.names[node] ?? '',
    ...placeOf(event),
    ...defined({
      time: writers[node]?.firstMs === undefined ? undefined : timeText(event.timeMs, incident),
      about: about === node ? undefined : names.names[about],
      term: details.term,
      detail: detailOf(details) || undefined,
      count,
    }),
  };
}

const DETAIL_LENGTH_MAX = 120;

export function detailOf({ kind, reason, durationMs, offsetMs, group, have, need }: IncidentEvent['details']): string {
  const votes = have === undefined ? '' : need === undefined ? `${have}` : `${have} of ${need}`;
  const parts = [kind, group, durationMs === undefined ? '' : `${Math.round(durationMs)} ms`, votes, reason];
  const offset = offsetMs === undefined ? '' : `${Math.round(offsetMs)} ms apart`;
  const text = [...parts, offset].filter((part) => part !== undefined && part !== '').join(', ');
  return text.length > DETAIL_LENGTH_MAX ? `${text.slice(0, DETAIL_LENGTH_MAX)}…` : text;
}
