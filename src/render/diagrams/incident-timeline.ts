/**
 * Renders an incident as lanes: each node's leadership periods, with crashes, pauses and partitions below them, key
 * events as dots, and evidence lines as numbers. Time runs to the right, to scale, corrected for clock skew.
 *
 * All text comes from logs and is truncated.
 */
import { formatTimestamp } from '../../kernel/calendar.ts';
import { formatThousands } from '../../kernel/format-time.ts';
import { oneLine } from './describe-event.ts';
import { FAULT_COLORS, type FaultName } from './fault-colors.ts';
import type { DiagramIncident, DiagramLogNode, IncidentFaultKind } from './incident-data.ts';
import type { LaneDiagram, Mark, Span } from './lanes/lane-diagram.ts';
import { type RenderedLanes, renderLanes } from './lanes/render-lanes.ts';
import { LEADER_STYLE } from './role-colors.ts';

const FAULT_NAMES: Readonly<Record<IncidentFaultKind, FaultName>> = {
  crash: 'down',
  stop: 'stopped',
  standstill: 'paused',
  cut: 'partitioned',
  gone: 'unreachable',
};

const EVIDENCE_LENGTH_MAX = 150;
const NAME_LENGTH_MAX = 24;
const NODES_MAX = 40;
const GROUPS_MAX = 4;
const LENGTH_PX = 1040;
const BAR_PX = 16;
const BAR_GAP_PX = 3;
/** Height of the area below the leadership bars, for the log coverage line, faults and evidence numbers. */
const COVERAGE_PX = 44;

interface IncidentLane {
  readonly groups: readonly string[];
  /** The y coordinate of the node's log coverage line. */
  readonly coveragePx: number;
}

/** A static diagram with only the key events. */
export function renderIncidentTimeline(incident: DiagramIncident, title: string): RenderedLanes {
  return renderLanes(incidentLanes(withKeyEventsOnly(incident), title));
}

/** Expands the range to all of the logs at the same scale, for the interactive page. */
export function withFullRange(incident: DiagramIncident): DiagramIncident {
  const { fromMs, untilMs, wholeFromMs, wholeUntilMs } = incident;
  return { ...incident, fromMs: wholeFromMs, untilMs: wholeUntilMs, focus: { fromMs, untilMs } };
}

export function withKeyEventsOnly(incident: DiagramIncident): DiagramIncident {
  return { ...incident, events: incident.events.filter(({ isDecisive }) => isDecisive), omittedEvents: 0 };
}

export function incidentLanes(fullIncident: DiagramIncident, title: string): LaneDiagram {
  const incident = { ...fullIncident, nodes: fullIncident.nodes.slice(0, NODES_MAX) };
  const { nodes, leadershipPeriods, evidence, fromMs, untilMs } = incident;
  const lanes = nodes.map((_, node): IncidentLane => {
    const groups = [...new Set(leadershipPeriods.filter((period) => period.node === node).map(({ group }) => group))];
    const bars = Math.max(1, Math.min(groups.length, GROUPS_MAX));
    return { groups: groups.slice(0, GROUPS_MAX), coveragePx: 20 + bars * (BAR_PX + BAR_GAP_PX) };
  });
  const { focus = incident } = incident;
  const scale = LENGTH_PX / Math.max(1, focus.untilMs - focus.fromMs);
  const xOf = (ms: number): number => (Math.min(untilMs, Math.max(fromMs, ms)) - fromMs) * scale;
  const sentence = {
    text: oneLine(incident.sentence, EVIDENCE_LENGTH_MAX),
    tone: fullIncident.isFailure ? 'alarm' : 'plain',
  } as const;
  return {
    title: oneLine(title),
    head: [{ text: oneLine(title), tone: 'title' }, sentence, { text: subtitleOf(fullIncident), tone: 'muted' }],
    lanes: nodes.map((node, index) => ({
      name: oneLine(node.name, NAME_LENGTH_MAX),
      ...noteOf(node),
      heightPx: (lanes[index]?.coveragePx ?? 0) + COVERAGE_PX - 14,
    })),
    lengthPx: Math.max(1, untilMs - fromMs) * scale,
    focus: { ...between(focus, xOf), isWhole: true },
    ticksOf: ({ fromPx, toPx }, gapPx) =>
      ticksOf(fromMs + fromPx / scale, fromMs + toPx / scale, gapPx / scale).map(({ ms, text }) => ({
        xPx: (ms - fromMs) * scale,
        text,
      })),
    spans: [coverageSpans, leadershipSpans, faultSpans, uncertaintySpans].flatMap((spansOf) =>
      spansOf(incident, lanes, xOf),
    ),
    arrows: [],
    marks: [...eventMarks(incident, lanes, xOf), ...evidenceMarks(incident, lanes, xOf)],
    moments: [],
    foot: evidence.map(
      ({ place, text }, index) => `${index + 1}  ${oneLine(`${place}  ${text}`, EVIDENCE_LENGTH_MAX)}`,
    ),
  };
}

