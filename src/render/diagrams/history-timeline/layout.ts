/**
 * Lays out operations with a row per client and a column per event, spaced to fit the labels. Time runs to the right
 * but not to scale, so labels are never truncated or covered, however long the store was idle or however fast it
 * responded.
 */

import { oneLine } from '../describe-event.ts';
import type { DiagramEffect, DiagramOperation } from '../history-data.ts';
import { textWidthPx } from '../xml.ts';
import { operationLabel } from './describe-operation.ts';
import { keyOf, type VisibleHistory } from './selection.ts';

export interface Bar {
  readonly operation: DiagramOperation;
  readonly label: string;
  /**
   * Whether the operation is on a different key than the culprit. Keys are independent, so such bars are rendered
   * small.
   */
  readonly isOtherKey: boolean;
  readonly row: number;
  readonly leftPx: number;
  /** A pending operation extends only as far as its label needs. */
  readonly rightPx: number;
}

/** A linearization point. */
export interface Effect extends DiagramEffect {
  readonly bar: Bar;
  readonly xPx: number;
}

export interface Moment {
  readonly event: number;
  readonly xPx: number;
  readonly bar: Bar;
  readonly isEnd: boolean;
  /** The number of omitted events since the previous moment. */
  readonly skipped: number;
}

export interface Layout {
  readonly bars: readonly Bar[];
  readonly moments: readonly Moment[];
  readonly orders: readonly (readonly Effect[])[];
  /** The client index of each row, from the top. */
  readonly rows: readonly number[];
  /** The clients that are part of the cycle. */
  readonly cyclicRows: ReadonlySet<number>;
  readonly rightPx: number;
}

export const LABEL_FONT_PX = 12;
const EVENT_GAP_PX = 9;
const OTHER_KEY_GAP_PX = 3;
const EFFECT_GAP_PX = 9;
const BREAK_PX = 26;
const PROOF_ROWS_MAX = 6;
const LABEL_LENGTH_MAX = 26;
/** Shorter labels for other operations if there is a cycle, whose own labels are already long. */
const CYCLE_LABEL_LENGTH_MAX = 12;
const PROOF_LABEL_LENGTH_MAX = 48;
/** Right padding for pending operations, which have no end event. */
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

export function layOutHistory(history: VisibleHistory): Layout {
  const cyclicRows = clientsInCycle(history);
  const rows = rowsOf(history);
  const bars = draftBars(history, rows);
  const slots = slotsOf(bars);
  const orders = history.finding.orders.map((order) => placeEffects(order, bars, slots, history.finding.culprit));
  const effectsAfter = new Map<number, number>();
  for (const { slot } of orders.flat()) effectsAfter.set(slot, (effectsAfter.get(slot) ?? 0) + 1);
  const moments: Moment[] = [];
  let xPx = 0;
  slots.forEach(({ event, bar, isEnd }, index) => {
    const skipped = history.omittedDistant > 0 && index > 0 ? event - (slots[index - 1]?.event ?? 0) - 1 : 0;
    xPx +=
      (bar.isOtherKey ? OTHER_KEY_GAP_PX : EVENT_GAP_PX) +
      EFFECT_GAP_PX * (effectsAfter.get(index - 1) ?? 0) +
      (skipped > 0 ? BREAK_PX : 0);
    if (isEnd) xPx = Math.max(xPx, bar.leftPx + widthOf(bar));
    if (isEnd) {
      bar.rightPx = xPx;
    } else {
      bar.leftPx = xPx;
      bar.rightPx = xPx + widthOf(bar);
    }
    moments.push({ event, xPx, bar, isEnd, skipped });
  });
  const rightPx = bars.reduce((last, bar) => Math.max(last, bar.rightPx), xPx) + TAIL_PX;
  return { bars, moments, rows, cyclicRows, rightPx, orders: orders.map((order) => spread(order, moments)) };
}

function clientsInCycle({ finding, operations }: VisibleHistory): ReadonlySet<number> {
  const cyclic = new Set(finding.edges.flatMap(({ from, to }) => [from, to]));
  return new Set(operations.filter(({ id }) => cyclic.has(id)).map(({ process }) => process));
}

/**
 * The clients of the proof come first, so that the first view shows them together. Then come the clients that used the
 * culprit's key during the proof. Within a group, clients are sorted numerically if all names are like `7` or `c7`, and by index
 * otherwise.
 */
