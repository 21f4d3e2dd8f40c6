/**
 * Compares each message with its own usual rate, which needs no knowledge of the product and no healthy log. A burst is
 * a run of lines of a message that is new or much more frequent. A pause is a gap in a routine message.
 */

import { quantile } from '../../measure/compare.ts';
import type { CitedLine } from '../../model/event.ts';
import { overlapsPeriod } from '../../model/period.ts';
import { EDGE_MS, ONE_INCIDENT_MS, OUTAGE_GAP_MS, TIMESTAMP_RESOLUTION_MS } from '../../model/thresholds.ts';
import { largest, type Span } from '../../model/time-index.ts';
import type { Message } from '../../table/message-groups.ts';
import type { RecordTable } from '../../table/record-table.ts';
import { isExcerpt } from '../../table/timeline/incident.ts';
import { collectMessages, type MessageLines } from './messages.ts';

/** The location is that of the first line; for a pause, of the last line before it. */
export interface Burst extends CitedLine, Span {
  /** A steady message is frequent throughout the logs. */
  readonly trend: 'new' | 'surge' | 'steady' | 'paused';
  readonly message: Message;
  readonly count: number;
  /** The share of its seconds that have a line. */
  readonly density: number;
  /** The most frequent writer comes first. */
  readonly nodes: readonly number[];
  /** The last line; for a pause, the first line after it. */
  readonly last: CitedLine;
  /** The burst or pause lasts to the end of the logs. */
  readonly isOngoing: boolean;
  /** Returns lines that are spread evenly over the burst. */
  readonly sample: (size: number) => readonly CitedLine[];
}

/** A message is routine if it occurs in half of these parts of its logs, including one of the first two. */
const SLICES = 10;
const SURGE_WINDOW_MS = 10_000;
/** A surge has this many times the usual rate, and several times the usual peak of a message that comes in batches. */
const SURGE_RATIO = 10;
const PEAK_RATIO = 3;
const SURGE_LINES_MIN = 10;
/** Many clients retry after 10 s. */
const BREAK_MIN_MS = 12_000;
const NEIGHBORS = 10;
const BURSTS_PER_MESSAGE_MAX = 50;
const ONGOING_LINES_MIN = 5;
const NODE_SAMPLES = 2000;
const PERIODIC_LINES_MIN = 10;
const PAUSE_LINES_MIN = 10;
const PAUSE_MIN_MS = 3000;

/** Positions in the lines of a message; the second is excluded. */
type Run = [from: number, until: number];

export function findBursts(table: RecordTable, isMember: (node: number) => boolean): readonly Burst[] {
  const { incident } = table;
  const { period, untilMs: endMs = 0 } = incident;
  const isWhole = !isExcerpt(incident);
  const bursts = collectMessages(table, isMember).flatMap((lines) => {
    const { count } = lines.message;
    const hasRoutine = isWhole || (lines.message.level === 0 && count >= PAUSE_LINES_MIN);
    const threshold = hasRoutine ? surgeThreshold(lines) : undefined;
    const isSelected = ([from, until]: Run): number =>
      Number(overlapsPeriod(period, { fromMs: lines.timeAt(from), untilMs: lines.timeAt(until - 1) }));
    const burstsOf = (trend: Burst['trend'], isIncluded: (at: number) => boolean, gapMs: number): Burst[] =>
      runsOf(lines, isIncluded, gapMs)
        .sort((a, b) => isSelected(b) - isSelected(a) || b[1] - b[0] - (a[1] - a[0]))
        .slice(0, BURSTS_PER_MESSAGE_MAX)
        .map((run) => burstOf(trend, trend === 'surge' ? trimmed(run, lines) : run, lines, endMs));
    const pauses = hasRoutine ? findPauses(lines) : [];
    if (threshold === undefined) return [...pauses, ...burstsOf('new', () => true, breakMsOf(lines))];
    const isDense = (from: number): boolean =>
      from >= 0 &&
      from + threshold <= count &&
      lines.timeAt(from + threshold - 1) - lines.timeAt(from) < SURGE_WINDOW_MS;
    const isSurging = (at: number): boolean =>
      isDense(at) || isDense(at - (threshold >> 1)) || isDense(at - threshold + 1);
    const surges = burstsOf('surge', isSurging, BREAK_MIN_MS);
    return [...pauses, ...(surges.length > 0 ? surges : burstsOf('steady', () => true, Number.POSITIVE_INFINITY))];
  });
  // A message that first appears after the last line of a burst may report its repair.
  const latestMs = largest(bursts, ({ trend, fromMs, message, count }) =>
    trend === 'new' && count === message.count ? fromMs : 0,
  );
  return bursts.map((burst) => (burst.isOngoing && burst.untilMs < latestMs ? { ...burst, isOngoing: false } : burst));
}

