/**
 * Builds the incident diagram for `src/render/diagrams`: leadership periods and faults as bars, outages as bands, key
 * events as dots, and the evidence of the top finding as numbered markers.
 */

import type { Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import { type LoggedOutage, startOf } from '../../src/engines/logs/cluster/outages/outage.ts';
import { outageRecord } from '../../src/engines/logs/cluster/outages/outage-record.ts';
import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import type { ErrorGroup } from '../../src/engines/logs/measure/errors.ts';
import { courseOf } from '../../src/engines/logs/measure/sorted-lines.ts';
import type { CitedLine } from '../../src/engines/logs/model/event.ts';
import { UNMETERED } from '../../src/engines/logs/model/meter.ts';
import type { Period } from '../../src/engines/logs/model/period.ts';
import { TIMELINE_DURATION_MIN_MS } from '../../src/engines/logs/model/thresholds.ts';
import { indexSpans } from '../../src/engines/logs/model/time-index.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/table/timeline/incident.ts';
import { UNDATED_MS } from '../../src/engines/logs/table/timeline/log-times.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { conclusionOf } from '../../src/render/diagrams/conclusion.ts';
import type { DiagramIncident, DiagramLogNode, MessageStrip } from '../../src/render/diagrams/incident-data.ts';
import { renderIncidentPage } from '../../src/render/diagrams/incident-page.ts';
import { renderIncidentTimeline } from '../../src/render/diagrams/incident-timeline.ts';
import type { DiagramOutage } from '../../src/render/diagrams/outage-bands.ts';
import { PAGE_EVENTS_MAX } from '../../src/render/diagrams/page/page-limits.ts';
import { isEstablished, withEstablishedTrigger } from './cluster-answer.ts';
import { analyzedPeriod, focusOf } from './diagram-period.ts';
import { detailOf, keyEvents } from './event-rows.ts';
import type { Quotes } from './excerpts.ts';
import { reportParts } from './report-parts.ts';
import type { AnsweredLogReport, LogReport, LogRequest } from './schema.ts';
import { serviceLanesOf } from './service-lanes.ts';
import { titleOfSignals, waterfallOf, withSignalLanes } from './signal-diagram.ts';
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
  report: Omit<AnsweredLogReport, 'evidence' | 'references'>,
  first: Diagnosis | undefined,
  interpretation: Interpretation,
  quotes: Quotes,
): Pick<LogReport, 'timeline_svg' | 'page_html'> {
  if (!include.includes('timeline_svg') && !include.includes('page_html')) return {};
  const { signals, situation, measurements } = interpretation;
  const { writers } = interpretation.incident;
  const [sources, noun] =
    situation.events.length > 0
      ? [writers.length, 'node']
      : [new Set(measurements.table.serviceOfNode).size, 'service'];
  const inTimeOrder = timeOrderOf(first?.evidence ?? [], situation);
  const incident = incidentDiagram(
    first && { ...first, evidence: inTimeOrder(first.evidence) },
    interpretation,
    quotes,
  );
  const findings = report.findings.map((finding, index) =>
    index === 0 ? { ...finding, evidence: inTimeOrder(finding.evidence) } : finding,
  );
  const page = {
    title:
      writers.length === 0 && signals !== undefined
        ? titleOfSignals(signals.signals)
        : `Logs of ${plural(sources, noun)}`,
    summary: summaryOf(report),
    isFailure: incident.outages.length > 0 || signals?.origin !== undefined || first?.mode !== 'healthy',
    incident,
    parts: reportParts({ ...report, findings }),
    trace: signals && waterfallOf(signals),
  };
  return defined({
    timeline_svg: include.includes('timeline_svg') ? renderIncidentTimeline(incident, conclusionOf(report)) : undefined,
    page_html: include.includes('page_html') ? renderIncidentPage(page) : undefined,
  });
}

