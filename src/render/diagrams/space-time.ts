/**
 * A space-time diagram of a run (L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM
 * 21(7), 1978, turned so that time runs to the right): a lane per node with its roles and terms, arrows by real delay,
 * crosses for what was lost, faults over the lanes that they met, a red line where a property broke.
 *
 * At most 10,000 events are drawn still, and 100,000 on a page; it says what is left out. It decides nothing about the
 * run: what matters in it is said by the timeline and the explanation of a violation.
 */
import { grouped, millisecondsText, timeText } from '../../kernel/time-text.ts';
import type { DrawnEvent, DrawnMessage, DrawnTrace, DrawnViolation } from './drawn-trace.ts';
import { eventWords, nameOf, oneLine } from './event-words.ts';
import type { Arrow, HeadLine, LanePicture, Mark, Span } from './lanes/lane-picture.ts';
import { renderLanes } from './lanes/render-lanes.ts';
import { periodsOf } from './space-time/node-spans.ts';
import { roleColours } from './space-time/role-colours.ts';
import { eventsWithin, type ShownTrace, shownTrace, type TimeWindow } from './space-time/window.ts';

export interface SpaceTimeOptions {
  /** `Raft, 3 nodes, seed 42`. */
  readonly title?: string;
  /** The part of the run to show; all of it unless given. */
  readonly window?: TimeWindow;
  readonly eventsMax?: number;
}

export const SPACE_TIME_EVENTS_MAX = 10_000;
const BANNERS_MAX = 3;
const LENGTH_MIN_PX = 1100;
const MESSAGE_PX = 6;

export function renderSpaceTime(trace: DrawnTrace, options: SpaceTimeOptions = {}): string {
  return renderLanes(spaceTimeLanes(trace, options)).svg;
}

/** Where times and nodes lie. */
interface Scale {
  readonly trace: ShownTrace;
  readonly xOf: (us: number) => number;
  readonly laneHeightPx: number;
  readonly bandHeightPx: number;
  /** The usual delay of a message: how far a lost one is drawn. */
  readonly usualDelayUs: number;
}

export function spaceTimeLanes(whole: DrawnTrace, options: SpaceTimeOptions = {}): LanePicture {
  const { title = 'Space-time diagram', window, eventsMax = SPACE_TIME_EVENTS_MAX } = options;
  return shownTraceLanes(shownTrace(whole, window, eventsMax), title);
}

export function shownTraceLanes(trace: ShownTrace, titleText: string): LanePicture {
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
    usualDelayUs: usualDelay(messages, toUs - fromUs),
  };
  const title = oneLine(titleText);
  const colours = roleColours(trace);
  const lasting = { ...trace, events: trace.events.filter(({ kind }) => LASTING.has(kind)) };
  const [first] = violations.map(({ atUs }) => scale.xOf(atUs));
  return {
    title,
    head: headOf(title, subtitleOf(trace, events.length), violations),
    lanes: names.map((_, node) => ({ name: oneLine(nameOf(node, names), 22), heightPx: laneHeightPx })),
    lengthPx,
    ticksOf: ({ fromPx, toPx }, gapPx) => {
      const usPerPx = (toUs - fromUs) / lengthPx;
      const stretch = { fromUs: fromUs + fromPx * usPerPx, toUs: fromUs + toPx * usPerPx };
      return ticksOf(stretch, tickStep(gapPx * usPerPx)).map(({ us, text }) => ({ xPx: scale.xOf(us), text }));
    },
    spans: names.flatMap((_, node) => spansOf(node, lasting, colours, scale)),
    arrows: arrowsOf(messages, scale),
    marks: events.map((event) => markOf(event, scale)).filter((mark) => mark !== undefined),
    moments: violations.map((event) => ({
      xPx: scale.xOf(event.atUs),
      label: oneLine(event.property, 40),
      hover: () => `${timeText(event.atUs)}: ${eventWords(event, names)}`,
    })),
    foot: [],
    ...(first === undefined ? {} : { focus: { fromPx: first, toPx: first } }),
  };
}