/** A job that fails at each of its rare runs is one burst. */
function breakMsOf({ message: { count }, timeAt }: MessageLines): number {
  if (count < PERIODIC_LINES_MIN) return ONE_INCIDENT_MS;
  const gapsMs = Array.from({ length: PERIODIC_LINES_MIN - 1 }, (_, index) => {
    const at = Math.floor((index * (count - 1)) / (PERIODIC_LINES_MIN - 1));
    return timeAt(at + 1) - timeAt(at);
  });
  return Math.max(ONE_INCIDENT_MS, 2 * (quantile(gapsMs, 0.25) ?? 0));
}

/** Returns the number of lines in one window that makes a surge, or undefined if the message is not routine. */
function surgeThreshold({ message: { count }, fromMs, untilMs, timeAt }: MessageLines): number | undefined {
  const sliceMs = (untilMs - fromMs) / SLICES;
  if (count < SLICES / 2 || !(sliceMs > 0)) return undefined;
  const slices = Array.from({ length: SLICES }, () => ({ lines: 0, peak: 0 }));
  for (let at = 0, from = 0; at < count; at++) {
    const timeMs = timeAt(at);
    while (timeMs - timeAt(from) >= SURGE_WINDOW_MS) from++;
    const slice = slices[Math.min(SLICES - 1, Math.floor((timeMs - fromMs) / sliceMs))] ?? { lines: 0, peak: 0 };
    slice.lines++;
    slice.peak = Math.max(slice.peak, at - from + 1);
  }
  const median = (name: 'lines' | 'peak'): number =>
    slices.map((each) => each[name]).sort((a, b) => a - b)[SLICES / 2 - 1] ?? 0;
  // The first slice alone may hold only the startup.
  if (median('lines') === 0 || slices[1]?.lines === 0) return undefined;
  const usual = (median('lines') * SURGE_WINDOW_MS) / sliceMs;
  return Math.ceil(Math.max(SURGE_RATIO * usual, PEAK_RATIO * median('peak'), SURGE_LINES_MIN));
}

/** A long silence ends a run, and so does a shorter one that is far longer than the intervals on one of its sides. */
function runsOf(
  { message: { count }, timeAt }: MessageLines,
  isIncluded: (at: number) => boolean,
  gapMaxMs: number,
): Run[] {
  const runs: Run[] = [];
  const intervalMs = (from: number, to: number): number =>
    to > from ? (timeAt(to) - timeAt(from)) / (to - from) : gapMaxMs;
  for (let at = 0; at < count; at++) {
    if (!isIncluded(at)) continue;
    const run = runs.at(-1);
    const last = (run?.[1] ?? 1) - 1;
    const gapMs = timeAt(at) - timeAt(last);
    const isBreak =
      gapMs > BREAK_MIN_MS &&
      (gapMs > gapMaxMs ||
        gapMs > SURGE_RATIO * intervalMs(Math.max(run?.[0] ?? 0, last - NEIGHBORS), last) ||
        gapMs > SURGE_RATIO * intervalMs(at, Math.min(count - 1, at + NEIGHBORS)));
    if (run === undefined || (isBreak && Number.isFinite(gapMaxMs))) runs.push([at, at + 1]);
    else run[1] = at + 1;
  }
  return runs;
}

/** The windows at the edges of a surge also hold lines at the usual rate. */
function trimmed([from, until]: Run, { timeAt }: MessageLines): Run {
  const gapMaxMs = Math.max(
    TIMESTAMP_RESOLUTION_MS,
    (SURGE_RATIO * (timeAt(until - 1) - timeAt(from))) / (until - from),
  );
  const run: Run = [from, until];
  while (timeAt(run[0] + 1) - timeAt(run[0]) > gapMaxMs && run[0] + 1 < run[1]) run[0]++;
  while (timeAt(run[1] - 1) - timeAt(run[1] - 2) > gapMaxMs && run[0] + 1 < run[1]) run[1]--;
  return run;
}

