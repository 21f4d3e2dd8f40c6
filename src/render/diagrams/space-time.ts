/**
 * Renders a run as a space-time diagram (L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed
 * System", CACM 21(7), 1978, rotated so that time runs to the right): a lane per node with its roles and terms, arrows
 * that reflect actual delays, crosses for lost messages, faults over the affected lanes, a band across all lanes
 * for each outage, and a red line at each violation.
 *
 * A diagram has at most 100,000 events, and reports omissions. This module does no analysis: the timeline and the
 * violation's explanation identify the relevant events.
 */
import { formatMilliseconds, formatThousands, formatTime } from '../../kernel/format-time.ts';
import { type Conclusion, headOf } from './conclusion.ts';
import { describeEvent, nameOf, oneLine, violationLabels } from './describe-event.ts';
import { exportLanes } from './lanes/export-lanes.ts';
import type { Arrow, Focus, LaneDiagram, Mark, Span } from './lanes/lane-diagram.ts';
import { type DiagramOutage, outageBands, rangeOfOutages } from './outage-bands.ts';
import { PAGE_EVENTS_MAX } from './page/page-limits.ts';
import { roleColors } from './role-colors.ts';
import { logPanels } from './space-time/log-panels.ts';
import { periodsOf } from './space-time/node-spans.ts';
import { eventsWithin, type TimeWindow, type VisibleTrace, visibleTrace } from './space-time/window.ts';
import type { DiagramEvent, DiagramMessage, DiagramTrace, DiagramViolation } from './trace-data.ts';

export interface SpaceTimeOptions {
  /** `Raft, 3 nodes, seed 42`. */
  readonly title?: string;
  /** The time range to show. Defaults to the whole run. */
  readonly window?: TimeWindow;
  readonly eventsMax?: number;
  /** The heading. Defaults to the title. */
  readonly conclusion?: Conclusion;
  /** Those of this run, worst first. */
  readonly outages?: readonly DiagramOutage[];
}

const BANNERS_MAX = 3;
const LENGTH_MIN_PX = 1100;
const MESSAGE_PX = 6;

export function renderSpaceTime(trace: DiagramTrace, options: SpaceTimeOptions = {}): string {
  const diagram = spaceTimeLanes(trace, options);
  // The logs explain a violation. Otherwise, they would show moments outside the view.
  return exportLanes(diagram, diagram.moments.length > 0 ? logPanels(trace) : []);
}

/** Maps times and nodes to coordinates. */
interface Scale {
  readonly trace: VisibleTrace;
  readonly xOf: (us: number) => number;
  readonly laneHeightPx: number;
  readonly bandHeightPx: number;
  /** The median message delay, which determines the length of a lost message's arrow. */
  readonly medianDelayUs: number;
}

export function spaceTimeLanes(fullTrace: DiagramTrace, options: SpaceTimeOptions = {}): LaneDiagram {
  const { window, eventsMax = PAGE_EVENTS_MAX } = options;
  return visibleTraceLanes(visibleTrace(fullTrace, window, eventsMax), options);
}

