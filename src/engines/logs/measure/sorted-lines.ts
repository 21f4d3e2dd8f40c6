/**
 * Sorts the lines of each group by time. A line takes 8 bytes: one number holds its time and its row, so that a native
 * sort orders both.
 */

import type { CitedLine } from '../model/event.ts';
import type { Span } from '../model/time-index.ts';
import type { RecordTable } from '../table/record-table.ts';
import { UNDATED } from '../table/scan-rows.ts';
import { UNDATED_MS } from '../table/timeline/log-times.ts';

/** Oldest first. */
export interface SortedLines {
  readonly count: number;
  readonly timeAt: (position: number) => number;
  readonly lineAt: (position: number) => CitedLine;
}

export type Visit<Group> = (group: Group, row: number, timeMs: number, node: number) => void;

interface Tally {
  count: number;
  /** The place of its next line. */
  next: number;
  isDated: boolean;
  readonly byNode: Map<number, number>;
}

/** Above `ROWS_MAX`, which leaves 28 bits for the time: milliseconds for three days, and coarser steps beyond. */
const ROWS = 2 ** 25;
const TIME_STEPS = 2 ** 28 - 1;

/**
 * `scan` runs twice. `nodes` has the writers of a group, most lines first. `findJoined` returns sets of groups, whose lines
 * then belong to the first of each.
 */
export function sortLines<Group>(
  table: RecordTable,
  scan: (visit: Visit<Group>) => void,
  findJoined: (counts: ReadonlyMap<Group, number>) => readonly (readonly Group[])[] = () => [],
): ReadonlyMap<Group, SortedLines & { readonly nodes: readonly number[] }> {
  let [fromMs, untilMs] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  const found = new Map<Group, Tally>();
  scan((group, _, timeMs, node) => {
    const own = found.get(group) ?? { count: 0, next: 0, isDated: false, byNode: new Map<number, number>() };
    if (own.count++ === 0) found.set(group, own);
    own.byNode.set(node, (own.byNode.get(node) ?? 0) + 1);
    if (timeMs === UNDATED) return;
    own.isDated = true;
    if (timeMs < fromMs) fromMs = timeMs;
    if (timeMs > untilMs) untilMs = timeMs;
  });
  const tallies = new Map(found);
  for (const [first, ...others] of findJoined(new Map([...found].map(([group, { count }]) => [group, count])))) {
    const kept = found.get(first as Group) as Tally;
    for (const other of others) {
      const { count, byNode } = found.get(other) as Tally;
      kept.count += count;
      for (const [node, lines] of byNode) kept.byNode.set(node, (kept.byNode.get(node) ?? 0) + lines);
      found.delete(other);
      tallies.set(other, kept);
    }
  }
  let rows = 0;
  for (const own of found.values()) [own.next, rows] = [rows, rows + own.count];
  const keys = new Float64Array(rows);
  const stepMs = Math.max(1, (untilMs - fromMs) / TIME_STEPS);
  if (rows > 0)
    scan((group, row, timeMs) => {
      const own = tallies.get(group) as Tally;
      keys[own.next++] = (timeMs === UNDATED ? 0 : Math.floor((timeMs - fromMs) / stepMs)) * ROWS + row;
    });
  return new Map(
    [...found].map(([group, { count, next, isDated, byNode }]) => {
      const own = keys.subarray(next - count, next).sort();
      const timeAt = (at: number): number =>
        isDated ? fromMs + Math.floor((own[at] as number) / ROWS) * stepMs : UNDATED_MS;
      const nodes = [...byNode].sort(([one, a], [other, b]) => b - a || one - other).map(([node]) => node);
      return [group, { count, nodes, timeAt, lineAt: (at) => table.lineAt((own[at] as number) % ROWS) }];
    }),
  );
}

/** The number of lines before this time. */
export function countBefore({ count, timeAt }: Omit<SortedLines, 'lineAt'>, timeMs: number): number {
  let [low, high] = [0, count];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (timeAt(middle) < timeMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Counts the lines in equal parts of the span, whose last moment is in the last part. */
export function courseOf(lines: Omit<SortedLines, 'lineAt'>, { fromMs, untilMs }: Span, parts: number): number[] {
  const edges = Array.from({ length: parts + 1 }, (_, at) =>
    countBefore(lines, at === parts ? untilMs + 1 : fromMs + (at * (untilMs - fromMs)) / parts),
  );
  return edges.slice(1).map((edge, at) => edge - (edges[at] as number));
}

/** Returns lines that are spread evenly, with the first and the last. */
export function sampleOf({ count, lineAt }: SortedLines, size: number): CitedLine[] {
  const length = Math.min(size, count);
  return Array.from({ length }, (_, at) => lineAt(Math.round((at * (count - 1)) / Math.max(1, length - 1))));
}