function burstOf(trend: Burst['trend'], [from, until]: Run, lines: MessageLines, endMs: number): Burst {
  const { message, lineAt } = lines;
  const count = until - from;
  const sample = (size: number): CitedLine[] =>
    Array.from({ length: Math.min(size, count) }, (_, index) =>
      lineAt(from + Math.floor((index * count) / Math.min(size, count))),
    );
  const [first, last] = [lineAt(from), lineAt(until - 1)];
  const byNode = Map.groupBy(message.nodes.size === 1 ? [first] : sample(NODE_SAMPLES), ({ node }) => node);
  const nodes = [...byNode].sort(([, a], [, b]) => b.length - a.length).map(([node]) => node);
  const nextDueMs = last.timeMs + (2 * nodes.length * (last.timeMs - first.timeMs)) / count;
  const isOngoing = count >= ONGOING_LINES_MIN && last.timeMs - first.timeMs > EDGE_MS && nextDueMs >= endMs;
  const secondAt = (at: number): number => Math.floor(lines.timeAt(at) / 1000);
  let seconds = 1;
  for (let at = from + 1; at < until; at++) if (secondAt(at) > secondAt(at - 1)) seconds++;
  return {
    ...first,
    density: seconds / (1 + secondAt(until - 1) - secondAt(from)),
    fromMs: first.timeMs,
    untilMs: last.timeMs,
    trend,
    message,
    count,
    nodes,
    last,
    isOngoing,
    sample,
  };
}

/** The longest of n random gaps grows with ln n, so a pause must exceed the typical gap by that factor. */
function findPauses(lines: MessageLines): readonly Burst[] {
  const { message, fromMs, untilMs, timeAt } = lines;
  const { count } = message;
  if (count < PAUSE_LINES_MIN || timeAt(0) - fromMs > (untilMs - fromMs) / 3) return [];
  const { typicalMs, activeMs } = measureGaps(lines);
  if (activeMs < (untilMs - fromMs) / 5) return [];
  const gapAfter = (at: number): number => (at + 1 < count ? timeAt(at + 1) : untilMs) - timeAt(at);
  const minMs = Math.max(PAUSE_MIN_MS, typicalMs * Math.max(3, Math.log(count)));
  const starts: number[] = [];
  for (let at = 0; at < count; at++)
    if (gapAfter(at) >= (at + 1 < count ? minMs : Math.max(minMs, OUTAGE_GAP_MS))) starts.push(at);
  return starts
    .sort((a, b) => gapAfter(b) - gapAfter(a))
    .slice(0, BURSTS_PER_MESSAGE_MAX)
    .map((at) => ({
      ...burstOf('paused', [at, Math.min(count, at + 2)], lines, untilMs),
      untilMs: timeAt(at) + gapAfter(at),
      nodes: [...message.nodes],
      count,
      isOngoing: at + 1 === count,
    }));
}

/** The typical gap is the median, weighted by length, so that a message in batches has the period of its batches. */
function measureGaps({ message: { count }, timeAt }: MessageLines): { typicalMs: number; activeMs: number } {
  const binsPerOctave = 4;
  const totalsMs = new Float64Array(50 * binsPerOctave);
  const binOf = (gapMs: number): number => Math.ceil(binsPerOctave * Math.log2(1 + gapMs));
  let longestMs = 0;
  for (let at = 1; at < count; at++) {
    const gapMs = timeAt(at) - timeAt(at - 1);
    // The longest gap may be a pause that fills most of the logs, so it is left out.
    const countedMs = Math.min(gapMs, longestMs);
    longestMs = Math.max(gapMs, longestMs);
    if (countedMs > 0) totalsMs[binOf(countedMs)] = (totalsMs[binOf(countedMs)] as number) + countedMs;
  }
  let bin = 0;
  const activeMs = timeAt(count - 1) - timeAt(0) - longestMs;
  for (let restMs = activeMs / 2; restMs > (totalsMs[bin] ?? restMs); bin++) restMs -= totalsMs[bin] as number;
  return { typicalMs: 2 ** (bin / binsPerOctave), activeMs };
}