export function visibleTraceLanes(trace: VisibleTrace, options: SpaceTimeOptions): LaneDiagram {
  const { title = 'Space-time diagram', conclusion, outages = [] } = options;
  const { fromUs, toUs, names } = trace;
  const events = eventsWithin(trace.events, trace);
  const messages = events.filter((event) => event.kind === 'message');
  const violations = events.filter((event) => event.kind === 'violation');
  const lengthPx = Math.max(LENGTH_MIN_PX, messages.length * MESSAGE_PX);
  const laneHeightPx = laneHeight(names.length);
  const scale: Scale = {
    trace,
    xOf: (us) => ((us - fromUs) / (toUs - fromUs)) * lengthPx,
    laneHeightPx,
    bandHeightPx: Math.min(20, laneHeightPx / 2),
    medianDelayUs: medianDelay(messages, toUs - fromUs),
  };
  const colors = roleColors(trace.events.filter((event) => event.kind === 'state'));
  const periodEvents = { ...trace, events: trace.events.filter(({ kind }) => PERIOD_EVENT_KINDS.has(kind)) };
  const focus = focusOf(outages, violations, scale);
  return {
    title: oneLine(conclusion?.title ?? title),
    head: [
      ...headOf(conclusion ?? { title }),
      ...bannersOf(violations).map((text) => ({ text, tone: 'alarm' }) as const),
      { text: `${conclusion === undefined ? '' : `${title}. `}${subtitleOf(trace, events.length)}`, tone: 'muted' },
    ],
    lanes: names.map((_, node) => ({ name: oneLine(nameOf(node, names), 22), heightPx: laneHeightPx })),
    lengthPx,
    ticksOf: ({ fromPx, toPx }, gapPx) => {
      const usPerPx = (toUs - fromUs) / lengthPx;
      const range = { fromUs: fromUs + fromPx * usPerPx, toUs: fromUs + toPx * usPerPx };
      return ticksOf(range, tickStep(gapPx * usPerPx)).map(({ us, text }) => ({ xPx: scale.xOf(us), text }));
    },
    spans: names.flatMap((_, node) => spansOf(node, periodEvents, colors, scale)),
    arrows: arrowsOf(messages, scale),
    marks: [...events.flatMap((event) => markOf(event, scale) ?? []), ...lostCommitMarks(scale)],
    moments: violations.map((event) => ({
      xPx: scale.xOf(event.atUs),
      labels: violationLabels(event.property, event.text),
      legend: 'violation',
      hover: () => `${formatTime(event.atUs)}: ${describeEvent(event, names)}`,
    })),
    foot: [],
    outages: outageBands(outages, (ms) => scale.xOf(1000 * ms)),
    ...(focus && { focus }),
  };
}

/** The margins of the focus, as fractions of the worst outage. */
const FOCUS_MARGIN = 0.6;

/** The outages with the time around them, or else the first violation. */
function focusOf(
  outages: readonly DiagramOutage[],
  [violation]: readonly DiagramViolation[],
  { trace, xOf }: Scale,
): Focus | undefined {
  const range = rangeOfOutages(outages);
  const [worst] = outages;
  if (range === undefined || worst === undefined)
    return violation && { fromPx: xOf(violation.atUs), toPx: xOf(violation.atUs), lane: violation.node ?? 0 };
  const marginMs = Math.max(FOCUS_MARGIN * (worst.untilMs - worst.fromMs), (range.untilMs - range.fromMs) / 10, 1);
  // The cause of a violation may be anywhere in its run.
  const fromUs = violation === undefined ? Math.max(trace.fromUs, 1000 * (range.fromMs - marginMs)) : trace.fromUs;
  const toUs = violation === undefined ? Math.min(trace.toUs, 1000 * (range.untilMs + marginMs)) : trace.toUs;
  return fromUs < toUs ? { fromPx: xOf(fromUs), toPx: xOf(toUs), isWhole: true } : undefined;
}

function laneHeight(nodes: number): number {
  if (nodes <= 3) return 88;
  if (nodes <= 7) return 72;
  return nodes <= 15 ? 54 : 40;
}

/** The median delay of the delivered messages. */
function medianDelay(messages: readonly DiagramMessage[], spanUs: number): number {
  const arrived = messages.filter(({ deliveredUs }) => deliveredUs !== undefined);
  const delays = Float64Array.from(arrived, ({ atUs, deliveredUs = atUs }) => deliveredUs - atUs).sort();
  return delays[Math.floor(delays.length / 2)] ?? spanUs / 50;
}

function bannersOf(violations: readonly DiagramViolation[]): string[] {
  const banners = violations
    .slice(0, BANNERS_MAX)
    .map(({ property, text, atUs }) => oneLine(`${formatTime(atUs)}: violation of "${property}": ${text}`, 400));
  const more = violations.length - banners.length;
  return more > 0 ? [...banners, `and ${formatThousands(more)} more violations`] : banners;
}

