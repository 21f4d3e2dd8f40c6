/**
 * Where operations lie: a row for each client, and a column for each event, as far from the one before as the labels
 * between need. So time runs to the right, but not to scale: no label is cut or covered, however long the store was
 * idle or however fast it answered.
 */
import type { DrawnEffect, DrawnOperation } from '../drawn-history.ts';
import { oneLine } from '../event-words.ts';
import { textWidthPx } from '../xml.ts';
import { operationWords } from './operation-words.ts';
import { keyOf, type ShownHistory } from './selection.ts';

export interface Bar {
  readonly operation: DrawnOperation;
  readonly label: string;
  /** On another key than the culprit: keys are independent, so it is drawn small. */
  readonly isElsewhere: boolean;
  readonly row: number;
  readonly leftPx: number;
  /** Of an open operation: as far as its label needs. */
  readonly rightPx: number;
}

/** A moment at which an operation takes effect. */
export interface Effect extends DrawnEffect {
  readonly bar: Bar;
  readonly xPx: number;
}

export interface Moment {
  readonly event: number;
  readonly xPx: number;
  readonly bar: Bar;
  readonly isEnd: boolean;
  /** Events between this one and the one before it that are not drawn. */
  readonly skipped: number;
}

export interface Layout {
  readonly bars: readonly Bar[];
  readonly moments: readonly Moment[];
  readonly orders: readonly (readonly Effect[])[];
  /** Numbers of the clients that have a row, from the top. */
  readonly rows: readonly number[];
  /** Those of them that a cycle passes. */
  readonly cyclicRows: ReadonlySet<number>;
  readonly rightPx: number;
}

export const LABEL_FONT_PX = 12;
const EVENT_GAP_PX = 9;
const ELSEWHERE_GAP_PX = 3;
const EFFECT_GAP_PX = 9;
const BREAK_PX = 26;
const LABEL_LENGTH_MAX = 26;
/** Beside a cycle, whose transactions are long already. */
const CYCLE_LABEL_LENGTH_MAX = 12;
const PROOF_LABEL_LENGTH_MAX = 48;
/** Open operations have no event at their end; the last ones still need room. */
const TAIL_PX = 60;

interface Draft extends Bar {
  leftPx: number;
  rightPx: number;
}

interface Slot {
  readonly event: number;
  readonly bar: Draft;
  readonly isEnd: boolean;
}

export function layOutHistory(history: ShownHistory): Layout {
  const cyclicRows = clientsInCycle(history);
  const rows = rowsOf(history, cyclicRows);
  const bars = draftBars(history, rows);
  const slots = slotsOf(bars);
  const orders = history.finding.orders.map((order) => placeEffects(order, bars, slots, history.finding.culprit));
  const effectsAfter = new Map<number, number>();
  for (const { slot } of orders.flat()) effectsAfter.set(slot, (effectsAfter.get(slot) ?? 0) + 1);
  const moments: Moment[] = [];
  let xPx = 0;
  slots.forEach(({ event, bar, isEnd }, index) => {
    const skipped = history.farther > 0 && index > 0 ? event - (slots[index - 1]?.event ?? 0) - 1 : 0;
    xPx +=
      (bar.isElsewhere ? ELSEWHERE_GAP_PX : EVENT_GAP_PX) +
      EFFECT_GAP_PX * (effectsAfter.get(index - 1) ?? 0) +
      (skipped > 0 ? BREAK_PX : 0);
    if (isEnd) xPx = Math.max(xPx, bar.leftPx + widthOf(bar));
    if (isEnd) bar.rightPx = xPx;
    else [bar.leftPx, bar.rightPx] = [xPx, xPx + widthOf(bar)];
    moments.push({ event, xPx, bar, isEnd, skipped });
  });
  const rightPx = bars.reduce((last, bar) => Math.max(last, bar.rightPx), xPx) + TAIL_PX;
  return { bars, moments, rows, cyclicRows, rightPx, orders: orders.map((order) => spread(order, moments)) };
}

function clientsInCycle({ finding, operations }: ShownHistory): ReadonlySet<number> {
  const cyclic = new Set(finding.edges.flatMap(({ from, to }) => [from, to]));
  return new Set(operations.filter(({ id }) => cyclic.has(id)).map(({ process }) => process));
}

/**
 * Clients by number where all names are numbers, else as they stand; those of a cycle come first, so that its arrows
 * are short.
 */