function subtitleOf(incident: DiagramIncident): string {
  const { fromMs, untilMs, wholeFromMs, wholeUntilMs, nodes, omittedEvents } = incident;
  const isWhole = fromMs <= wholeFromMs && untilMs >= wholeUntilMs;
  const timeOf = (ms: number): string => formatTimestamp(ms).slice(0, 19).replace('T', ' ');
  const logs = `The logs cover ${timeOf(wholeFromMs)} to ${timeOf(wholeUntilMs)} UTC.`;
  const omitted = [
    ...(nodes.length > NODES_MAX ? [` Nodes not shown: ${nodes.length - NODES_MAX}.`] : []),
    ...(omittedEvents > 0 ? [` Events not shown: ${formatThousands(omittedEvents)}.`] : []),
  ].join('');
  return isWhole ? `${logs}${omitted}` : `${logs} The diagram shows the time around the cause.${omitted}`;
}

function noteOf({ log, clock }: DiagramLogNode): { readonly note?: string } {
  if (log === undefined) return { note: 'no log' };
  if (clock === undefined || clock.offsetMs === 0) return {};
  const direction = clock.offsetMs > 0 ? 'ahead' : 'behind';
  return { note: `clock ${secondsText(Math.abs(clock.offsetMs))} ${direction} ± ${secondsText(clock.uncertaintyMs)}` };
}

function secondsText(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

type XOf = (ms: number) => number;

function coverageSpans({ nodes }: DiagramIncident, lanes: readonly IncidentLane[], xOf: XOf): Span[] {
  return nodes.flatMap(({ log }, lane) =>
    log === undefined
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
  return leadershipPeriods.flatMap((period) => {
    const row = lanes[period.node]?.groups.indexOf(period.group) ?? -1;
    const label = oneLine(`leader${period.label === '' ? '' : `, ${period.label}`}`, 60);
    const topPx = 6 + row * (BAR_PX + BAR_GAP_PX);
    const style = LEADER_STYLE;
    return row < 0 || period.fromMs > untilMs || period.untilMs < fromMs
      ? []
      : [
          {
            lane: period.node,
            ...between(period, xOf),
            topPx,
            heightPx: BAR_PX,
            style,
            labels: [label, 'leader'],
            hover: () => label,
          },
        ];
  });
}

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
        style: { tone: 'outage', color: FAULT_COLORS[legend], legend },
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

function eventMarks({ events, fromMs, untilMs }: DiagramIncident, lanes: readonly IncidentLane[], xOf: XOf): Mark[] {
  const dot = { tone: 'dot', legend: 'key event' } as const;
  const small = { tone: 'small', legend: 'other event' } as const;
  return events
    .filter(({ node, atMs }) => node < lanes.length && atMs >= fromMs && atMs <= untilMs)
    .map(({ node, atMs, text, isDecisive }) => ({
      lane: node,
      xPx: xOf(atMs),
      yPx: coverageYOf(lanes, node) + (isDecisive ? 0 : 8),
      style: isDecisive ? dot : small,
      hover: () => `${timeOf(atMs)}: ${oneLine(text)}`,
    }));
}

function evidenceMarks({ evidence }: DiagramIncident, lanes: readonly IncidentLane[], xOf: XOf): Mark[] {
  return evidence.map(({ node, atMs, place, text }, index) => ({
    lane: node,
    xPx: xOf(atMs),
    yPx: coverageYOf(lanes, node) + 20,
    label: `${index + 1}`,
    style: { tone: 'number', legend: 'evidence line' },
    hover: () => `${place}\n${oneLine(text, 400)}`,
  }));
}

/** `10:20:57.255` */
function timeOf(ms: number): string {
  return formatTimestamp(ms).slice(11, 23);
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
export function ticksOf(
  fromMs: number,
  untilMs: number,
  minStepMs: number,
): { readonly ms: number; readonly text: string }[] {
  const stepMs = STEPS_MS.find((step) => step >= minStepMs) ?? Math.ceil(minStepMs / DAY_MS) * DAY_MS;
  const first = Math.ceil(fromMs / stepMs);
  return Array.from({ length: Math.max(0, Math.floor(untilMs / stepMs) - first + 1) }, (_, index) => {
    const ms = (first + index) * stepMs;
    const text = formatTimestamp(ms);
    const time = text.slice(11, stepMs < SECOND_MS ? 23 : stepMs < MINUTE_MS ? 19 : 16);
    return { ms, text: stepMs >= DAY_MS ? text.slice(0, 10) : time };
  });
}
