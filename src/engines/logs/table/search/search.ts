/**
 * Visits the lines that a query selects. The index decides time, node and level, so only patterns read the files, and
 * only those spans that can still contribute to the result.
 */

import type { TextFile } from '../../../../kernel/call-services.ts';
import { maskCredentials } from '../../../../kernel/credentials/mask.ts';
import type { LogContext } from '../../input/log-call.ts';
import { blocksOfSpan, type LogPart } from '../../input/log-parts.ts';
import { countLines } from '../../syntax/lines.ts';
import type { IndexedLog, IndexedLogs } from '../indexed-logs.ts';
import { type RangeStats, type RowFilter, type RowRange, type RowVisitor, scanRows, statsOf } from '../scan-rows.ts';
import type { LineMatcher } from './line-matcher.ts';
import type { NearestRows } from './nearest-rows.ts';

/** The rows from `from` to `until` are those of the span, or those of its whole log if that is not in file order. */
interface Span extends RowRange {
  /** The position among the spans of its file. */
  readonly number: number;
  /** Covers the rows that pass the filter. */
  readonly stats: RangeStats;
}

interface SearchedFile {
  readonly log: IndexedLog;
  readonly part: LogPart;
  readonly spans: readonly Span[];
}

/** About 8 MB of text. Each batch runs under its own timeout. */
const BATCH_BLOCKS = 128;
/** A pattern that needs this share of the time limit for one batch backtracks, and would not finish. */
const BATCH_SHARE = 0.25;
const SEARCH_SHARE = 0.95;
/** Enough steps to make the budget read its clock. */
const STEPS_PER_BATCH = 100_000;

export class Search {
  /** The number of lines that pass the filter, before patterns. */
  readonly candidates: number;
  /** The time of the earliest candidate. */
  readonly firstMs: number;
  /** Set once a limit has ended the search. */
  stoppedBy: 'time limit' | 'slow pattern' | undefined;
  private readonly logs: IndexedLogs;
  private readonly filter: RowFilter;
  private readonly matcher: LineMatcher | undefined;
  private readonly context: LogContext;
  /** The ranges of rows that have candidates. */
  private readonly ranges: readonly Span[];
  private readonly files: readonly SearchedFile[];

  constructor(logs: IndexedLogs, filter: RowFilter, matcher: LineMatcher | undefined, context: LogContext) {
    this.logs = logs;
    this.filter = filter;
    this.matcher = matcher;
    this.context = context;
    const byLog = logs.logs.map((log) => {
      const { firstRow, rows, parts, writers, places } = log;
      const spanOf = (from: number, until: number, number: number): Span => {
        const range = { from: firstRow + Math.min(rows, from), until: firstRow + Math.min(rows, until), writers };
        return { ...range, number, stats: statsOf(logs, range, filter) };
      };
      const whole = places === undefined ? undefined : spanOf(0, rows, 0);
      const files = parts.map((part) => {
        const { linesBefore, spanLines } = part;
        const spans = spanLines.map((lines, number) =>
          whole === undefined
            ? spanOf(linesBefore + lines, linesBefore + (spanLines[number + 1] ?? part.lines), number)
            : { ...whole, number },
        );
        return { log, part, spans: spans.filter(({ stats }) => stats.count > 0) };
      });
      return { files, ranges: whole === undefined ? files.flatMap(({ spans }) => spans) : [whole] };
    });
    this.files = byLog.flatMap(({ files }) => files);
    this.ranges = byLog.flatMap(({ ranges }) => ranges);
    const stats = this.ranges.map((span) => span.stats);
    this.candidates = stats.reduce((sum, { count }) => sum + count, 0);
    this.firstMs = stats.reduce((first, { minMs }) => Math.min(first, minMs), Number.POSITIVE_INFINITY);
  }

  visitAll(visit: RowVisitor): void {
    this.visitSpans(
      (spans) => spans,
      () => true,
      visit,
    );
  }

