/**
 * Divides the rows of the logs into blocks, and summarizes each block and each node in one pass. A scan then skips the
 * blocks outside its period, and a measurement of a node's activity visits no row.
 */
import type { Level } from '../syntax/level.ts';
import { CONTINUES, type Endpoint, type IndexPage, PAGE_ROWS, TEMPLATE_SHIFT, WRITER_MASK } from './line-index.ts';
import type { LineTemplate } from './message-groups.ts';
import {
  correctedMs,
  INTERLEAVED_LINES_MAX,
  type IndexedRows,
  type IndexedWriter,
  type RowRange,
  UNDATED,
} from './scan-rows.ts';

/** The parts of a line index that its logs share. */
export interface TableParts extends IndexedRows {
  readonly templates: readonly LineTemplate[];
  readonly endpoints: readonly Endpoint[];
  /** By template. */
  readonly isBlank: Uint8Array;
  /** By endpoint. The service is -1 if it names none. */
  readonly services: Int32Array;
  readonly hasRoute: Uint8Array;
}

export interface TableLog extends RowRange {
  readonly table: TableParts;
  readonly source: number;
  /** The number of rows in the earlier logs. */
  readonly rowsBefore: number;
}

/** Consecutive rows of one log. `from` and `until` are places in the page. */
export interface RowBlock {
  readonly log: TableLog;
  readonly page: IndexPage;
  readonly from: number;
  readonly until: number;
  /** The position of the page's first place. */
  readonly origin: number;
  /** The range of its dated rows. */
  fromMs: number;
  untilMs: number;
  /** From `from` on, 1 for each row of a record that has several. Undefined if there is none. */
  joined: Uint8Array | undefined;
}

/** Counts only the dated first lines of records. A position is -1 if there is none. */
export class Activity {
  first = -1;
  last = -1;
  beginsWithError = false;
  /** The number of seconds with a record. A record that is older than the one before it counts for nothing below. */
  seconds = 0;
  latestMs = Number.NEGATIVE_INFINITY;
  latest = -1;
  /** The two longest gaps, and the records around the longer one. */
  gapMs = 0;
  nextGapMs = 0;
  before = -1;
  after = -1;
}

/** Divides `PAGE_ROWS`. */
export const BLOCK_ROWS = 2048;

/** Returns the blocks in the order of the positions, and the activity of each node. */
export function divideIntoBlocks(
  logs: readonly TableLog[],
  nodes: number,
): { blocks: readonly RowBlock[]; activities: readonly Activity[] } {
  const activities = Array.from({ length: nodes }, () => new Activity());
  const blocks = logs.flatMap((log) => {
    const own: RowBlock[] = [];
    for (let row = log.from; row < log.until; row += BLOCK_ROWS) {
      const from = row % PAGE_ROWS;
      const page = log.table.pages[Math.floor(row / PAGE_ROWS)] as IndexPage;
      const until = from + Math.min(BLOCK_ROWS, log.until - row);
      const origin = log.rowsBefore + row - log.from - from;
      own.push({ log, page, from, until, origin, fromMs: Number.NaN, untilMs: Number.NaN, joined: undefined });
      summarize(own, activities);
    }
    return own;
  });
  return { blocks, activities };
}

/** Completes the last of the blocks of a log. */
function summarize(blocks: readonly RowBlock[], activities: readonly Activity[]): void {
  const block = blocks.at(-1) as RowBlock;
  const { log, page, from, until, origin } = block;
  const { times, kinds } = page;
  let fromMs = Number.POSITIVE_INFINITY;
  let untilMs = Number.NEGATIVE_INFINITY;
  for (let at = from; at < until; at++) {
    const kind = kinds[at] as number;
    const writer = log.writers[kind & WRITER_MASK] as IndexedWriter;
    const timeMs = correctedMs(times[at] as number, writer);
    if ((kind & CONTINUES) !== 0) join(blocks, (blocks.length - 1) * BLOCK_ROWS + at - from, kind & WRITER_MASK);
    if (timeMs === UNDATED) continue;
    if (timeMs < fromMs) fromMs = timeMs;
    if (timeMs > untilMs) untilMs = timeMs;
    if ((kind & CONTINUES) !== 0) continue;
    const activity = activities[writer.node] as Activity;
    const { latestMs } = activity;
    activity.last = origin + at;
    if (activity.first < 0) {
      activity.first = origin + at;
      activity.beginsWithError = (log.table.levels[kind >>> TEMPLATE_SHIFT] as Level) >= 2;
    } else if (timeMs < latestMs) continue;
    else if (timeMs - latestMs > activity.nextGapMs) addGap(activity, timeMs - latestMs, origin + at);
    if (Math.floor(timeMs / 1000) * 1000 > latestMs) activity.seconds++;
    activity.latestMs = timeMs;
    activity.latest = origin + at;
  }
  block.fromMs = fromMs;
  block.untilMs = untilMs;
}

function addGap(activity: Activity, gapMs: number, after: number): void {
  activity.nextGapMs = Math.min(gapMs, activity.gapMs);
  if (gapMs > activity.gapMs) Object.assign(activity, { gapMs, before: activity.latest, after });
}

/** Marks a row that continues a record, and the row of its writer before it. `line` counts from the start of the log. */
function join(blocks: readonly RowBlock[], line: number, writer: number): void {
  for (let each = line; each >= Math.max(0, line - INTERLEAVED_LINES_MAX); each--) {
    const block = blocks[Math.floor(each / BLOCK_ROWS)] as RowBlock;
    if (((block.page.kinds[block.from + (each % BLOCK_ROWS)] as number) & WRITER_MASK) !== writer) continue;
    block.joined ??= new Uint8Array(block.until - block.from);
    block.joined[each % BLOCK_ROWS] = 1;
    if (each < line) return;
  }
}
