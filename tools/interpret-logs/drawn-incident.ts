/**
 * An incident and what was found in it, as `src/render/diagrams` draws it: reigns and disturbances as bars, decisive events
 * as dots, and the lines that show the first finding by number. Where the cause is a moment of hours, only the time
 * around it is drawn.
 */

import { indexSpans } from '../../src/engines/logs/analysis/time-index.ts';
import type { Situation } from '../../src/engines/logs/detectors/finding.ts';
import { asSentence } from '../../src/engines/logs/detectors/wording.ts';
import type { Diagnosis } from '../../src/engines/logs/diagnose.ts';
import { UNMETERED } from '../../src/engines/logs/meter.ts';
import { DRAWN_AROUND_MS, DRAWN_SHARE_MIN } from '../../src/engines/logs/thresholds.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/timeline/incident.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { DrawnIncident, DrawnLogNode } from '../../src/render/diagrams/drawn-incident.ts';
import { renderIncidentPage } from '../../src/render/diagrams/incident-page.ts';
import { renderIncidentTimeline } from '../../src/render/diagrams/incident-timeline.ts';
import { PAGE_EVENTS_MAX } from '../../src/render/diagrams/page/scene.ts';
import { decisiveEvents, detailOf } from './event-rows.ts';
import type { Citation } from './excerpts.ts';
import type { LogPlace } from './log-sources.ts';
import type { LogReport, LogRequest } from './schema.ts';
import { disturbanceText } from './story.ts';

export function drawings(
  include: LogRequest['include'],
  report: Pick<LogReport, 'findings' | 'timeline'>,
  first: Diagnosis,
  incident: Situation,
  cite: (place: LogPlace) => Citation,
): Pick<LogReport, 'timeline_svg' | 'page_html'> {
  if (!include.includes('timeline_svg') && !include.includes('page_html')) return {};
  const drawn = drawnIncident(first, incident, cite);
  const { findings, timeline: story } = report;
  const [cause, ...others] = findings;
  const title = `Incident of ${incident.writers.length === 1 ? 'one node' : `${incident.writers.length} nodes`}`;
  const page = {
    title,
    incident: drawn,
    story,
    recovery: cause?.recovery ?? [],
    resolution: cause?.resolution ?? [],
    others: others.map(({ root_cause: text, mode }) => `${text} (${mode})`),
  };
  return defined({
    timeline_svg: include.includes('timeline_svg') ? renderIncidentTimeline(drawn, title).svg : undefined,
    page_html: include.includes('page_html') ? renderIncidentPage(page) : undefined,
  });
}

function drawnIncident(first: Diagnosis, incident: Situation, cite: (place: LogPlace) => Citation): DrawnIncident {
  const { names } = incident.names;
  const evidence = first.evidence.map((event) => {
    const { source, line, excerpt } = cite(event);
    return { node: event.node, atMs: event.timeMs, place: `${source}:${line}`, text: excerpt };
  });
  const crashes = indexSpans(
    incident.disturbances.filter(({ kind }) => kind === 'crash'),
    ({ node }) => node,
    UNMETERED,
  );
  const reigns = incident.reigns.map(({ leader: node, fromMs, untilMs, term, group }) => ({
    node,
    fromMs,
    // A leader that died is not drawn as leading until its successor is elected.
    untilMs: crashes.find(node, { fromMs: untilMs, untilMs }, (crash) => crash.fromMs > fromMs)?.fromMs ?? untilMs,
    group,
    label: term === undefined ? group : `term ${term}`,
  }));
  const troubles = incident.disturbances.map((disturbance) => {
    const { node, kind, fromMs, untilMs } = disturbance;
    return { node, kind, fromMs, untilMs, text: disturbanceText(disturbance, incident) };
  });
  const drawnNodes = new Set([...incident.writers.keys(), ...[...reigns, ...troubles].map(({ node }) => node)]);
  const numbers = new Map([...drawnNodes].sort((a, b) => a - b).map((node, place) => [node, place]));
  const placed = <T extends { readonly node: number }>(all: readonly T[]): T[] =>
    all.flatMap((each) => {
      const node = numbers.get(each.node);
      return node === undefined ? [] : [{ ...each, node }];
    });
  return {
    sentence: `${asSentence(first.cause, incident.names)}.`,
    isFailure: first.mode !== 'healthy' && first.mode !== 'insufficient_evidence',
    ...periodDrawn(first, incident),
    nodes: [...numbers.keys()].map((node) => drawnNode(names[node] ?? '', incident.writers[node])),
    reigns: placed(reigns),
    troubles: placed(troubles),
    ...drawnEvents(incident, placed),
    evidence: placed(evidence),
  };
}

/** All that was recognized, as far as a page draws it: what tells the story comes first. */
function drawnEvents(
  incident: Situation,
  placed: <T extends { readonly node: number }>(all: readonly T[]) => T[],
): Pick<DrawnIncident, 'events' | 'eventsLeftOut'> {
  const { names } = incident.names;
  const decisive = decisiveEvents(incident);
  const told = new Set<unknown>(decisive);
  const others = incident.events.filter((event) => !told.has(event));
  const shown = others.slice(0, Math.max(0, PAGE_EVENTS_MAX - decisive.length));
  const events = [...decisive, ...shown].map((event, place) => ({
    node: event.node,
    atMs: Math.round(event.timeMs),
    text: eventText(event, names),
    isDecisive: place < decisive.length,
  }));
  events.sort((a, b) => a.atMs - b.atMs);
  return { events: placed(events), eventsLeftOut: others.length - shown.length };
}

function drawnNode(name: string, log: Incident['writers'][number] | undefined): DrawnLogNode {
  if (log?.firstMs === undefined || log.lastMs === undefined) return { name };
  const { offsetMs, uncertaintyMs, pairs } = log.offset;
  const clock = pairs > 0 ? { offsetMs, uncertaintyMs } : undefined;
  return { name, log: { fromMs: log.firstMs, untilMs: log.lastMs }, ...defined({ clock }) };
}

function eventText({ type, node, about, details }: IncidentEvent, names: readonly string[]): string {
  const other = about === node ? '' : ` ${names[about] ?? ''}`;
  const term = details.term === undefined ? '' : `, term ${details.term}`;
  const detail = detailOf(details);
  return `${type.replaceAll('_', ' ')}${other}${term}${detail === '' ? '' : `: ${detail}`}`;
}

function periodDrawn(
  { fromMs, untilMs, evidence, mode }: Diagnosis,
  { fromMs: wholeFromMs = 0, untilMs: wholeUntilMs = 1 }: Incident,
): Pick<DrawnIncident, 'fromMs' | 'untilMs' | 'wholeFromMs' | 'wholeUntilMs'> {
  const whole = { wholeFromMs, wholeUntilMs };
  const times = [fromMs, untilMs, ...evidence.map(({ timeMs }) => timeMs)].filter(Number.isFinite);
  const from = Math.min(...times);
  const until = Math.max(...times);
  const around = Math.max(DRAWN_AROUND_MS, (until - from) / 2);
  const isLarge = mode === 'healthy' || until - from + 2 * around >= DRAWN_SHARE_MIN * (wholeUntilMs - wholeFromMs);
  if (isLarge) return { fromMs: wholeFromMs, untilMs: wholeUntilMs, ...whole };
  return { fromMs: Math.max(wholeFromMs, from - around), untilMs: Math.min(wholeUntilMs, until + around), ...whole };
}