function laneHeight(nodes: number): number {
  if (nodes <= 3) return 88;
  if (nodes <= 7) return 72;
  return nodes <= 15 ? 54 : 40;
}

/** The median delay of what arrived. */
function usualDelay(messages: readonly DrawnMessage[], spanUs: number): number {
  const arrived = messages.filter(({ deliveredUs }) => deliveredUs !== undefined);
  const delays = Float64Array.from(arrived, ({ atUs, deliveredUs = atUs }) => deliveredUs - atUs).sort();
  return delays[Math.floor(delays.length / 2)] ?? spanUs / 50;
}

function headOf(title: string, subtitle: string, violations: readonly DrawnViolation[]): HeadLine[] {
  const banners = bannersOf(violations).map((text) => ({ text, tone: 'alarm' }) as const);
  return [{ text: title, tone: 'title' }, { text: subtitle, tone: 'quiet' }, ...banners];
}

function bannersOf(violations: readonly DrawnViolation[]): string[] {
  const told = violations
    .slice(0, BANNERS_MAX)
    .map(({ property, text, atUs }) => oneLine(`${timeText(atUs)}: ${property} is violated: ${text}`, 150));
  const more = violations.length - told.length;
  return more > 0 ? [...told, `and ${grouped(more)} more violations`] : told;
}

function subtitleOf({ fromUs, toUs, endUs, leftOut, nodesLeftOut, omitted }: ShownTrace, events: number): string {
  return [
    `${millisecondsText(fromUs)} to ${timeText(toUs)} of ${timeText(endUs)}`,
    `${grouped(events)} events`,
    ...(leftOut > 0 ? [`${grouped(leftOut)} more events are not drawn`] : []),
    ...(nodesLeftOut > 0 ? [`${grouped(nodesLeftOut)} more nodes are not drawn`] : []),
    ...(omitted > 0 ? [`${grouped(omitted)} events were not recorded`] : []),
  ].join(', ');
}

/** What roles and faults are made of. */
const LASTING: ReadonlySet<string> = new Set(['state', 'fault', 'up', 'down']);

function spansOf(node: number, trace: ShownTrace, colours: ReadonlyMap<string, string>, scale: Scale): Span[] {
  const { xOf, laneHeightPx, bandHeightPx } = scale;
  const { fromUs: firstUs, toUs: lastUs } = trace;
  const { roles, faults } = periodsOf(node, trace, colours);
  const band = { topPx: (laneHeightPx - bandHeightPx) / 2, heightPx: bandHeightPx };
  const all = [
    ...roles.map((period) => ({ ...period, ...band })),
    ...faults.map((period) => ({ ...period, topPx: 2, heightPx: laneHeightPx - 4 })),
  ];
  return all
    .filter(({ fromUs, toUs }) => toUs >= firstUs && fromUs < lastUs)
    .map(({ fromUs, toUs, topPx, heightPx, span }) => {
      const place = { fromPx: xOf(Math.max(firstUs, fromUs)), toPx: xOf(Math.min(lastUs, toUs)) };
      return { lane: node, ...place, topPx, heightPx, ...span };
    });
}

/** How far a lost message is drawn, as a part of the way. */
const LOST_AT = { loss: 0.55, partition: 0.3, down: 1, unfinished: 0.85 } as const;

const MESSAGE = { tone: 'message' } as const;
const LOST = { tone: 'message', means: 'lost message' } as const;
const COPY = { tone: 'copy', means: 'duplicate' } as const;