function subtitleOf(
  { fromUs, toUs, endUs, hiddenEvents, omittedNodes, omitted }: VisibleTrace,
  events: number,
): string {
  const isWhole = fromUs <= 0 && toUs >= endUs;
  return [
    isWhole
      ? `The run lasts ${formatTime(endUs)}`
      : `${formatMilliseconds(fromUs)} to ${formatTime(toUs)} of ${formatTime(endUs)}`,
    `${formatThousands(events)} events`,
    ...(hiddenEvents > 0 ? [`${formatThousands(hiddenEvents)} more events are not shown`] : []),
    ...(omittedNodes > 0 ? [`${formatThousands(omittedNodes)} more nodes are not shown`] : []),
    ...(omitted > 0 ? [`${formatThousands(omitted)} events were not recorded`] : []),
  ].join(', ');
}

/** The event kinds from which role and fault periods are built. */
const PERIOD_EVENT_KINDS: ReadonlySet<string> = new Set(['state', 'fault', 'up', 'down']);

function spansOf(node: number, trace: VisibleTrace, colors: ReadonlyMap<string, string>, scale: Scale): Span[] {
  const { xOf, laneHeightPx, bandHeightPx } = scale;
  const { fromUs: firstUs, toUs: lastUs } = trace;
  const { roles, faults } = periodsOf(node, trace, colors);
  const band = { topPx: (laneHeightPx - bandHeightPx) / 2, heightPx: bandHeightPx };
  const all = [
    ...roles.map((period) => ({ ...period, ...band })),
    ...faults.map((period) => ({ ...period, topPx: 2, heightPx: laneHeightPx - 4 })),
  ];
  return all
    .filter(({ fromUs, toUs }) => toUs >= firstUs && fromUs < lastUs)
    .map(({ fromUs, toUs, topPx, heightPx, span }) => {
      const extent = { fromPx: xOf(Math.max(firstUs, fromUs)), toPx: xOf(Math.min(lastUs, toUs)) };
      return { lane: node, ...extent, topPx, heightPx, ...span };
    });
}

/** The fraction of the path at which a lost message's arrow ends. */
const LOST_AT = { loss: 0.55, partition: 0.3, down: 1, unfinished: 0.85 } as const;

const MESSAGE = { tone: 'message', legend: 'message' } as const;
const IN_FLIGHT = { tone: 'message', legend: 'still in flight' } as const;
const LOST = { tone: 'message', legend: 'lost message' } as const;
const DUPLICATE = { tone: 'duplicate', legend: 'duplicate' } as const;

/** Arrows run between the edges of the bands so that the band labels stay readable. Duplicates are dashed. */
function arrowsOf(
  messages: readonly DiagramMessage[],
  { trace, xOf, laneHeightPx, bandHeightPx, medianDelayUs }: Scale,
): Arrow[] {
  const seen = new Set<number>();
  return messages.map((message) => {
    const { from, to, atUs, deliveredUs, lostBecause = 'loss', id, text, label = text } = message;
    const isDuplicate = seen.has(id);
    seen.add(id);
    const edgeOffset = Math.sign(to - from) * (bandHeightPx / 2 + 1);
    const fraction = deliveredUs === undefined ? LOST_AT[lostBecause] : 1;
    const distancePx = (to - from) * laneHeightPx - 2 * edgeOffset;
    const start = { lane: from, xPx: xOf(atUs), yPx: laneHeightPx / 2 + edgeOffset };
    const endPx = xOf(atUs + ((deliveredUs ?? atUs + medianDelayUs) - atUs) * fraction);
    const end = deliveredUs !== undefined ? 'arrived' : lostBecause === 'unfinished' ? 'in flight' : 'lost';
    const hover = (): string => {
      const delay = deliveredUs === undefined ? '' : `, arrives ${formatTime(deliveredUs - atUs)} later`;
      return `${formatTime(atUs)}: ${describeEvent(message, trace.names)}${delay}${isDuplicate ? ' (duplicate)' : ''}`;
    };
    return {
      from: start,
      to: { lane: to, xPx: endPx, yPx: start.yPx + distancePx * fraction - (to - from) * laneHeightPx },
      style: isDuplicate ? DUPLICATE : end === 'lost' ? LOST : end === 'arrived' ? MESSAGE : IN_FLIGHT,
      label: () => (isDuplicate ? '' : oneLine(label, 40)),
      hover,
      end,
    };
  });
}

