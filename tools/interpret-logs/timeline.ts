/**
 * Builds the incident timeline from leadership periods, node faults and other key events. Each entry appears once,
 * however many nodes logged it. The diagram shows the same information.
 */

import type { LeadershipPeriod } from '../../src/engines/logs/cluster/analysis/leadership.ts';
import type { NodeFault } from '../../src/engines/logs/cluster/analysis/node-faults.ts';
import type { Finding, Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import { formatNodes, formatSpan } from '../../src/engines/logs/cluster/detectors/wording.ts';
import type { EventType } from '../../src/engines/logs/model/event.ts';
import { isFatal } from '../../src/engines/logs/model/event.ts';
import { DEDUPLICATION_MS, TIMELINE_DURATION_MIN_MS } from '../../src/engines/logs/model/thresholds.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/table/timeline/incident.ts';
import { formatTimeOfDay } from '../../src/kernel/calendar.ts';
import { defined } from '../../src/kernel/defined.ts';
import { detailOf, keyEvents } from './event-rows.ts';
import type { LogReport } from './schema.ts';
import { formatEntryTime } from './times.ts';

export interface TimelineEntry {
  readonly fromMs: number;
  readonly text: string;
  readonly leadership?: LeadershipPeriod;
}

/** Event types already covered by leadership periods and faults. */
const COVERED_EVENT_TYPES: ReadonlySet<EventType> = new Set<EventType>([
  'leader_elected',
  'leader_stepped_down',
  'process_started',
  'shutdown_requested',
  'process_crashed',
]);

/** Words the selected entries, and counts the omitted ones. */
export function timelineFields(
  entries: readonly TimelineEntry[],
  selected: readonly TimelineEntry[],
  incident: Situation,
): Pick<LogReport, 'timeline' | 'timeline_omits'> {
  const omitted = entries.filter((entry) => !selected.includes(entry));
  const elections = omitted.filter(({ leadership }) => leadership !== undefined).length;
  return {
    timeline: selected.map(({ fromMs, text }) =>
      incident.fromMs === undefined ? text : `${formatEntryTime(fromMs, incident)} ${text}`,
    ),
    ...(omitted.length > 0 && { timeline_omits: { elections, other_events: omitted.length - elections } }),
  };
}

/** Returns up to `limit` items, starting shortly before the finding. */
export function around<T extends { readonly fromMs: number }>(
  all: readonly T[],
  { fromMs }: Pick<Finding, 'fromMs'>,
  limit: number,
): readonly T[] {
  if (all.length <= limit) return all;
  const begin = all.findIndex((each) => each.fromMs >= fromMs);
  const from = Math.max(0, Math.min(begin - Math.floor(limit / 4), all.length - limit));
  return all.slice(from, from + limit);
}

/** Returns all entries in chronological order. */
export function buildTimeline(incident: Situation): readonly TimelineEntry[] {
  const faults = incident.faults.filter(
    ({ kind, fromMs, untilMs }) => kind !== 'unreachable' || untilMs - fromMs >= TIMELINE_DURATION_MIN_MS,
  );
  const entries = [
    ...startOf(incident),
    ...withoutRepeatedPartitions(incident.leaderships).map((leadership) => ({
      fromMs: leadership.fromMs,
      text: describeLeadership(leadership, incident),
      leadership,
    })),
    ...faults.map((each) => ({
      fromMs: isPlainStart(each) ? each.untilMs : endOfRun(each),
      text: describeFault(each, incident),
    })),
    ...otherEvents(incident),
  ];
  return entries.sort((a, b) => a.fromMs - b.fromMs);
}

/** A broker takes over many partitions at once. The first stands for all of them. */
function withoutRepeatedPartitions(leaderships: readonly LeadershipPeriod[]): readonly LeadershipPeriod[] {
  const lastMs = new Map<number, number>();
  return leaderships.filter(({ event, leader, fromMs }) => {
    if (event.details.kind !== 'partition') return true;
    const isRepeated = fromMs - (lastMs.get(leader) ?? Number.NEGATIVE_INFINITY) < DEDUPLICATION_MS;
    lastMs.set(leader, fromMs);
    return !isRepeated;
  });
}

function startOf({ writers, events, names }: Incident): readonly TimelineEntry[] {
  const started = writers.flatMap(({ hasStart }, node) => (hasStart ? [node] : []));
  const first = events.find(({ type }) => type === 'process_started');
  return started.length === 0 || first === undefined
    ? []
    : [{ fromMs: first.timeMs, text: `${formatNodes(started, names)} started` }];
}

function describeLeadership({ leader, term, group, untilMs, end }: LeadershipPeriod, { names }: Incident): string {
  const details = [
    ...(term === undefined ? [] : [`term ${term}`]),
    ...(group === '' ? [] : [group]),
    ...(end?.type === 'leader_stepped_down' ? [`until it stepped down at ${formatTimeOfDay(untilMs)}`] : []),
  ];
  return [`${names.names[leader] ?? 'a node'} led`, ...details].join(', ');
}

/** A startup message alone shows neither that the node ran before nor how that process ended. */
function isPlainStart(fault: NodeFault): boolean {
  const { kind, evidence } = fault;
  return kind === 'crash' && evidence.every(({ type, node }) => type === 'process_started' && node === fault.node);
}

function ownEndOf({ node, evidence: [first] }: NodeFault): IncidentEvent | undefined {
  return first?.node === node && first.about === node && (first.type === 'shutdown_requested' || isFatal(first))
    ? first
    : undefined;
}

/** The line of a stop or a crash dates it better than the silence after it. */
function endOfRun(fault: NodeFault): number {
  return Math.min(fault.fromMs, ownEndOf(fault)?.timeMs ?? fault.fromMs);
}

/** Describes a fault. A crash is timed by the node's last line or, if the node was idle, by its peers' reports. */
export function describeFault(fault: NodeFault, { names, writers }: Incident): string {
  const { kind, node, untilMs, apart } = fault;
  const name = names.names[node] ?? 'a node';
  const hasLog = node < writers.length;
  const length = untilMs - endOfRun(fault);
  const recovery = Number.isFinite(length)
    ? `started again ${length > 0 ? `after ${formatSpan(length)}` : 'at once'}`
    : 'not back by the end of the logs';
  const duration =
    length < TIMELINE_DURATION_MIN_MS
      ? ''
      : Number.isFinite(length)
        ? ` for ${formatSpan(length)}`
        : ' to the end of the logs';
  switch (kind) {
    case 'crash':
      if (isPlainStart(fault)) return `${name} started; no shutdown was recognized before`;
      if (fault.lastLineMs !== undefined) return `${name} died: its peers lost it; ${recovery}`;
      if (ownEndOf(fault) !== undefined) return `${name} logged a crash; ${recovery}`;
      return hasLog ? `${name} logged its last line before it died; ${recovery}` : `${name} was down${duration}`;
    case 'stop':
      if (fault.isRemoved) return `${name} was removed`;
      return hasLog ? `${name} ${fault.isUnlogged ? 'went down' : 'was stopped'}; ${recovery}` : `${name} was stopped`;
    case 'pause':
      return `${name} paused${fault.lastLineMs === undefined ? duration.replace('for', 'for up to') : duration}`;
    case 'partition':
      return `${name} was partitioned from ${formatNodes(apart, names)}${duration}`;
    case 'unreachable':
      return `${name}${hasLog ? '' : ', whose log is missing,'} was unreachable${duration}`;
  }
}

function otherEvents({ events, writers, names }: Incident): readonly TimelineEntry[] {
  const groups: { readonly label: string; readonly events: IncidentEvent[] }[] = [];
  const latest = new Map<string, (typeof groups)[number]>();
  for (const event of keyEvents({ events: events.filter(({ type }) => !COVERED_EVENT_TYPES.has(type)), writers })) {
    const label = labelOf(event);
    const group = latest.get(label);
    const isSameGroup = group !== undefined && event.timeMs - (group.events.at(-1)?.timeMs ?? 0) < DEDUPLICATION_MS;
    if (isSameGroup) {
      group.events.push(event);
      continue;
    }
    const next = { label, events: [event] };
    groups.push(next);
    latest.set(label, next);
  }
  return groups.map(({ label, events: groupEvents }) => {
    const others = [...new Set(groupEvents.flatMap(({ about, node }) => (about === node ? [] : [about])))];
    const about = others.length === 0 ? '' : `, about ${formatNodes(others, names)}`;
    const reporters = groupEvents.map(({ node }) => node);
    return { fromMs: groupEvents[0]?.timeMs ?? 0, text: `${formatNodes(reporters, names)}: ${label}${about}` };
  });
}

function labelOf({ type, details }: IncidentEvent): string {
  const detail = detailOf(defined({ ...details, reason: undefined, durationMs: undefined }));
  return `${type.replaceAll('_', ' ')}${detail === '' ? '' : ` (${detail.replaceAll('_', ' ')})`}`;
}
