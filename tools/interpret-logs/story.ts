/**
 * An incident in a few lines: who led when, which node was in trouble for how long, and what else was decisive. Each
 * thing appears once, however many nodes logged it. The picture of an incident shows the same.
 */

import type { Disturbance } from '../../src/engines/logs/analysis/disturbances.ts';
import type { Reign } from '../../src/engines/logs/analysis/leadership.ts';
import type { Finding, Situation } from '../../src/engines/logs/detectors/finding.ts';
import { isKnownByForm } from '../../src/engines/logs/detectors/node-failure.ts';
import { lengthOf, nameList } from '../../src/engines/logs/detectors/wording.ts';
import type { EventType } from '../../src/engines/logs/event.ts';
import { TOLD_AFTER_MIN_MS, TOLD_TOGETHER_MS } from '../../src/engines/logs/thresholds.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/timeline/incident.ts';
import { momentText, timeOfDayText } from '../../src/kernel/calendar.ts';
import { defined } from '../../src/kernel/defined.ts';
import { decisiveEvents, detailOf } from './event-rows.ts';
import type { LogReport } from './schema.ts';

interface Chapter {
  readonly fromMs: number;
  readonly text: string;
  readonly isElection?: boolean;
}

/** Covered by reigns and disturbances. */
const TOLD: ReadonlySet<EventType> = new Set<EventType>([
  'leader_elected',
  'leader_stepped_down',
  'process_started',
  'shutdown_requested',
  'process_crashed',
]);

/** As many chapters as are shown, from shortly before the finding began, and a count of the others. */
export function storyAround(
  first: Pick<Finding, 'fromMs'>,
  incident: Situation,
  most: number,
): Pick<LogReport, 'timeline' | 'timeline_omits'> {
  const story = tellStory(incident);
  const shown = around(story, first, most);
  const left = story.filter((chapter) => !shown.includes(chapter));
  const elections = left.filter(({ isElection }) => isElection).length;
  return {
    timeline: shown.map(({ fromMs, text }) =>
      incident.fromMs === undefined ? text : `${dayOrTime(fromMs, incident)} ${text}`,
    ),
    ...(left.length > 0 && { timeline_omits: { elections, other_events: left.length - elections } }),
  };
}

/** `10:20:57.255`, and `11-22T10:20:57.255` where the logs are of several days. */
function dayOrTime(ms: number, { fromMs = ms, untilMs = ms }: Situation): string {
  const isOneDay = momentText(fromMs).slice(0, 10) === momentText(untilMs).slice(0, 10);
  return isOneDay ? timeOfDayText(ms) : momentText(ms).slice(5, -1);
}

export function around<T extends { readonly fromMs: number }>(
  all: readonly T[],
  { fromMs }: Pick<Finding, 'fromMs'>,
  most: number,
): readonly T[] {
  if (all.length <= most) return all;
  const begin = all.findIndex((each) => each.fromMs >= fromMs);
  const from = Math.max(0, Math.min(begin - Math.floor(most / 4), all.length - most));
  return all.slice(from, from + most);
}

/** In the order of time. */
function tellStory(incident: Situation): readonly Chapter[] {
  const disturbances = incident.disturbances.filter(
    ({ kind, fromMs, untilMs }) => kind !== 'gone' || untilMs - fromMs >= TOLD_AFTER_MIN_MS,
  );
  const chapters = [
    ...startOf(incident),
    ...incident.reigns.map((reign) => ({ fromMs: reign.fromMs, text: reignText(reign, incident), isElection: true })),
    ...disturbances.map((each) => ({ fromMs: each.fromMs, text: disturbanceText(each, incident) })),
    ...otherEvents(incident),
  ];
  return chapters.sort((a, b) => a.fromMs - b.fromMs);
}

function startOf({ writers, events, names }: Incident): readonly Chapter[] {
  const started = writers.flatMap(({ hasStart }, node) => (hasStart ? [node] : []));
  const first = events.find(({ type }) => type === 'process_started');
  return started.length === 0 || first === undefined
    ? []
    : [{ fromMs: first.timeMs, text: `${nameList(started, names)} started` }];
}

function reignText({ leader, term, group, untilMs, end }: Reign, { names }: Incident): string {
  const details = [
    ...(term === undefined ? [] : [`term ${term}`]),
    ...(group === '' ? [] : [group]),
    ...(end?.type === 'leader_stepped_down' ? [`until it stepped down at ${timeOfDayText(untilMs)}`] : []),
  ];
  return [`${names.names[leader] ?? 'a node'} led`, ...details].join(', ');
}

/** A crash is dated by the node's last line or, if the node was quiet, by its peers. */
export function disturbanceText(disturbance: Disturbance, { names, writers }: Incident): string {
  const { kind, node, fromMs, untilMs, apart } = disturbance;
  const name = names.names[node] ?? 'a node';
  const hasLog = node < writers.length;
  const length = untilMs - fromMs;
  const back = Number.isFinite(length) ? `back after ${lengthOf(length)}` : 'not back by the end of the logs';
  const long =
    length < TOLD_AFTER_MIN_MS ? '' : Number.isFinite(length) ? ` for ${lengthOf(length)}` : ' to the end of the logs';
  switch (kind) {
    case 'crash':
      if (hasLog && isKnownByForm(disturbance))
        return `${name} fell silent, and seems to have started again after ${lengthOf(length)}`;
      if (disturbance.lastLineMs !== undefined) return `${name} died: its peers lost it; ${back}`;
      return hasLog ? `${name} logged its last line before it died; ${back}` : `${name} was down${long}`;
    case 'stop':
      return hasLog ? `${name} was stopped; ${back}` : `${name} was stopped`;
    case 'standstill':
      return `${name} paused${long}`;
    case 'cut':
      return `${name} was cut off from ${nameList(apart, names)}${long}`;
    case 'gone':
      return `${name}, whose log is missing, was unreachable${long}`;
  }
}

function otherEvents({ events, writers, names }: Incident): readonly Chapter[] {
  const groups: { readonly words: string; readonly events: IncidentEvent[] }[] = [];
  const latest = new Map<string, (typeof groups)[number]>();
  for (const event of decisiveEvents({ events: events.filter(({ type }) => !TOLD.has(type)), writers })) {
    const words = wordsOf(event);
    const group = latest.get(words);
    const isTogether = group !== undefined && event.timeMs - (group.events.at(-1)?.timeMs ?? 0) < TOLD_TOGETHER_MS;
    if (isTogether) {
      group.events.push(event);
      continue;
    }
    const next = { words, events: [event] };
    groups.push(next);
    latest.set(words, next);
  }
  return groups.map(({ words, events: told }) => {
    const others = [...new Set(told.flatMap(({ about, node }) => (about === node ? [] : [about])))];
    const about = others.length === 0 ? '' : `, about ${nameList(others, names)}`;
    const tellers = told.map(({ node }) => node);
    return { fromMs: told[0]?.timeMs ?? 0, text: `${nameList(tellers, names)}: ${words}${about}` };
  });
}

function wordsOf({ type, details }: IncidentEvent): string {
  const detail = detailOf(defined({ ...details, reason: undefined, durationMs: undefined }));
  return `${type.replaceAll('_', ' ')}${detail === '' ? '' : ` (${detail.replaceAll('_', ' ')})`}`;
}
