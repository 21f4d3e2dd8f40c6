/**
 * An incident as lanes: for each node its reigns, with crashes, standstills and cuts below, decisive events as dots, and
 * the lines that show the cause as numbers. Time runs to the right, to scale, by corrected clocks.
 *
 * All texts come from logs, and are bounded.
 */
import { momentText } from '../../kernel/calendar.ts';
import { grouped } from '../../kernel/time-text.ts';
import type { DrawnIncident, DrawnLogNode, TroubleKind } from './drawn-incident.ts';
import { oneLine } from './event-words.ts';
import { FAULT_COLOURS, type FaultName } from './fault-colours.ts';
import type { LanePicture, Mark, Span } from './lanes/lane-picture.ts';
import { type RenderedLanes, renderLanes } from './lanes/render-lanes.ts';

const TROUBLES: Readonly<Record<TroubleKind, FaultName>> = {
  crash: 'down',
  stop: 'stopped',
  standstill: 'paused',
  cut: 'cut off',
  gone: 'unreachable',
};

const EVIDENCE_LENGTH_MAX = 150;
const NAME_LENGTH_MAX = 24;
const NODES_MAX = 40;
const GROUPS_MAX = 4;
const LENGTH_PX = 1040;
const BAR_PX = 16;
const BAR_GAP_PX = 3;
/** Under the reigns: the life of a node and its troubles, and the numbers of evidence. */
const LIFE_PX = 44;

interface IncidentLane {
  readonly groups: readonly string[];
  /** Middle of the node's life. */
  readonly lifePx: number;
}

/** What tells the story, without a script. */
export function renderIncidentTimeline(incident: DrawnIncident, title: string): RenderedLanes {
  return renderLanes(incidentLanes(decisiveOf(incident), title));
}

/** For a page, which can be moved: all that the logs cover, in the same size. */
export function wholeOf(incident: DrawnIncident): DrawnIncident {
  const { fromMs, untilMs, wholeFromMs, wholeUntilMs } = incident;
  return { ...incident, fromMs: wholeFromMs, untilMs: wholeUntilMs, focus: { fromMs, untilMs } };
}

export function decisiveOf(incident: DrawnIncident): DrawnIncident {
  return { ...incident, events: incident.events.filter(({ isDecisive }) => isDecisive), eventsLeftOut: 0 };
}

export function incidentLanes(whole: DrawnIncident, title: string): LanePicture {
  const incident = { ...whole, nodes: whole.nodes.slice(0, NODES_MAX) };
  const { nodes, reigns, evidence, fromMs, untilMs } = incident;
  const lanes = nodes.map((_, node): IncidentLane => {
    const groups = [...new Set(reigns.filter((reign) => reign.node === node).map(({ group }) => group))];
    const bars = Math.max(1, Math.min(groups.length, GROUPS_MAX));
    return { groups: groups.slice(0, GROUPS_MAX), lifePx: 20 + bars * (BAR_PX + BAR_GAP_PX) };
  });
  const { focus = incident } = incident;
  const scale = LENGTH_PX / Math.max(1, focus.untilMs - focus.fromMs);
  const xOf = (ms: number): number => (Math.min(untilMs, Math.max(fromMs, ms)) - fromMs) * scale;
  const sentence = {
    text: oneLine(incident.sentence, EVIDENCE_LENGTH_MAX),
    tone: whole.isFailure ? 'alarm' : 'plain',
  } as const;
  return {
    title: oneLine(title),
    head: [{ text: oneLine(title), tone: 'title' }, sentence, { text: subtitleOf(whole), tone: 'quiet' }],
    lanes: nodes.map((node, index) => ({
      name: oneLine(node.name, NAME_LENGTH_MAX),
      ...noteOf(node),
      heightPx: (lanes[index]?.lifePx ?? 0) + LIFE_PX - 14,
    })),
    lengthPx: Math.max(1, untilMs - fromMs) * scale,
    focus: { ...between(focus, xOf), isWhole: true },
    ticksOf: ({ fromPx, toPx }, gapPx) =>
      ticksOf(fromMs + fromPx / scale, fromMs + toPx / scale, gapPx / scale).map(({ ms, text }) => ({
        xPx: (ms - fromMs) * scale,
        text,
      })),
    spans: [lifeSpans, reignSpans, troubleSpans, doubtSpans].flatMap((spansOf) => spansOf(incident, lanes, xOf)),
    arrows: [],
    marks: [...eventMarks(incident, lanes, xOf), ...evidenceMarks(incident, lanes, xOf)],
    moments: [],
    foot: evidence.map(
      ({ place, text }, index) => `${index + 1}  ${oneLine(`${place}  ${text}`, EVIDENCE_LENGTH_MAX)}`,
    ),
  };
}

function subtitleOf(incident: DrawnIncident): string {
  const { fromMs, untilMs, wholeFromMs, wholeUntilMs, nodes, eventsLeftOut } = incident;
  const isWhole = fromMs <= wholeFromMs && untilMs >= wholeUntilMs;
  const timeOf = (ms: number): string => momentText(ms).slice(0, 19).replace('T', ' ');
  const logs = `The logs cover ${timeOf(wholeFromMs)} to ${timeOf(wholeUntilMs)} UTC.`;
  const left = [
    ...(nodes.length > NODES_MAX ? [` Nodes not drawn: ${nodes.length - NODES_MAX}.`] : []),
    ...(eventsLeftOut > 0 ? [` Events not drawn: ${grouped(eventsLeftOut)}.`] : []),
  ].join('');
  return isWhole ? `${logs}${left}` : `${logs} The drawing shows the time around the cause.${left}`;
}

