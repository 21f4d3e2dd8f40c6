/**
 * Renders an incident as lanes on one time axis: each node's leadership periods, with crashes, pauses and partitions
 * below them, key events as dots, and evidence lines as numbers. The rates of services and messages follow, and each
 * outage is a band across all lanes. Time runs to the right, to scale, corrected for clock skew.
 *
 * All text comes from logs and is truncated.
 */
import { formatTimestamp } from '../../kernel/calendar.ts';
import { formatThousands } from '../../kernel/format-time.ts';
import { type Conclusion, headOf } from './conclusion.ts';
import { oneLine } from './describe-event.ts';
import { FAULT_COLORS, type FaultName } from './fault-colors.ts';
import type { DiagramIncident, DiagramLogNode, IncidentFaultKind } from './incident-data.ts';
import { plotLanes } from './incident-plots.ts';
import { exportLanes } from './lanes/export-lanes.ts';
import type { LaneDiagram, Mark, Span } from './lanes/lane-diagram.ts';
import { outageBands } from './outage-bands.ts';
import { LEADER_STYLE } from './role-colors.ts';

const FAULT_NAMES: Readonly<Record<IncidentFaultKind, FaultName>> = {
  crash: 'down',
  stop: 'stopped',
  standstill: 'paused',
  cut: 'partitioned',
  gone: 'unreachable',
};

const EVIDENCE_LENGTH_MAX = 240;
const NAME_LENGTH_MAX = 24;
const NODES_MAX = 40;
const GROUPS_MAX = 4;
const FOCUS_PX = 1040;
const EXPORTED_STRIPS_MAX = { cluster: 2, services: 6 };
const BAR_PX = 16;
const BAR_GAP_PX = 3;
/** Height of the area below the leadership bars, for the log coverage line, faults and evidence numbers. */
const COVERAGE_PX = 44;

interface IncidentLane {
  readonly groups: readonly string[];
  /** The y coordinate of the node's log coverage line. */
  readonly coveragePx: number;
}

/**
 * Exports the view with which the page opens, with only the key events. Unless a change of leader explains the outage,
 * it adds the first errors that begin in that view.
 */
export function renderIncidentTimeline(incident: DiagramIncident, conclusion: Conclusion): string {
  const { focus, outages } = incident;
  const { leader_before: before, leader_after: after = before } = outages[0] ?? {};
  const isCluster = incident.nodes.length > 0;
  const strips = incident.strips
    .filter(({ isAlarming, fromMs }) => isAlarming && fromMs >= focus.fromMs && fromMs <= focus.untilMs)
    .slice(0, before !== after ? 0 : EXPORTED_STRIPS_MAX[isCluster ? 'cluster' : 'services']);
  // The lanes of a cluster's nodes show its changes of state.
  const services = incident.services.map((service) => (isCluster ? { ...service, marks: [] } : service));
  return exportLanes(incidentLanes({ ...withKeyEventsOnly(incident), services, strips }, conclusion));
}

export function withKeyEventsOnly(incident: DiagramIncident): DiagramIncident {
  return { ...incident, events: incident.events.filter(({ isDecisive }) => isDecisive), omittedEvents: 0 };
}

export function incidentLanes(
  fullIncident: DiagramIncident,
  conclusion: Conclusion = { title: 'Incident' },
): LaneDiagram {
  const incident = { ...fullIncident, nodes: fullIncident.nodes.slice(0, NODES_MAX) };
  const { nodes, leadershipPeriods, evidence, fromMs, untilMs, focus, clock } = incident;
  const lanes = nodes.map((_, node): IncidentLane => {
    const groups = [...new Set(leadershipPeriods.filter((period) => period.node === node).map(({ group }) => group))];
    const bars = Math.max(1, Math.min(groups.length, GROUPS_MAX));
    return { groups: groups.slice(0, GROUPS_MAX), coveragePx: 20 + bars * (BAR_PX + BAR_GAP_PX) };
  });
  const scale = FOCUS_PX / Math.max(1, focus.untilMs - focus.fromMs);
  const xOf = (ms: number): number => (Math.min(untilMs, Math.max(fromMs, ms)) - fromMs) * scale;
  const rates = plotLanes(incident, lanes.length, xOf);
  return {
    title: oneLine(conclusion.title),
    head: [...headOf(conclusion), { text: subtitleOf(fullIncident), tone: 'muted' }],
    lanes: [
      ...nodes.map((node, index) => ({
        name: oneLine(node.name, NAME_LENGTH_MAX),
        ...noteOf(node),
        heightPx: (lanes[index]?.coveragePx ?? 0) + COVERAGE_PX - 14,
      })),
      ...rates.lanes,
    ],
    lengthPx: Math.max(1, untilMs - fromMs) * scale,
    focus: { ...between(focus, xOf), isWhole: true },
    ticksOf: ({ fromPx, toPx }, gapPx) =>
      ticksOf(fromMs + fromPx / scale, fromMs + toPx / scale, gapPx / scale, clock).map(({ ms, text }) => ({
        xPx: (ms - fromMs) * scale,
        text,
      })),
    spans: [coverageSpans, leadershipSpans, faultSpans, uncertaintySpans].flatMap((spansOf) =>
      spansOf(incident, lanes, xOf),
    ),
    arrows: [],
    marks: [...eventMarks(incident, lanes, xOf), ...evidenceMarks(incident, lanes, xOf), ...rates.marks],
    moments: [],
    outages: outageBands(incident.outages, xOf),
    plots: rates.plots,
    foot: evidence.map(({ place, text }, index) => `${index + 1} ${oneLine(`${place} ${text}`, EVIDENCE_LENGTH_MAX)}`),
  };
}