const SMALL = { tone: 'small', legend: 'state change' } as const;
const TIMER = { tone: 'timer', legend: 'timer' } as const;
const RING = { tone: 'ring', legend: 'violating step' } as const;
const REQUEST = { tone: 'request', legend: 'request' } as const;
const RESPONSES = {
  ok: { tone: 'response', legend: 'response' },
  redirect: { tone: 'redirect', legend: 'redirect' },
  rejection: { tone: 'rejection', legend: 'rejection' },
} as const;

/** State changes and timers go below the bands, requests and responses above them, and a ring marks a violation. */
function markOf(event: DiagramEvent, scale: Scale): Mark | undefined {
  const { laneHeightPx, bandHeightPx } = scale;
  const topPx = (laneHeightPx - bandHeightPx) / 2;
  const bottomPx = (laneHeightPx + bandHeightPx) / 2;
  switch (event.kind) {
    case 'state':
      return event.before === undefined && event.atUs <= 0
        ? undefined
        : markAt(event, event.node, SMALL, bottomPx, scale);
    case 'timer':
      return markAt(event, event.node, TIMER, bottomPx, scale);
    case 'invoke':
      return markAt(event, event.node, REQUEST, topPx - 1, scale);
    case 'complete': {
      // Responses often coincide with a request, so raise them.
      const liftPx = topPx >= 17 ? 8 : 0;
      const { status } = event.response;
      const style = status === 'ok' || status === 'redirect' ? RESPONSES[status] : RESPONSES.rejection;
      return markAt(event, event.node, style, topPx - 1 - liftPx, scale);
    }
    case 'violation':
      return event.node === undefined ? undefined : markAt(event, event.node, RING, laneHeightPx / 2, scale);
    default:
      return undefined;
  }
}

function lostCommitMarks({ trace, xOf, laneHeightPx, bandHeightPx }: Scale): Mark[] {
  if (trace.lostCommit === undefined || trace.lostCommit.node >= trace.names.length) return [];
  const { node, atUs, index, term } = trace.lostCommit;
  const style = { tone: 'effect', legend: 'commit of the entry that is lost' } as const;
  const hover = (): string =>
    `${formatTime(atUs)}: ${nameOf(node, trace.names)} commits entry ${index} of term ${term}`;
  return [{ lane: node, xPx: xOf(atUs), yPx: (laneHeightPx + bandHeightPx) / 2, style, hover }];
}

function markAt(event: DiagramEvent, lane: number, style: Mark['style'], yPx: number, { trace, xOf }: Scale): Mark {
  const hover = (): string => `${formatTime(event.atUs)}: ${describeEvent(event, trace.names)}`;
  return { lane, xPx: xOf(event.atUs), yPx, style, hover };
}

/** Ticks at multiples of `stepUs`, in a unit that suits the step. */
function ticksOf({ fromUs, toUs }: TimeWindow, stepUs: number): { readonly us: number; readonly text: string }[] {
  const [unit, unitUs] = stepUs >= 500_000 ? ['s', 1e6] : stepUs < 100 && toUs < 10_000 ? ['µs', 1] : ['ms', 1000];
  const first = Math.ceil(fromUs / stepUs);
  return Array.from({ length: Math.max(0, Math.floor(toUs / stepUs) - first + 1) }, (_, index) => {
    const us = (first + index) * stepUs;
    return { us, text: `${formatThousands(Math.round((us / Number(unitUs)) * 1000) / 1000)} ${unit}` };
  });
}

/** The smallest step of 1, 2 or 5 times a power of ten microseconds that is at least `minUs`. */
export function tickStep(minUs: number): number {
  const lowerBound = Math.max(1, minUs);
  const power = 10 ** Math.floor(Math.log10(lowerBound));
  return [1, 2, 5].map((factor) => factor * power).find((step) => step >= lowerBound) ?? 10 * power;
}