function rowsOf({ processes, operations }: ShownHistory, first: ReadonlySet<number>): readonly number[] {
  const rows = [...new Set(operations.map(({ process }) => process))];
  const areNumbers = rows.every((process) => /^\d+$/.test(processes[process] ?? ''));
  const rank = (process: number): number => (areNumbers ? Number(processes[process]) : process);
  return rows.sort((a, b) => Number(first.has(b)) - Number(first.has(a)) || rank(a) - rank(b));
}

function draftBars({ finding, operations }: ShownHistory, rows: readonly number[]): Draft[] {
  const proof = new Map(finding.proof.map(({ operation, name }) => [operation, name]));
  const culprit = operations.find(({ id }) => id === finding.culprit);
  const lengthMaxOfOthers = finding.edges.length > 0 ? CYCLE_LABEL_LENGTH_MAX : LABEL_LENGTH_MAX;
  const culpritKey = keyOf(culprit?.key);
  const rowOf = new Map(rows.map((process, row) => [process, row]));
  return operations.map((operation) => {
    const name = proof.get(operation.id);
    const lengthMax = proof.has(operation.id) ? PROOF_LABEL_LENGTH_MAX : lengthMaxOfOthers;
    const words = oneLine(operationWords(operation), lengthMax);
    const label = name === undefined ? words : `${name}: ${words}`;
    const isElsewhere = culprit !== undefined && culpritKey !== keyOf(operation.key);
    return { operation, label, isElsewhere, row: rowOf.get(operation.process) ?? 0, leftPx: 0, rightPx: 0 };
  });
}

function widthOf({ label, isElsewhere }: Bar): number {
  if (isElsewhere) return 2 * ELSEWHERE_GAP_PX;
  return textWidthPx(label, LABEL_FONT_PX + 0.6) + 18;
}

function slotsOf(bars: readonly Draft[]): readonly Slot[] {
  const slots = bars.flatMap((bar) => [
    { event: bar.operation.invoked, bar, isEnd: false },
    ...(bar.operation.completed === Infinity ? [] : [{ event: bar.operation.completed, bar, isEnd: true }]),
  ]);
  return slots.sort((a, b) => a.event - b.event || Number(a.isEnd) - Number(b.isEnd));
}

interface PlacedEffect extends DrawnEffect {
  readonly bar: Bar;
  /** It takes effect between this event and the next. */
  readonly slot: number;
}

/**
 * Each effect lies half way between the earliest and the latest moment that the order leaves it: both only grow along
 * the order, so their middle does.
 */
function placeEffects(
  order: readonly DrawnEffect[],
  bars: readonly Bar[],
  slots: readonly Slot[],
  culprit: number | undefined,
): readonly PlacedEffect[] {
  const byOperation = new Map(bars.map((bar) => [bar.operation.id, bar]));
  const starts = new Map<Bar, number>();
  const ends = new Map<Bar, number>();
  for (const [index, { bar, isEnd }] of slots.entries()) (isEnd ? ends : starts).set(bar, index);
  const culpritBar = byOperation.get(culprit ?? -1);
  const last = (culpritBar === undefined ? undefined : ends.get(culpritBar)) ?? slots.length;
  const drawn = order.flatMap((effect) => {
    const bar = byOperation.get(effect.operation);
    return bar === undefined ? [] : [{ ...effect, bar }];
  });
  const latest: number[] = [];
  let bound = last - 1;
  for (const { bar } of drawn.toReversed()) {
    bound = Math.min(bound, (ends.get(bar) ?? last) - 1);
    latest.push(bound);
  }
  let earliest = 0;
  return drawn.map((effect, index) => {
    earliest = Math.max(earliest, starts.get(effect.bar) ?? 0);
    return { ...effect, slot: Math.floor((earliest + (latest[drawn.length - 1 - index] ?? earliest)) / 2) };
  });
}

/** Effects between the same two events stand side by side. */
function spread(order: readonly PlacedEffect[], moments: readonly Moment[]): readonly Effect[] {
  const used = new Map<number, number>();
  return order.map(({ slot, ...effect }) => {
    const place = (used.get(slot) ?? 0) + 1;
    used.set(slot, place);
    return { ...effect, xPx: (moments[slot]?.xPx ?? 0) + place * EFFECT_GAP_PX };
  });
}