function subtitleOf({ fromMs, untilMs, clock, nodes, omittedEvents }: DiagramIncident): string {
  const timeOf = (ms: number): string => `${dayOf(ms, clock)} ${formatTimestamp(ms).slice(11, 19)}`;
  return [
    clock === 'none'
      ? 'The logs have no timestamps, so the axis shows the line numbers in each log.'
      : `The analysis covers ${timeOf(fromMs)} to ${timeOf(untilMs)} UTC.`,
    ...(nodes.length > NODES_MAX ? [`Nodes not shown: ${nodes.length - NODES_MAX}.`] : []),
    ...(omittedEvents > 0 ? [`Events not shown: ${formatThousands(omittedEvents)}.`] : []),
  ].join(' ');
}

/** `2026-11-22`, or `11-22`. */
function dayOf(ms: number, clock: DiagramIncident['clock']): string {
  return formatTimestamp(ms).slice(clock === 'date' ? 0 : 5, 10);
}

function noteOf({ hasNoLog, clock }: DiagramLogNode): { readonly note?: string } {
  if (hasNoLog) return { note: 'no log' };
  if (clock === undefined || clock.offsetMs === 0) return {};
  const direction = clock.offsetMs > 0 ? 'ahead' : 'behind';
  return { note: `clock ${secondsText(Math.abs(clock.offsetMs))} ${direction} ± ${secondsText(clock.uncertaintyMs)}` };
}

