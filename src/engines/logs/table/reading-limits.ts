/**
 * Divides the time and memory of a call among its logs. Each log may use a cumulative share, so that a large first log
 * cannot keep the others from being read.
 */

import type { Budget } from '../../../kernel/budget.ts';
import { formatThousands } from '../../../kernel/format-time.ts';
import { type IndexLimit, ROWS_MAX, TEMPLATES_PER_LEVEL_MAX } from './line-index.ts';
import { WRITERS_MAX } from './log-writers.ts';
import type { ReadStep } from './read-log.ts';

/**
 * Maximum number of events and names across all logs. Each takes about 1 kB by the end of the analysis.
 */
export const ITEMS_MAX = 400_000;
const CHARACTERS_PER_STEP = 64;
/** The time that the analysis takes per item, measured on large logs of elections. */
const ANALYSIS_MS = 0.06;
/** Share of the time limit for reading plus the estimated analysis. The rest is for quoting and a safety margin. */
const READING_SHARE = 0.75;
const TIMES_SHARE = 0.4;
const SHARE_MIN = 0.2;

export type Limit = 'time limit' | 'memory limit';

export class ReadingLimits {
  private readonly budget: Budget;
  private readonly shares: readonly number[];
  /** The share of the time limit that listing and unpacking the files took. */
  private readonly startShare: number;
  private source = 0;
  private earlierItems = 0;
  private sortStartShare = 0;

  /** `sizes` are the bytes of each log, in reading order. */
  constructor(budget: Budget, sizes: readonly number[], startShare: number) {
    this.budget = budget;
    this.startShare = Math.min(READING_SHARE, startShare);
    const total = Math.max(
      1,
      sizes.reduce((sum, size) => sum + size, 0),
    );
    let bytes = 0;
    // Weight by log count as well as size: size alone would starve a small log, and is misleading for a compressed log.
    this.shares = sizes.map((size, source) => {
      bytes += size;
      const share = (bytes / total + (source + 1) / sizes.length) / 2;
      // Among thousands of logs, the share of the first ones would otherwise end at the shortest pause.
      return Math.max(share, SHARE_MIN * (1 + share));
    });
  }

  /** `earlierItems` are those that the other logs hold. */
  startLog(source: number, earlierItems: number): void {
    this.source = source;
    this.earlierItems = earlierItems;
  }

  /** Whether a read of the current log that holds this many items stays within its memory. */
  allows(items: number): boolean {
    return this.earlierItems + items <= ITEMS_MAX * (this.shares[this.source] ?? 1);
  }

  get isExhausted(): boolean {
    return this.budget.exhausted !== undefined;
  }

  /** Returns the limit that prevents this step, if any. The first step of a pass may exceed the log's share. */
  limitBefore({ characters, pass, items: own }: ReadStep, isFirst: boolean): Limit | undefined {
    if (!this.budget.spend(Math.ceil(characters / CHARACTERS_PER_STEP))) return 'time limit';
    const share = isFirst ? 1 : (this.shares[this.source] ?? 1);
    const items = this.earlierItems + own;
    if (items > ITEMS_MAX * share) return 'memory limit';
    const { limitMs, share: elapsedShare } = this.budget.time ?? { limitMs: Number.POSITIVE_INFINITY, share: 0 };
    const allowedShare = this.startShare + (READING_SHARE - this.startShare) * share;
    if (pass !== 'times')
      return elapsedShare + (ANALYSIS_MS * items) / limitMs > allowedShare ? 'time limit' : undefined;
    // Sorted lines are read again, which takes longer than collecting their times.
    if (isFirst) this.sortStartShare = elapsedShare;
    return elapsedShare > this.sortStartShare + (allowedShare - this.sortStartShare) * TIMES_SHARE
      ? 'time limit'
      : undefined;
  }
}

export function describeExceeded(limit: IndexLimit): string {
  return {
    lines: `only the first ${formatThousands(ROWS_MAX)} lines are counted and searched`,
    messages: `beyond ${formatThousands(TEMPLATES_PER_LEVEL_MAX)} distinct messages of one level, the others are not compared`,
    sources: `beyond ${formatThousands(WRITERS_MAX)} sources in one file, the others count as one source`,
  }[limit];
}