/** From edge to edge of the bands, so that what is written in them stays readable. A second copy is dashed. */
function arrowsOf(
  messages: readonly DrawnMessage[],
  { trace, xOf, laneHeightPx, bandHeightPx, usualDelayUs }: Scale,
): Arrow[] {
  const seen = new Set<number>();
  return messages.map((message) => {
    const { from, to, atUs, deliveredUs, lostBecause = 'loss', id, text } = message;
    const isCopy = seen.has(id);
    seen.add(id);
    const side = Math.sign(to - from) * (bandHeightPx / 2 + 1);
    const part = deliveredUs === undefined ? LOST_AT[lostBecause] : 1;
    const way = (to - from) * laneHeightPx - 2 * side;
    const start = { lane: from, xPx: xOf(atUs), yPx: laneHeightPx / 2 + side };
    const endPx = xOf(atUs + ((deliveredUs ?? atUs + usualDelayUs) - atUs) * part);
    const end = deliveredUs !== undefined ? 'arrived' : lostBecause === 'unfinished' ? 'under way' : 'lost';
    const hover = (): string => {
      const delay = deliveredUs === undefined ? '' : `, arrives ${timeText(deliveredUs - atUs)} later`;
      return `${timeText(atUs)}: ${eventWords(message, trace.names)}${delay}${isCopy ? ' (copy)' : ''}`;
    };
    return {
      from: start,
      to: { lane: to, xPx: endPx, yPx: start.yPx + way * part - (to - from) * laneHeightPx },
      look: isCopy ? COPY : end === 'lost' ? LOST : MESSAGE,
      label: () => (isCopy ? '' : oneLine(text, 40)),
      hover,
      end,
    };
  });
}

const SMALL = { tone: 'small' } as const;
const TIMER = { tone: 'timer' } as const;
const RING = { tone: 'ring' } as const;
const REQUEST = { tone: 'request', means: 'request' } as const;
const ANSWERS = {
  ok: { tone: 'answer', means: 'answer' },
  redirect: { tone: 'redirect', means: 'redirect' },
  refusal: { tone: 'refusal', means: 'refusal' },
} as const;

/** State changes and timers under the bands, requests and answers above them, a ring where a property broke. */
function markOf(event: DrawnEvent, scale: Scale): Mark | undefined {
  const { laneHeightPx, bandHeightPx } = scale;
  const topPx = (laneHeightPx - bandHeightPx) / 2;
  const bottomPx = (laneHeightPx + bandHeightPx) / 2;
  switch (event.kind) {
    case 'state':
      return event.before === undefined && event.atUs === 0
        ? undefined
        : markAt(event, event.node, SMALL, bottomPx, scale);
    case 'timer':
      return markAt(event, event.node, TIMER, bottomPx, scale);
    case 'invoke':
      return markAt(event, event.node, REQUEST, topPx - 1, scale);
    case 'complete': {
      // Many come in the same instant as a request.
      const liftPx = topPx >= 17 ? 8 : 0;
      const { status } = event.response;
      const look = status === 'ok' || status === 'redirect' ? ANSWERS[status] : ANSWERS.refusal;
      return markAt(event, event.node, look, topPx - 1 - liftPx, scale);
    }
    case 'violation':
      return event.node === undefined ? undefined : markAt(event, event.node, RING, laneHeightPx / 2, scale);
    default:
      return undefined;
  }
}

function markAt(event: DrawnEvent, lane: number, look: Mark['look'], yPx: number, { trace, xOf }: Scale): Mark {
  const hover = (): string => `${timeText(event.atUs)}: ${eventWords(event, trace.names)}`;
  return { lane, xPx: xOf(event.atUs), yPx, look, hover };
}

/** At 1, 2 or 5 times a power of ten, whatever the span. */
function ticksOf({ fromUs, toUs }: TimeWindow, stepUs: number): { readonly us: number; readonly text: string }[] {
  const [unit, unitUs] = stepUs >= 500_000 ? ['s', 1e6] : stepUs < 100 && toUs < 10_000 ? ['µs', 1] : ['ms', 1000];
  const first = Math.ceil(fromUs / stepUs);
  return Array.from({ length: Math.max(0, Math.floor(toUs / stepUs) - first + 1) }, (_, index) => {
    const us = (first + index) * stepUs;
    return { us, text: `${grouped(Math.round((us / Number(unitUs)) * 1000) / 1000)} ${unit}` };
  });
}

/** The smallest of 1, 2, 5 times a power of ten microseconds that is no shorter than `leastUs`. */
export function tickStep(leastUs: number): number {
  const least = Math.max(1, leastUs);
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5].map((factor) => factor * power).find((step) => step >= least) ?? 10 * power;
}
