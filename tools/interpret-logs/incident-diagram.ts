/**
 * Builds the incident diagram for `src/render/diagrams`: leadership periods and faults as bars, key events as dots, and
 * the evidence of the top finding as numbered markers. The diagram zooms in on a short incident in a long log.
 */

import { indexSpans } from '../../src/engines/logs/analysis/time-index.ts';
import type { Situation } from '../../src/engines/logs/detectors/finding.ts';
import { asSentence } from '../../src/engines/logs/detectors/wording.ts';
import type { Interpretation } from '../../src/engines/logs/diagnose.ts';
import type { RankedBurst } from '../../src/engines/logs/digest/rank-bursts.ts';
import { isMessageRow } from '../../src/engines/logs/digest/rows.ts';
import { UNMETERED } from '../../src/engines/logs/meter.ts';
import { outageRecord } from '../../src/engines/logs/outages/outage-record.ts';
import { limitToPeriod } from '../../src/engines/logs/period.ts';
import type { Diagnosis } from '../../src/engines/logs/rank-findings.ts';
import { ZOOM_MARGIN_MS, ZOOM_SHARE_MIN } from '../../src/engines/logs/thresholds.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/timeline/incident.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { DiagramIncident, DiagramLogNode, MessageStrip } from '../../src/render/diagrams/incident-data.ts';
import { renderIncidentPage } from '../../src/render/diagrams/incident-page.ts';
import { renderIncidentTimeline } from '../../src/render/diagrams/incident-timeline.ts';
import { PAGE_EVENTS_MAX } from '../../src/render/diagrams/page/scene.ts';
import { detailOf, keyEvents } from './event-rows.ts';
import type { Cite, Quotes } from './excerpts.ts';
import type { LogReport, LogRequest } from './schema.ts';
import { serviceLanesOf } from './service-lanes.ts';
import { describeFault } from './timeline.ts';

const DIAGRAM_FAULT_KINDS = {
  crash: 'crash',
  stop: 'stop',
  pause: 'standstill',
  partition: 'cut',
  unreachable: 'gone',
} as const;

export function renderDiagrams(
  include: LogRequest['include'],
  report: Pick<LogReport, 'findings' | 'timeline'>,
  first: Diagnosis,
  interpretation: Interpretation,
  quotes: Quotes,
  sentence: string | undefined,
): Pick<LogReport, 'timeline_svg' | 'page_html'> {
  if (!include.includes('timeline_svg') && !include.includes('page_html')) return {};
  const { situation: incident, outages, digest } = interpretation;
  const diagram = { ...incidentDiagram(first, incident, quotes.cite), ...defined({ sentence }) };
  const services = serviceLanesOf(interpretation, quotes);
  // Beside the lanes of services, a steady or harmless message would only distract.
  const rows = digest
    .filter(isMessageRow)
    .filter(({ head }) => services.length === 0 || (head.isAlarming && head.trend !== 'steady'));
  const { findings, timeline: story } = report;
  const [cause, ...others] = findings;
  const title = `Incident on ${incident.writers.length === 1 ? 'one node' : `${incident.writers.length} nodes`}`;
  const page = {
    title,
    incident: diagram,
    outages: outages.map((outage) => outageRecord(outage, incident)),
    services,
    strips: rows.slice(0, STRIPS_MAX).map(({ head }) => stripOf(head, diagram, quotes)),
    story,
    recovery: cause?.recovery ?? [],
    resolution: cause?.resolution ?? [],
    others: others.map(({ root_cause: text, mode }) => `${text} (${mode})`),
  };
  return defined({
    timeline_svg: include.includes('timeline_svg') ? renderIncidentTimeline(diagram, title).svg : undefined,
    page_html: include.includes('page_html') ? renderIncidentPage(page) : undefined,
  });
}

const STRIPS_MAX = 12;
const STRIP_BINS = 120;

function stripOf(burst: RankedBurst, { wholeFromMs, wholeUntilMs }: DiagramIncident, quotes: Quotes): MessageStrip {
  const { fromMs, untilMs, trend, count, maintenance } = burst;
  const counts = burst.histogram({ fromMs: wholeFromMs, untilMs: wholeUntilMs }, STRIP_BINS);
  const label = maintenance === undefined ? trend : 'maintenance';
  return { fromMs, untilMs, label, count, counts, place: quotes.placeOf(burst), text: quotes.messageOf(burst) };
}