  collect(nearest: NearestRows): void {
    const isWanted = ({ stats, from, until }: Span): boolean => nearest.mayAccept(stats, from, until);
    // Visiting the nearest spans first lets the search skip most of the others.
    const order = (spans: readonly Span[]): readonly Span[] =>
      spans.toSorted((a, b) =>
        nearest.direction === 1 ? a.stats.minMs - b.stats.minMs : b.stats.maxMs - a.stats.maxMs || b.from - a.from,
      );
    this.visitSpans(order, isWanted, (row, timeMs, _, node) => nearest.add(row, timeMs, node));
  }

  private visitSpans(
    order: (spans: readonly Span[]) => readonly Span[],
    isWanted: (span: Span) => boolean,
    visit: RowVisitor,
  ): void {
    const { logs, filter, matcher } = this;
    if (matcher === undefined) {
      for (const span of order(this.ranges)) if (isWanted(span)) scanRows(logs, span, filter, visit);
      return;
    }
    for (const { log, part, spans } of this.files) {
      if (this.stoppedBy !== undefined || !spans.some(isWanted)) continue;
      const rowAt = rowFinderOf(log);
      logs.files.read(part.path, (file) => {
        const search = function* (): Generator<void> {
          for (const span of order(spans)) {
            if (!isWanted(span)) continue;
            for (const places of matchSpan(file, log, part, span.number, matcher)) {
              for (const from of places.map(rowAt).filter((row) => row >= span.from && row < span.until))
                scanRows(logs, { from, until: from + 1, writers: span.writers }, filter, visit);
              yield;
            }
          }
        };
        this.runInBatches(search(), file, part);
      });
    }
  }

  /** A regular expression cannot poll the budget, so each batch is interrupted from outside if it takes too long. */
  private runInBatches(steps: Iterator<void>, file: TextFile, { name }: LogPart): void {
    const { budget, progress, runWithTimeout } = this.context;
    let isDone = false;
    const runBatch = (): void => {
      for (let block = 0; block < BATCH_BLOCKS && !isDone; block++) isDone = steps.next().done === true;
    };
    while (!isDone && this.stoppedBy === undefined) {
      const hasBudget = budget.spend(STEPS_PER_BATCH);
      const { limitMs, share } = budget.time ?? { limitMs: undefined, share: 0 };
      const allowedShare = Math.min(BATCH_SHARE, SEARCH_SHARE - share);
      if (!hasBudget || allowedShare <= 0) this.stoppedBy = 'time limit';
      else if (limitMs === undefined || runWithTimeout === undefined) runBatch();
      else if (!runWithTimeout(runBatch, allowedShare * limitMs))
        this.stoppedBy = allowedShare === BATCH_SHARE ? 'slow pattern' : 'time limit';
      progress(file.bytesRead, file.bytes, `searching ${name}`);
    }
  }
}

/** Returns a function that converts a place to its row, or to -1 for the padding of a container. */
function rowFinderOf({ firstRow, places, parts }: IndexedLog): (place: number) => number {
  if (places === undefined) return (place) => firstRow + place - 1;
  const rows = new Float64Array(1 + parts.reduce((sum, { lines }) => sum + lines, 0)).fill(-1);
  for (const [index, place] of places.entries()) rows[place] = firstRow + index;
  return (place) => rows[place] ?? -1;
}

/** Yields the selected places of each block of a span. */
function* matchSpan(
  file: TextFile,
  log: IndexedLog,
  part: LogPart,
  span: number,
  matcher: LineMatcher,
): Generator<readonly number[]> {
  let from = part.linesBefore + (part.spanLines[span] as number) + 1;
  // Counting lines costs as much as searching them, so it waits until a later block of the span has a match.
  let uncounted: string[] = [];
  for (const block of blocksOfSpan(file, part, span)) {
    // A pattern could otherwise test a credential character by character.
    const matches = matcher.matchBlock(log.hasCredentials ? maskCredentials(block) : block);
    if (matches !== undefined || uncounted.length === UNCOUNTED_BLOCKS_MAX) {
      for (const earlier of uncounted) from += countLines(earlier);
      uncounted = [];
    }
    if (matches === undefined) uncounted.push(block);
    const first = from;
    yield matches?.selected.map((line) => first + line) ?? [];
    from += matches?.lines ?? 0;
  }
}

const UNCOUNTED_BLOCKS_MAX = 4;