/** Sorts a list that has one item for each of `lines`. The marks and the page's list of evidence share their numbers. */
function timeOrderOf(lines: readonly CitedLine[], incident: Incident): <T>(items: readonly T[]) => T[] {
  const order = lines
    .map((line, index) => ({ index, position: positionOf(line.timeMs, line, incident) }))
    .sort((a, b) => a.position - b.position);
  return (items) => order.flatMap(({ index }) => items.slice(index, index + 1));
}

function incidentDiagram(
  finding: Diagnosis | undefined,
  interpretation: Interpretation,
  quotes: Quotes,
): DiagramIncident {
  const { situation, incident, digest, signals } = interpretation;
  // A possible finding about some of the sources must not displace the rows of all.
  const hasFailover = interpretation.outages.some(({ requests }) => requests === undefined);
  const isOpen =
    !hasFailover &&
    (finding?.certainty ?? 'possible') === 'possible' &&
    finding?.mode !== 'healthy' &&
    situation.writers.length < incident.writers.length;
  const first = isOpen ? undefined : finding;
  const isDated = incident.fromMs !== undefined || signals !== undefined;
  const period = analyzedPeriod(first, interpretation);
  const outages = interpretation.outages
    .map((outage) =>
      finding !== undefined && isEstablished(finding, situation) ? outage : withEstablishedTrigger(outage, situation),
    )
    .map((outage) => diagramOutage(outage, { ...situation, fromMs: incident.fromMs, writers: incident.writers }))
    .filter(({ fromMs, untilMs }) => fromMs <= period.untilMs && untilMs >= period.fromMs)
    .map((outage) => ({ ...outage, untilMs: Math.min(outage.untilMs, period.untilMs) }));
  const focus = isDated && first !== undefined ? focusOf(first, outages, period) : period;
  const logged = isDated ? serviceLanesOf(interpretation, period) : [];
  const services = signals === undefined ? logged : withSignalLanes(logged, signals, period);
  const errors = digest.rows.flatMap((row) =>
    row.kind === 'error' && row.head.fromMs !== UNDATED_MS ? [row.head] : [],
  );
  const nodes = nodeLanes(first?.evidence ?? [], situation, quotes);
  // Only the members of a cluster have leaders and faults.
  const isCluster =
    first !== undefined ||
    (!isOpen && nodes.leadershipPeriods.length + nodes.faults.length > 0) ||
    services.length + errors.length === 0;
  const hasYear = signals !== undefined || incident.writers.some(({ writer }) => writer.clock.hasYear);
  return {
    ...period,
    clock: isDated ? (hasYear ? 'date' : 'date_without_year') : 'none',
    focus,
    outages,
    services,
    strips: errors.map((group) => stripOf(group, period, focus, quotes)),
    ...nodes,
    ...(!isCluster && { nodes: [], leadershipPeriods: [], faults: [], events: [], omittedEvents: 0 }),
  };
}

/** The position of a line on the axis, given its time. */
function positionOf(ms: number, line: CitedLine | undefined, { fromMs }: Incident): number {
  return fromMs === undefined ? (line?.line ?? Number.POSITIVE_INFINITY) : ms;
}

function diagramOutage(outage: LoggedOutage, situation: Situation): DiagramOutage {
  const { scope, requests, isReplicaStall, line, end, untilMs } = outage;
  const isRefusal = requests !== undefined || scope === 'node';
  const fromMs = positionOf(startOf(outage), line, situation);
  return {
    ...outageRecord(outage, situation),
    kind: isRefusal ? 'requests' : isReplicaStall ? 'synchronous_writes' : 'writes',
    fromMs,
    untilMs: Math.max(fromMs, positionOf(untilMs, end, situation)),
  };
}

/** The focus has this many bins, unless the whole period would then have more than `STRIP_BINS_MAX`. */
const FOCUS_BINS = 100;
const STRIP_BINS_MAX = 2000;
const STRIP_TEXT_MAX = 160;