function rowsOf({ processes, operations, finding }: VisibleHistory): readonly number[] {
  const proofIds = new Set([
    finding.culprit,
    ...finding.proof.map(({ operation }) => operation),
    ...finding.edges.map(({ from }) => from),
  ]);
  const proof = operations.filter(({ id }) => proofIds.has(id));
  const culprit = proof.find(({ id }) => id === finding.culprit);
  const isNearby = ({ key, invoked, completed }: DiagramOperation): boolean =>
    culprit !== undefined &&
    keyOf(key) === keyOf(culprit.key) &&
    invoked <= culprit.completed &&
    completed >= (proof[0]?.invoked ?? 0);
  const first = new Set(proof.map(({ process }) => process));
  const second = new Set(operations.filter(isNearby).map(({ process }) => process));
  const group = (process: number): number => (first.has(process) ? 0 : second.has(process) ? 1 : 2);
  const rows = [...new Set(operations.map(({ process }) => process))];
  const areNumbers = rows.every((process) => /^c?\d+$/.test(processes[process] ?? ''));
  const rank = (process: number): number => (areNumbers ? Number(processes[process]?.replace('c', '')) : process);
  // A long proof may not fit in the first view, so the culprit's client then leads it.
  const top = first.size > PROOF_ROWS_MAX ? culprit?.process : undefined;
  return rows.sort((a, b) => Number(b === top) - Number(a === top) || group(a) - group(b) || rank(a) - rank(b));
}

function draftBars({ finding, operations }: VisibleHistory, rows: readonly number[]): Draft[] {
  const proof = new Map(finding.proof.map(({ operation, name }) => [operation, name]));
  const culprit = operations.find(({ id }) => id === finding.culprit);
  const lengthMaxOfOthers = finding.edges.length > 0 ? CYCLE_LABEL_LENGTH_MAX : LABEL_LENGTH_MAX;
  const culpritKey = keyOf(culprit?.key);
  const rowOf = new Map(rows.map((process, row) => [process, row]));
  return operations.map((operation) => {
    const name = proof.get(operation.id);
    const lengthMax = proof.has(operation.id) ? PROOF_LABEL_LENGTH_MAX : lengthMaxOfOthers;
    const description = oneLine(operationLabel(operation), lengthMax);
    const label = name === undefined ? description : `${name}: ${description}`;
    const isOtherKey = culprit !== undefined && culpritKey !== keyOf(operation.key);
    return { operation, label, isOtherKey, row: rowOf.get(operation.process) ?? 0, leftPx: 0, rightPx: 0 };
  });
}

function widthOf({ label, isOtherKey }: Bar): number {
  if (isOtherKey) return 2 * OTHER_KEY_GAP_PX;
  return textWidthPx(label, LABEL_FONT_PX + 0.6) + 18;
}

function slotsOf(bars: readonly Draft[]): readonly Slot[] {
  const slots = bars.flatMap((bar) => [
    { event: bar.operation.invoked, bar, isEnd: false },
    ...(bar.operation.completed === Infinity ? [] : [{ event: bar.operation.completed, bar, isEnd: true }]),
  ]);
  return slots.sort((a, b) => a.event - b.event || Number(a.isEnd) - Number(b.isEnd));
}

interface PlacedEffect extends DiagramEffect {
  readonly bar: Bar;
  /** The operation takes effect between this event and the next. */
  readonly slot: number;
}

/**
 * Places each effect halfway between the earliest and latest slots that the order allows. Both bounds are monotonic
 * along the order, so the midpoint is too.
 */
function placeEffects(
  order: readonly DiagramEffect[],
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
  const visible = order.flatMap((effect) => {
    const bar = byOperation.get(effect.operation);
    return bar === undefined ? [] : [{ ...effect, bar }];
  });
  const latest: number[] = [];
  let bound = last - 1;
  for (const { bar } of visible.toReversed()) {
    bound = Math.min(bound, (ends.get(bar) ?? last) - 1);
    latest.push(bound);
  }
  let earliest = 0;
  return visible.map((effect, index) => {
    earliest = Math.max(earliest, starts.get(effect.bar) ?? 0);
    return { ...effect, slot: Math.floor((earliest + (latest[visible.length - 1 - index] ?? earliest)) / 2) };
  });
}

/** Spaces out effects that fall between the same two events. */
function spread(order: readonly PlacedEffect[], moments: readonly Moment[]): readonly Effect[] {
  const used = new Map<number, number>();
  return order.map(({ slot, ...effect }) => {
    const position = (used.get(slot) ?? 0) + 1;
    used.set(slot, position);
    return { ...effect, xPx: (moments[slot]?.xPx ?? 0) + position * EFFECT_GAP_PX };
  });
}