function incidentDiagram(first: Diagnosis, incident: Situation, cite: Cite): DiagramIncident {
  const { names } = incident.names;
  const evidence = first.evidence.map((event) => {
    const { source, line, excerpt } = cite(event);
    return { node: event.node, atMs: event.timeMs, place: `${source}:${line}`, text: excerpt };
  });
  const crashes = indexSpans(
    incident.faults.filter(({ kind }) => kind === 'crash'),
    ({ node }) => node,
    UNMETERED,
  );
  const leaderships = incident.leaderships.map(({ leader: node, fromMs, untilMs, term, group }) => ({
    node,
    fromMs,
    // End a crashed leader's bar at the crash, not at the election of its successor.
    untilMs: crashes.find(node, { fromMs: untilMs, untilMs }, (crash) => crash.fromMs > fromMs)?.fromMs ?? untilMs,
    group,
    label: term === undefined ? group : `term ${term}`,
  }));
  const faultBars = incident.faults.map((fault) => {
    const { node, kind, fromMs, untilMs } = fault;
    return { node, kind: DIAGRAM_FAULT_KINDS[kind], fromMs, untilMs, text: describeFault(fault, incident) };
  });
  const visibleNodes = new Set([...incident.writers.keys(), ...[...leaderships, ...faultBars].map(({ node }) => node)]);
  const lanes = new Map([...visibleNodes].sort((a, b) => a - b).map((node, index) => [node, index]));
  const assignLanes = <T extends { readonly node: number }>(all: readonly T[]): T[] =>
    all.flatMap((each) => {
      const node = lanes.get(each.node);
      return node === undefined ? [] : [{ ...each, node }];
    });
  return {
    sentence: `${asSentence(first.cause, incident.names)}.`,
    isFailure: first.mode !== 'healthy' && first.mode !== 'insufficient_evidence',
    ...visiblePeriod(first, incident),
    nodes: [...lanes.keys()].map((node) => diagramNode(names[node] ?? '', incident.writers[node])),
    leadershipPeriods: assignLanes(leaderships),
    faults: assignLanes(faultBars),
    ...diagramEvents(incident, assignLanes),
    evidence: assignLanes(evidence),
  };
}

/** Returns as many recognized events as the page can show, with key events taking priority. */
function diagramEvents(
  incident: Situation,
  assignLanes: <T extends { readonly node: number }>(all: readonly T[]) => T[],
): Pick<DiagramIncident, 'events' | 'omittedEvents'> {
  const { names } = incident.names;
  const key = keyEvents(incident);
  const keySet = new Set<unknown>(key);
  const others = incident.events.filter((event) => !keySet.has(event));
  const visible = others.slice(0, Math.max(0, PAGE_EVENTS_MAX - key.length));
  const events = [...key, ...visible].map((event, index) => ({
    node: event.node,
    atMs: Math.round(event.timeMs),
    text: describeEvent(event, names),
    isDecisive: index < key.length,
  }));
  events.sort((a, b) => a.atMs - b.atMs);
  return { events: assignLanes(events), omittedEvents: others.length - visible.length };
}

function diagramNode(name: string, log: Incident['writers'][number] | undefined): DiagramLogNode {
  if (log?.firstMs === undefined || log.lastMs === undefined) return { name };
  const { offsetMs, uncertaintyMs, pairs } = log.offset;
  const clock = pairs > 0 ? { offsetMs, uncertaintyMs } : undefined;
  return { name, log: { fromMs: log.firstMs, untilMs: log.lastMs }, ...defined({ clock }) };
}

function describeEvent({ type, node, about, details }: IncidentEvent, names: readonly string[]): string {
  const other = about === node ? '' : ` ${names[about] ?? ''}`;
  const term = details.term === undefined ? '' : `, term ${details.term}`;
  const detail = detailOf(details);
  return `${type.replaceAll('_', ' ')}${other}${term}${detail === '' ? '' : `: ${detail}`}`;
}

/** The events outside the selected period were not analyzed, so a picture of that time would show a quiet cluster. */
function visiblePeriod(
  { fromMs, untilMs, evidence, mode }: Diagnosis,
  { fromMs: firstMs = 0, untilMs: lastMs = 1, period }: Incident,
): Pick<DiagramIncident, 'fromMs' | 'untilMs' | 'wholeFromMs' | 'wholeUntilMs'> {
  const { fromMs: wholeFromMs, untilMs: wholeUntilMs } = limitToPeriod(period, { fromMs: firstMs, untilMs: lastMs });
  const whole = { wholeFromMs, wholeUntilMs };
  const times = [fromMs, untilMs, ...evidence.map(({ timeMs }) => timeMs)].filter(Number.isFinite);
  const from = Math.min(...times);
  const until = Math.max(...times);
  const marginMs = Math.max(ZOOM_MARGIN_MS, (until - from) / 2);
  const isLarge = mode === 'healthy' || until - from + 2 * marginMs >= ZOOM_SHARE_MIN * (wholeUntilMs - wholeFromMs);
  if (isLarge) return { fromMs: wholeFromMs, untilMs: wholeUntilMs, ...whole };
  return {
    fromMs: Math.max(wholeFromMs, from - marginMs),
    untilMs: Math.min(wholeUntilMs, until + marginMs),
    ...whole,
  };
}
