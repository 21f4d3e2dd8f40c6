/** Selects rows of a line index by corrected time, node and level. A scan takes about 10 ns per row. */
import { isInPeriod, type Period } from '../model/period.ts';
import type { Level } from '../syntax/level.ts';
import { CONTINUES, type IndexPage, PAGE_ROWS, TEMPLATE_SHIFT, WRITER_MASK } from './line-index.ts';
import type { LogWriter, SourceLog } from './source-log.ts';
import type { ClockOffset } from './timeline/clock-offsets.ts';

export interface IndexedWriter {
  readonly node: number;
  /** Converts the writer's clock to the corrected clock. */
  readonly shiftMs: number;
  /** The corrected time of the lines before the first timestamp; `UNDATED` if the writer has none. */
  readonly firstMs: number;
}

/** Sorts after every timestamp. */
export const UNDATED = Number.MAX_VALUE;

export interface RowFilter {
  readonly period?: Period | undefined;
  readonly nodes?: ReadonlySet<number> | undefined;
  readonly levelMin?: Level | undefined;
}

export interface IndexedRows {
  readonly pages: readonly IndexPage[];
  /** The level of each template. */
  readonly levels: readonly Level[];
}

/** Consecutive rows of one log. */
export interface RowRange {
  readonly from: number;
  readonly until: number;
  readonly writers: readonly IndexedWriter[];
}

/** The part of an incident that dates its rows. */
export interface RowSource {
  readonly logs: readonly SourceLog[];
  readonly writers: readonly {
    readonly sources: readonly number[];
    readonly position: number;
    readonly writer: LogWriter;
    readonly offset: ClockOffset;
  }[];
}

/** Returns the rows of each log. The node is -1 for a log that has neither timestamps nor known messages. */
export function rowRangesOf({ logs, writers }: RowSource): readonly RowRange[] {
  const pairs = writers
    .flatMap(({ sources, position }, node) => sources.map((source) => ({ source, node, position })))
    .sort((a, b) => a.position - b.position);
  const nodesBySource = Map.groupBy(pairs, ({ source }) => source);
  return logs.map(({ rows: { from, until, firstMs }, writers: own }, source) => ({
    from,
    until,
    writers: own.map(({ clock }, writer): IndexedWriter => {
      const node = nodesBySource.get(source)?.[writer]?.node ?? -1;
      if (clock.firstMs === undefined) return { node, shiftMs: 0, firstMs: UNDATED };
      const startMs = clock.firstMs - (writers[node]?.offset.offsetMs ?? 0);
      return { node, shiftMs: startMs - (firstMs[writer] ?? 0), firstMs: startMs };
    }),
  }));
}

export function correctedMs(ownMs: number, { firstMs, shiftMs }: IndexedWriter): number {
  return Number.isNaN(ownMs) || firstMs === UNDATED ? firstMs : ownMs + shiftMs;
}

export type RowVisitor = (row: number, timeMs: number, template: number, node: number) => void;

export function scanRows(
  { pages, levels }: IndexedRows,
  { from, until, writers }: RowRange,
  { period, nodes, levelMin = 0 }: RowFilter,
  visit: RowVisitor,
): void {
  if (nodes !== undefined && !writers.some(({ node }) => nodes.has(node))) return;
  for (let row = from; row < until;) {
    const { times, kinds } = pages[Math.floor(row / PAGE_ROWS)] as IndexPage;
    const pageEnd = Math.min(until, row - (row % PAGE_ROWS) + PAGE_ROWS);
    for (; row < pageEnd; row++) {
      const kind = kinds[row & (PAGE_ROWS - 1)] as number;
      const template = kind >>> TEMPLATE_SHIFT;
      if (levelMin > 0 && (levels[template] as Level) < levelMin) continue;
      const writer = writers[kind & WRITER_MASK] as IndexedWriter;
      const timeMs = correctedMs(times[row & (PAGE_ROWS - 1)] as number, writer);
      if (period !== undefined && (timeMs === UNDATED || !isInPeriod(period, timeMs))) continue;
      if (nodes === undefined || writers.length === 1 || nodes.has(writer.node))
        visit(row, timeMs, template, writer.node);
    }
  }
}

/** A longer record loses its further lines. */
export const RECORD_LINES_MAX = 2000;
/** Other writers may interleave this many lines with those of a record. */
export const INTERLEAVED_LINES_MAX = 2000;

export function isContinuation(pages: readonly IndexPage[], row: number): boolean {
  return (kindAt(pages, row) & CONTINUES) !== 0;
}

/** Returns the rows before `until` that continue the record of this row. */
export function continuationRows(pages: readonly IndexPage[], row: number, until: number): number[] {
  const rows: number[] = [];
  const writer = kindAt(pages, row) & WRITER_MASK;
  for (let next = row + 1; next < until && next <= (rows.at(-1) ?? row) + INTERLEAVED_LINES_MAX; next++) {
    const kind = kindAt(pages, next);
    if ((kind & WRITER_MASK) !== writer) continue;
    if ((kind & CONTINUES) === 0 || rows.push(next) === RECORD_LINES_MAX) break;
  }
  return rows;
}

function kindAt(pages: readonly IndexPage[], row: number): number {
  return pages[Math.floor(row / PAGE_ROWS)]?.kinds[row & (PAGE_ROWS - 1)] ?? 0;
}

export interface RangeStats {
  count: number;
  minMs: number;
  maxMs: number;
}

export function statsOf(index: IndexedRows, range: RowRange, filter: RowFilter): RangeStats {
  const [writer] = range.writers;
  const isUnfiltered = filter.period === undefined && filter.nodes === undefined && (filter.levelMin ?? 0) === 0;
  if (isUnfiltered && writer !== undefined && range.writers.length === 1) return statsOfAll(index, range, writer);
  const stats = { count: 0, minMs: Number.POSITIVE_INFINITY, maxMs: Number.NEGATIVE_INFINITY };
  scanRows(index, range, filter, (_, timeMs) => {
    stats.count++;
    if (timeMs < stats.minMs) stats.minMs = timeMs;
    if (timeMs > stats.maxMs) stats.maxMs = timeMs;
  });
  return stats;
}

/** Reads only the times, which is several times faster than visiting each row. */
function statsOfAll({ pages }: IndexedRows, { from, until }: RowRange, writer: IndexedWriter): RangeStats {
  const { firstMs, shiftMs } = writer;
  let minMs = Number.POSITIVE_INFINITY;
  let maxMs = Number.NEGATIVE_INFINITY;
  for (let row = from; row < until;) {
    const { times } = pages[Math.floor(row / PAGE_ROWS)] as IndexPage;
    const pageEnd = Math.min(until, row - (row % PAGE_ROWS) + PAGE_ROWS);
    for (; row < pageEnd; row++) {
      const ownMs = times[row & (PAGE_ROWS - 1)] as number;
      const timeMs = Number.isNaN(ownMs) ? firstMs : ownMs + shiftMs;
      if (timeMs < minMs) minMs = timeMs;
      if (timeMs > maxMs) maxMs = timeMs;
    }
  }
  return { count: until - from, minMs, maxMs };
}