function secondsText(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

type XOf = (ms: number) => number;

function coverageSpans({ nodes, fromMs, untilMs }: DiagramIncident, lanes: readonly IncidentLane[], xOf: XOf): Span[] {
  return nodes.flatMap(({ log }, lane) =>
    log === undefined || log.fromMs > untilMs || log.untilMs < fromMs
      ? []
      : [
          {
            lane,
            ...between(log, xOf),
            topPx: coverageYOf(lanes, lane) - 3,
            heightPx: 6,
            style: { tone: 'coverage', legend: 'period that the log covers' } as const,
          },
        ],
  );
}

function between({ fromMs, untilMs }: { readonly fromMs: number; readonly untilMs: number }, xOf: XOf) {
  return { fromPx: xOf(fromMs), toPx: xOf(untilMs) };
}

function coverageYOf(lanes: readonly IncidentLane[], node: number): number {
  return lanes[node]?.coveragePx ?? 0;
}

function leadershipSpans(
  { leadershipPeriods, fromMs, untilMs }: DiagramIncident,
  lanes: readonly IncidentLane[],
  xOf: XOf,
): Span[] {
  return leadershipPeriods.flatMap((period): Span[] => {
    const { node, group, role, hasSteppedDown } = period;
    const row = lanes[node]?.groups.indexOf(group) ?? -1;
    if (row < 0 || period.fromMs > untilMs || period.untilMs < fromMs) return [];
    const label = oneLine(`${role}${period.label === '' ? '' : `, ${period.label}`}`, 60);
    const box = { lane: node, topPx: 6 + row * (BAR_PX + BAR_GAP_PX), heightPx: BAR_PX };
    const bar = {
      ...box,
      ...between(period, xOf),
      style: LEADER_STYLE,
      labels: [label, role, 'leader'],
      hover: () => label,
    };
    if (hasSteppedDown !== true || period.untilMs >= untilMs) return [bar];
    // The caption may use the time until the node leads again.
    const nextMs = leadershipPeriods.find(
      (next) => next.node === node && next.group === group && next.fromMs > period.fromMs,
    )?.fromMs;
    const gap = between({ fromMs: period.untilMs, untilMs: nextMs ?? untilMs }, xOf);
    return [bar, { ...box, ...gap, style: CAPTION, labels: ['stepped down', ''] }];
  });
}

const CAPTION = { tone: 'caption' } as const;

function faultSpans({ faults, fromMs, untilMs }: DiagramIncident, lanes: readonly IncidentLane[], xOf: XOf): Span[] {
  return faults
    .filter((fault) => fault.node < lanes.length && fault.fromMs <= untilMs && fault.untilMs >= fromMs)
    .map((fault) => {
      const legend = FAULT_NAMES[fault.kind];
      return {
        lane: fault.node,
        ...between(fault, xOf),
        topPx: coverageYOf(lanes, fault.node) - 9,
        heightPx: 18,
        style: { tone: 'downtime', color: FAULT_COLORS[legend], legend },
        labels: [legend],
        hover: () => oneLine(fault.text),
      };
    });
}

/** The clock uncertainty of each evidence line, if it is wide enough to be visible. */
function uncertaintySpans({ evidence, nodes }: DiagramIncident, lanes: readonly IncidentLane[], xOf: XOf): Span[] {
  return evidence.flatMap(({ node, atMs }) => {
    const uncertaintyMs = nodes[node]?.clock?.uncertaintyMs ?? 0;
    const span = between({ fromMs: atMs - uncertaintyMs, untilMs: atMs + uncertaintyMs }, xOf);
    const style = { tone: 'uncertainty', legend: 'clock uncertainty' } as const;
    return span.toPx - span.fromPx < UNCERTAINTY_MIN_PX
      ? []
      : [{ lane: node, ...span, topPx: coverageYOf(lanes, node) - 2, heightPx: 4, style }];
  });
}

const UNCERTAINTY_MIN_PX = 6;

function eventMarks(
  { events, fromMs, untilMs, clock }: DiagramIncident,
  lanes: readonly IncidentLane[],
  xOf: XOf,
): Mark[] {
  const dot = { tone: 'dot', legend: 'key event' } as const;
  const small = { tone: 'small', legend: 'other event' } as const;
  return events
    .filter(({ node, atMs }) => node < lanes.length && atMs >= fromMs && atMs <= untilMs)
    .map(({ node, atMs, text, isDecisive }) => ({
      lane: node,
      xPx: xOf(atMs),
      yPx: coverageYOf(lanes, node) + (isDecisive ? 0 : 8),
      style: isDecisive ? dot : small,
      hover: () => `${clock === 'none' ? `line ${atMs}` : formatTimestamp(atMs).slice(11, 23)}: ${oneLine(text)}`,
    }));
}

/** A line outside the period, or in a log without timestamps, has no place on the axis. */
function evidenceMarks(
  { evidence, fromMs, untilMs }: DiagramIncident,
  lanes: readonly IncidentLane[],
  xOf: XOf,
): Mark[] {
  const style = { tone: 'number', legend: 'evidence line' } as const;
  return evidence.flatMap(({ node, atMs, place, text }, index) => {
    if (node >= lanes.length || atMs < fromMs || atMs > untilMs) return [];
    const hover = (): string => `${place}\n${oneLine(text, 400)}`;
    return [{ lane: node, xPx: xOf(atMs), yPx: coverageYOf(lanes, node) + 20, label: `${index + 1}`, style, hover }];
  });
}

const SECOND_MS = 1000;
const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const STEPS_MS = [
  1,
  2,
  5,
  10,
  20,
  50,
  100,
  200,
  500,
  ...[1, 2, 5, 10, 15, 30].map((seconds) => seconds * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => minutes * MINUTE_MS),
  ...[1, 2, 3, 6, 12].map((hours) => hours * HOUR_MS),
];

/** Time-of-day ticks at round intervals. */
function ticksOf(
  fromMs: number,
  untilMs: number,
  minStepMs: number,
  clock: DiagramIncident['clock'],
): { readonly ms: number; readonly text: string }[] {
  const stepMs = STEPS_MS.find((step) => step >= minStepMs) ?? Math.ceil(minStepMs / DAY_MS) * DAY_MS;
  const first = Math.ceil(fromMs / stepMs);
  return Array.from({ length: Math.max(0, Math.floor(untilMs / stepMs) - first + 1) }, (_, index) => {
    const ms = (first + index) * stepMs;
    if (clock === 'none') return { ms, text: `line ${ms}` };
    const time = formatTimestamp(ms).slice(11, stepMs < SECOND_MS ? 23 : stepMs < MINUTE_MS ? 19 : 16);
    return { ms, text: stepMs >= DAY_MS ? dayOf(ms, clock) : time };
  });
}