function stripOf(group: ErrorGroup, period: Period, focus: Period, quotes: Quotes): MessageStrip {
  const { fromMs, untilMs, service, level, count, total, line } = group;
  const spanMs = period.untilMs - period.fromMs;
  // Bins of less than a second would exaggerate the peak rate.
  const bins = Math.ceil(
    Math.min(STRIP_BINS_MAX, spanMs / 1000, (FOCUS_BINS * spanMs) / (focus.untilMs - focus.fromMs)),
  );
  const label = level === 'warn' ? 'warning' : level === 'failure' ? 'message' : level;
  const quoted = { place: quotes.placeOf(line), text: quotes.withCauseOf(line, STRIP_TEXT_MAX) };
  return {
    fromMs,
    untilMs,
    service,
    label: total > count ? `estimated ${label}` : label,
    isAlarming: level !== 'failure',
    count: total,
    counts: courseOf(group, period, bins).map((each) => Math.round((each * total) / count)),
    ...quoted,
  };
}

type NodeLanes = Pick<
  DiagramIncident,
  'nodes' | 'leadershipPeriods' | 'faults' | 'events' | 'omittedEvents' | 'evidence'
>;

function nodeLanes(cited: readonly CitedLine[], incident: Situation, { cite }: Quotes): NodeLanes {
  const { names } = incident.names;
  const evidence = cited.map((event) => {
    const { source, line, excerpt } = cite(event);
    const atMs = positionOf(event.timeMs, event, incident);
    return { node: event.node, atMs, place: `${source}:${line}`, text: excerpt };
  });
  const crashes = indexSpans(
    incident.faults.filter(({ kind }) => kind === 'crash'),
    ({ node }) => node,
    UNMETERED,
  );
  const systems = new Set(incident.leaderships.map(({ event }) => event.system));
  const leaderships = incident.leaderships.map(({ leader: node, fromMs, untilMs, term, group, event, end }) => {
    // End a crashed leader's bar at the crash, not at the election of its successor.
    const crash = crashes.find(node, { fromMs: untilMs, untilMs }, (each) => each.fromMs > fromMs);
    return {
      node,
      fromMs: positionOf(fromMs, event, incident),
      untilMs: positionOf(crash?.fromMs ?? untilMs, end, incident),
      group,
      role: systems.size > 1 ? `${event.system} leader` : 'leader',
      hasSteppedDown: crash === undefined && end?.type === 'leader_stepped_down' && end.node === node,
      label: term === undefined ? group : `term ${term}`,
    };
  });
  // The logs may show a partition only at one moment. A bar would make it look that short.
  const faults = incident.faults.filter(
    ({ kind, fromMs, untilMs }) =>
      kind !== 'partition' || fromMs === UNDATED_MS || untilMs - fromMs >= TIMELINE_DURATION_MIN_MS,
  );
  const faultBars = faults.map((fault) => {
    const { node, kind, fromMs, untilMs, evidence: lines } = fault;
    return {
      node,
      kind: DIAGRAM_FAULT_KINDS[kind],
      fromMs: positionOf(fromMs, lines[0], incident),
      untilMs: positionOf(untilMs, Number.isFinite(untilMs) ? lines[0] : undefined, incident),
      text: describeFault(fault, incident),
    };
  });
  const visibleNodes = new Set([...incident.writers.keys(), ...[...leaderships, ...faultBars].map(({ node }) => node)]);
  const lanes = new Map([...visibleNodes].sort((a, b) => a - b).map((node, index) => [node, index]));
  const assignLanes = <T extends { readonly node: number }>(all: readonly T[]): T[] =>
    all.flatMap((each) => {
      const node = lanes.get(each.node);
      return node === undefined ? [] : [{ ...each, node }];
    });
  return {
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
    atMs: positionOf(Math.round(event.timeMs), event, incident),
    text: describeEvent(event, names),
    isDecisive: index < key.length,
  }));
  events.sort((a, b) => a.atMs - b.atMs);
  return { events: assignLanes(events), omittedEvents: others.length - visible.length };
}

function diagramNode(name: string, log: Incident['writers'][number] | undefined): DiagramLogNode {
  if (log === undefined) return { name, hasNoLog: true };
  if (log.firstMs === undefined || log.lastMs === undefined) return { name };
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
