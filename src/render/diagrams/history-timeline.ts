/**
 * A history as lanes: clients as lanes, operations as spans, the few that are in the wrong by themselves in colour among
 * all the others, and what the checker found: linearization points with the states between them, the operation that has
 * no place, or the cycle of transactions.
 *
 * At most 600 operations are drawn still, and 100,000 on a page; it says what is left out. It decides nothing about the
 * history.
 */
import { grouped } from '../../kernel/time-text.ts';
import type { DrawnHistory } from './drawn-history.ts';
import { oneLine } from './event-words.ts';
import { type Bar, type Effect, type Layout, layOutHistory } from './history-timeline/layout.ts';
import {
  fullSentence,
  isKeyed,
  momentWords,
  operationFacts,
  searchFields,
  valueWords,
} from './history-timeline/operation-words.ts';
import { keyOf, type ShownHistory, shownHistory } from './history-timeline/selection.ts';
import type {
  Arrow,
  Focus,
  HeadLine,
  Lane,
  LanePicture,
  Mark,
  Place,
  Span,
  Stretch,
  Tick,
} from './lanes/lane-picture.ts';
import { type RenderedLanes, renderLanes } from './lanes/render-lanes.ts';
import { PALETTE } from './palette.ts';

export interface HistoryTimelineOptions {
  readonly title?: string;
  readonly operationsMax?: number;
}

export const TIMELINE_OPERATIONS_MAX = 600;
const ROW_PX = 32;
/** Arrows need room between the rows. */
const CYCLE_ROW_PX = 76;
const STATE_ROW_PX = 26;
const BAR_PX = 22;
const NAME_LENGTH_MAX = 18;
const SENTENCE_LENGTH_MAX = 110;
const SENTENCE_LINES_MAX = 6;

export function renderHistoryTimeline(history: DrawnHistory, options: HistoryTimelineOptions = {}): RenderedLanes {
  return renderLanes(historyLanes(history, options));
}

export function historyLanes(history: DrawnHistory, options: HistoryTimelineOptions = {}): LanePicture {
  const { title = 'History', operationsMax = TIMELINE_OPERATIONS_MAX } = options;
  return shownHistoryLanes(shownHistory(history, operationsMax), title);
}

interface Drawing extends Layout {
  readonly history: ShownHistory;
  readonly finding: DrawnHistory['finding'];
  readonly lanes: readonly Lane[];
  /** Whether the first lane shows the states of the object. */
  readonly hasStates: boolean;
  readonly culprit: Bar | undefined;
  readonly stripes: ReadonlyMap<unknown, Span['stripe']>;
}

function drawingOf(history: ShownHistory): Drawing {
  const layout = layOutHistory(history);
  const { orders, rows, bars, cyclicRows } = layout;
  const hasStates = orders.length === 1 && orders[0]?.[0]?.state !== undefined;
  const clients = rows.map((process) => ({
    name: oneLine(history.processes[process] ?? `${process}`, NAME_LENGTH_MAX),
    heightPx: cyclicRows.has(process) ? CYCLE_ROW_PX : ROW_PX,
  }));
  const culprit = bars.find(({ operation }) => operation.id === history.finding.culprit);
  return {
    ...layout,
    history,
    finding: history.finding,
    lanes: [...(hasStates ? [{ name: 'state', heightPx: STATE_ROW_PX, staysUp: true } as const] : []), ...clients],
    hasStates,
    culprit,
    stripes: stripesOf(layout, culprit),
  };
}

export function shownHistoryLanes(history: ShownHistory, titleText: string): LanePicture {
  const drawing = drawingOf(history);
  const { lanes, rightPx, culprit, bars, orders } = drawing;
  const title = oneLine(titleText);
  const isProof = new Set(history.finding.proof.map(({ operation }) => operation));
  const proven = bars.filter(({ operation }) => isProof.has(operation.id));
  const told = culprit ?? proven[0];
  return {
    title,
    head: [...headOf(title, history), { text: subtitleOf(drawing), tone: 'quiet' }],
    lanes,
    lengthPx: rightPx,
    ticksOf: (stretch, gapPx) => ticksOf(drawing, stretch, gapPx),
    // The proof lies above everything else.
    spans: [
      ...bars.filter((bar) => !isProof.has(bar.operation.id)).map((bar) => barSpan(bar, false, drawing)),
      ...proven.map((bar) => barSpan(bar, true, drawing)),
      ...stateSpans(drawing),
    ],
    arrows: [...dropsOf(drawing), ...reasonArrows(drawing)],
    marks: orders.flatMap((order) => order.map((effect, index) => effectMark(effect, index, drawing))),
    // From the culprit's completion on there is no order.
    moments: culprit === undefined ? [] : [{ xPx: culprit.rightPx, isEnd: true }],
    foot: [],
    ...(told === undefined ? {} : { focus: focusOn(told, proven, drawing) }),
  };
}