function noteOf({ log, clock }: DrawnLogNode): { readonly note?: string } {
  if (log === undefined) return { note: 'no log' };
  if (clock === undefined || clock.offsetMs === 0) return {};
  const side = clock.offsetMs > 0 ? 'ahead' : 'behind';
  return { note: `clock ${secondsText(Math.abs(clock.offsetMs))} ${side} ± ${secondsText(clock.uncertaintyMs)}` };
}

function secondsText(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

type XOf = (ms: number) => number;

function lifeSpans({ nodes }: DrawnIncident, lanes: readonly IncidentLane[], xOf: XOf): Span[] {
  return nodes.flatMap(({ log }, lane) =>
    log === undefined
      ? []
      : [{ lane, ...between(log, xOf), topPx: lifeOf(lanes, lane) - 3, heightPx: 6, look: { tone: 'life' } as const }],
  );
}

function between({ fromMs, untilMs }: { readonly fromMs: number; readonly untilMs: number }, xOf: XOf) {
  return { fromPx: xOf(fromMs), toPx: xOf(untilMs) };
}

function lifeOf(lanes: readonly IncidentLane[], node: number): number {
  return lanes[node]?.lifePx ?? 0;
}

function reignSpans({ reigns, fromMs, untilMs }: DrawnIncident, lanes: readonly IncidentLane[], xOf: XOf): Span[] {
  return reigns.flatMap((reign) => {
    const place = lanes[reign.node]?.groups.indexOf(reign.group) ?? -1;
    const words = oneLine(`leads${reign.label === '' ? '' : `, ${reign.label}`}`, 60);
    const topPx = 6 + place * (BAR_PX + BAR_GAP_PX);
    const look = { tone: 'strong', means: 'leads' } as const;
    return place < 0 || reign.fromMs > untilMs || reign.untilMs < fromMs
      ? []
      : [
          {
            lane: reign.node,
            ...between(reign, xOf),
            topPx,
            heightPx: BAR_PX,
            look,
            labels: [words],
            hover: () => words,
          },
        ];
  });
}

function troubleSpans({ troubles, fromMs, untilMs }: DrawnIncident, lanes: readonly IncidentLane[], xOf: XOf): Span[] {
  return troubles
    .filter((trouble) => trouble.node < lanes.length && trouble.fromMs <= untilMs && trouble.untilMs >= fromMs)
    .map((trouble) => {
      const means = TROUBLES[trouble.kind];
      return {
        lane: trouble.node,
        ...between(trouble, xOf),
        topPx: lifeOf(lanes, trouble.node) - 9,
        heightPx: 18,
        look: { tone: 'trouble', colour: FAULT_COLOURS[means], means },
        labels: [means],
        hover: () => oneLine(trouble.text),
      };
    });
}

/** How far the clock of a line may be off, where that can be seen. */
function doubtSpans({ evidence, nodes }: DrawnIncident, lanes: readonly IncidentLane[], xOf: XOf): Span[] {
  return evidence.flatMap(({ node, atMs }) => {
    const doubtMs = nodes[node]?.clock?.uncertaintyMs ?? 0;
    const span = between({ fromMs: atMs - doubtMs, untilMs: atMs + doubtMs }, xOf);
    const look = { tone: 'doubt' } as const;
    return span.toPx - span.fromPx < DOUBT_MIN_PX
      ? []
      : [{ lane: node, ...span, topPx: lifeOf(lanes, node) - 2, heightPx: 4, look }];
  });
}

const DOUBT_MIN_PX = 6;

function eventMarks({ events, fromMs, untilMs }: DrawnIncident, lanes: readonly IncidentLane[], xOf: XOf): Mark[] {
  const dot = { tone: 'dot', means: 'decisive event' } as const;
  const small = { tone: 'small', means: 'other event' } as const;
  return events
    .filter(({ node, atMs }) => node < lanes.length && atMs >= fromMs && atMs <= untilMs)
    .map(({ node, atMs, text, isDecisive }) => ({
      lane: node,
      xPx: xOf(atMs),
      yPx: lifeOf(lanes, node) + (isDecisive ? 0 : 8),
      look: isDecisive ? dot : small,
      hover: () => `${timeOf(atMs)}: ${oneLine(text)}`,
    }));
}

function evidenceMarks({ evidence }: DrawnIncident, lanes: readonly IncidentLane[], xOf: XOf): Mark[] {
  return evidence.map(({ node, atMs, place, text }, index) => ({
    lane: node,
    xPx: xOf(atMs),
    yPx: lifeOf(lanes, node) + 20,
    label: `${index + 1}`,
    look: { tone: 'number', means: 'line that shows the cause' },
    hover: () => `${place}\n${oneLine(text, 400)}`,
  }));
}

/** `10:20:57.255` */
function timeOf(ms: number): string {
  return momentText(ms).slice(11, 23);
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

/** Times of day at round steps. */
function ticksOf(fromMs: number, untilMs: number, least: number): { readonly ms: number; readonly text: string }[] {
  const stepMs = STEPS_MS.find((step) => step >= least) ?? Math.ceil(least / DAY_MS) * DAY_MS;
  const first = Math.ceil(fromMs / stepMs);
  return Array.from({ length: Math.max(0, Math.floor(untilMs / stepMs) - first + 1) }, (_, index) => {
    const ms = (first + index) * stepMs;
    const text = momentText(ms);
    const time = text.slice(11, stepMs < SECOND_MS ? 23 : stepMs < MINUTE_MS ? 19 : 16);
    return { ms, text: stepMs >= DAY_MS ? text.slice(0, 10) : time };
  });
}