function focusOn(bar: Bar, proven: readonly Bar[], drawing: Drawing): Focus {
  const fromPx = Math.min(bar.leftPx, ...proven.map(({ leftPx }) => leftPx));
  const toPx = Math.max(bar.rightPx, ...proven.map(({ rightPx }) => rightPx));
  return { fromPx, toPx, lane: laneOf(bar, drawing) };
}

function headOf(title: string, { finding }: ShownHistory): HeadLine[] {
  const tone = finding.verdict === 'violated' ? 'alarm' : 'plain';
  const lines = wrap(fullSentence(finding.sentence), SENTENCE_LENGTH_MAX, SENTENCE_LINES_MAX);
  return [{ text: title, tone: 'title' }, ...lines.map((text) => ({ text, tone }) as const)];
}

/** Breaks between words; what is longer than the last line ends in an ellipsis. */
function wrap(text: string, lengthMax: number, linesMax: number): readonly string[] {
  const lines: string[] = [];
  let rest = oneLine(text, lengthMax * linesMax);
  while (rest.length > lengthMax && lines.length < linesMax - 1) {
    const space = rest.lastIndexOf(' ', lengthMax);
    const end = space > 0 ? space : lengthMax;
    lines.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return [...lines, oneLine(rest, lengthMax)];
}

function subtitleOf({ rows, history: { operations, later, farther } }: Drawing): string {
  const leftOut = [
    ...(later > 0 ? [`${grouped(later)} of clients that started after the violation`] : []),
    ...(farther > 0 ? [`${grouped(farther)} farther away from the violation`] : []),
  ];
  return [
    `${grouped(operations.length)} operations of ${rows.length} clients.`,
    ...(leftOut.length > 0 ? [`Not drawn: ${leftOut.join(', ')}.`] : []),
    'Time runs to the right, not to scale.',
  ].join(' ');
}

/**
 * By key: the culprit's first, then in the order of appearance, as far as there are colours. None when there is one key
 * at most.
 */
function stripesOf({ bars }: Layout, culprit: Bar | undefined): ReadonlyMap<unknown, Span['stripe']> {
  const first = culprit?.operation.key;
  const keys = new Map(isKeyed(first) ? [[keyOf(first), first]] : []);
  for (const { operation } of bars) {
    if (keys.size > PALETTE.length) break;
    if (isKeyed(operation.key)) keys.set(keyOf(operation.key), operation.key);
  }
  const stripeOf = (key: unknown, place: number) =>
    ({ colour: PALETTE[place] ?? '', means: `key ${oneLine(valueWords(key), 24)}` }) as const;
  const shown = keys.size < 2 ? [] : [...keys].slice(0, PALETTE.length);
  return new Map(shown.map(([name, key], place) => [name, stripeOf(key, place)]));
}

/** Times or, where the source has none, lines; and how much is left out where events are not drawn. */
function ticksOf({ moments, history }: Drawing, { fromPx, toPx }: Stretch, gapPx: number): readonly Tick[] {
  let last = -Infinity;
  const ticks: Tick[] = [];
  for (const { xPx, skipped, bar, isEnd } of moments) {
    if (xPx > toPx) break;
    if (xPx < fromPx || xPx - last < (skipped > 0 ? gapPx / 2 : gapPx)) continue;
    const { invokedNs, completedNs, invokedLine, completedLine } = bar.operation;
    const ns = isEnd ? completedNs : invokedNs;
    const line = isEnd ? completedLine : invokedLine;
    const words = momentWords(ns, ns === undefined ? line : undefined, history.startNs);
    const text = skipped > 0 ? `${grouped(skipped)} events not drawn` : words;
    if (text === '') continue;
    last = xPx;
    ticks.push({ xPx: skipped > 0 ? xPx - 20 : xPx, text });
  }
  return ticks;
}

function laneOf({ row }: Pick<Bar, 'row'>, { hasStates }: Pick<Drawing, 'hasStates'>): number {
  return row + (hasStates ? 1 : 0);
}

function topOf(bar: Bar, { lanes, hasStates }: Drawing): number {
  return ((lanes[laneOf(bar, { hasStates })]?.heightPx ?? 0) - BAR_PX) / 2;
}

const CULPRIT = { tone: 'alarm', means: 'has no place in any order' } as const;
const PROOF = { tone: 'strong', means: 'enough to prove it' } as const;
const CYCLE = { tone: 'strong', means: 'the cycle' } as const;
const OPEN = { tone: 'plain', means: 'never completed' } as const;
const OTHER = { tone: 'plain', means: 'other operations' } as const;

function barSpan(bar: Bar, isProof: boolean, drawing: Drawing): Span {
  const { operation, label, isElsewhere, leftPx, rightPx } = bar;
  const { finding, history, stripes } = drawing;
  const isOpen = operation.outcome === 'open';
  const proves = finding.edges.length > 0 ? CYCLE : PROOF;
  return {
    lane: laneOf(bar, drawing),
    fromPx: leftPx,
    toPx: rightPx,
    topPx: topOf(bar, drawing),
    heightPx: BAR_PX,
    look: operation.id === finding.culprit ? CULPRIT : isProof ? proves : isOpen ? OPEN : OTHER,
    labels: isElsewhere ? NO_LABELS : [label],
    hover: () => operationFacts(operation, history),
    fields: () => searchFields(operation, history.processes),
    stripe: stripes.get(keyOf(operation.key)),
    isOpen,
    id: `op-${operation.id}`,
    singled: isElsewhere ? 'ln-elsewhere' : operation.outcome === 'failed' ? 'ln-failed' : undefined,
  };
}

const NO_LABELS: readonly string[] = [];

/** On the lower edge of the bar, so that its label stays free; on the line of an open operation that takes effect late. */
function effectPlace({ bar, xPx }: Effect, drawing: Drawing): Place {
  const yPx = topOf(bar, drawing) + (xPx > bar.rightPx ? BAR_PX / 2 : BAR_PX);
  return { lane: laneOf(bar, drawing), xPx, yPx };
}

function effectMark(effect: Effect, index: number, drawing: Drawing): Mark {
  const { state } = effect;
  const after = (): string => (state === undefined ? '' : `; the object is then ${oneLine(state)}`);
  return {
    ...effectPlace(effect, drawing),
    look: { tone: 'effect', means: 'takes effect, in one possible order' },
    hover: () => `takes effect as number ${index + 1} in this order${after()}`,
  };
}

/** The effects that change the object. */
function changesOf({ orders, hasStates }: Drawing): Effect[] {
  return hasStates ? (orders[0] ?? []).filter(({ state }, index, order) => state !== order[index - 1]?.state) : [];
}

/** Each lasts until the next operation that changes the object. */
function stateSpans(drawing: Drawing): Span[] {
  const endPx = drawing.culprit?.rightPx ?? drawing.rightPx;
  return changesOf(drawing).map(({ state = '', xPx }, index, changes) => ({
    lane: 0,
    fromPx: xPx,
    toPx: changes[index + 1]?.xPx ?? endPx,
    topPx: 3,
    heightPx: 18,
    look: { tone: 'state' },
    labels: [oneLine(state)],
    hover: () => oneLine(state),
  }));
}

/** From a state down to the operation that made it. */
function dropsOf(drawing: Drawing): Arrow[] {
  return changesOf(drawing).map((effect) => ({
    from: { lane: 0, xPx: effect.xPx, yPx: 21 },
    to: effectPlace(effect, drawing),
    look: { tone: 'link' },
    end: 'under way',
  }));
}

/**
 * Why one operation comes before another. Arrows down leave and arrive in the left part of the bars and arrows up in the
 * right part, so that two between the same bars stay apart.
 */
function reasonArrows(drawing: Drawing): Arrow[] {
  const bars = new Map(drawing.bars.map((bar) => [bar.operation.id, bar]));
  return drawing.finding.edges.flatMap((edge): Arrow[] => {
    const from = bars.get(edge.from);
    const to = bars.get(edge.to);
    if (from === undefined || to === undefined) return [];
    const part = from.row < to.row ? 0.3 : 0.7;
    const place = (bar: Bar, isBelow: boolean): Place => ({
      lane: laneOf(bar, drawing),
      xPx: bar.leftPx + (bar.rightPx - bar.leftPx) * part,
      yPx: topOf(bar, drawing) + (isBelow ? BAR_PX : 0),
    });
    const ends = { from: place(from, from.row < to.row), to: place(to, from.row > to.row) };
    return [{ ...ends, look: { tone: 'reason' }, label: () => edge.kind, hover: () => edge.reason, end: 'arrived' }];
  });
}
