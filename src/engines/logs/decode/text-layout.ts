/**
 * Infers the prefix that a collector put before each line of text. Examples:
 *
 * - `node1 srv 2026-12-18 02:35:12 …`
 * - `2026-12-18T02:35:12Z {pod="node1"} …`
 *
 * Its columns precede the program's own timestamp, and are on every line, including continuation lines.
 */

import { LAYOUT_SHARE_MIN, MAJORITY_SHARE, SHARED_SHAPES_MIN, TIMESTAMPED_SHARE_MIN } from '../model/thresholds.ts';
import { emptyLineHead, type LineHead, readHeadOf } from '../syntax/line-head.ts';
import { shapeText } from '../syntax/message-shape.ts';
import { isHostName, isWriterColumn, NON_WRITER_NAME, startsWithTimestamp } from './writer-column.ts';

const LENGTH_MAX = 1000;
const COLUMNS_MAX = 16;
/** An export may begin with a few lines about its query. */
const HEADING_LINES_MAX = 10;

interface Column {
  readonly pattern: string;
  readonly isName: boolean;
  /** The number of distinct values. */
  readonly values: number;
}

/** Grafana writes the time twice. A comma follows the time in a table without a header. */
const OUTER_TIMESTAMP = String.raw`(?:\d{13}\t)?"?(?<time>\d{4}-\d\d-\d\d[T ][\d:.,]+\d(?:Z|[+-]\d\d:?\d\d)?)"?[,;\s]`;
const LABELS = String.raw`\{(?<labels>(?:[\w.]+="(?:[^"\\]|\\.)*"(?:, ?)?)*)\} *`;

/** stern and Compose report each container that they follow, and journalctl the range of the journal. */
const NOTICE = /^[+-] \S+(?: \S+)? › \S+$|^-- .* --$|^Attaching to |^\S+ exited with code \d+/;

/** The second timestamp in PostgreSQL's csvlog is the start of the session, so the first is not a collector's. */
const CSVLOG = /^\d{4}-\d\d-\d\d [\d:.]+ [A-Z\d+-]{2,6},.*,[\da-f]{8}\.[\da-f]+,\d+,/;

/** Returns undefined if the lines have no prefix, or one that `readLineHead` knows. */
export function findPrefix(sample: readonly string[]): RegExp | undefined {
  const lines = sample.filter((line) => !NOTICE.test(line)).map((line) => line.slice(0, LENGTH_MAX));
  if (CSVLOG.test(lines[0] ?? '') || haveNearlyAll(lines, ({ writer }) => writer !== '')) return undefined;
  const outer = new RegExp(`^${OUTER_TIMESTAMP}`);
  const headings = lines.slice(0, HEADING_LINES_MAX).findIndex((line) => outer.test(line));
  const entries = lines.slice(Math.max(0, headings));
  const isDated = countExceeds(entries, LAYOUT_SHARE_MIN * entries.length, (line) => outer.test(line));
  const rests = isDated ? entries.flatMap((line) => (outer.test(line) ? [line.replace(outer, '')] : [])) : lines;
  const time = isDated ? OUTER_TIMESTAMP : '';
  if (isDated && rests.every((rest) => new RegExp(`^${LABELS}`).test(rest))) return new RegExp(`^${time}${LABELS}`);
  const columns = columnsOf(rests);
  if (columns.length > 0) return withSpacing(time + patternOf(columns), lines);
  const isOnlyTime =
    isDated &&
    countExceeds(rests, MAJORITY_SHARE * rests.length, isServerLine) &&
    !haveNearlyAll(entries, ({ hasCollectorTime }) => hasCollectorTime);
  return isOnlyTime ? new RegExp(`^${time}`) : undefined;
}

function haveNearlyAll(lines: readonly string[], test: (head: LineHead) => boolean): boolean {
  return countExceeds(lines, LAYOUT_SHARE_MIN * lines.length, (line) => {
    readHeadOf(line, head);
    return test(head);
  });
}

/** The column with the most values names the writer: a pod rather than its namespace or its container. */
function patternOf(columns: readonly Column[]): string {
  const [writer] = columns.filter(({ isName }) => isName).sort((a, b) => b.values - a.values);
  return columns.map((column) => column.pattern.replace('(', column === writer ? '(?<writer>' : '(?:')).join('');
}

/** Spaces after the prefix indent a line, unless the collector aligns its lines with them. */
function withSpacing(pattern: string, lines: readonly string[]): RegExp {
  const single = new RegExp(`^${pattern.replace(/\\s\+$/, '')}[ \\t]?`);
  const isAligned = lines
    .map((line) => line.replace(single, ''))
    .some((rest) => /^\s+[\d{]/.test(rest) && isServerLine(rest));
  return isAligned ? new RegExp(`${single.source}[ \\t]*`) : single;
}

/** Whether more than `count` lines pass the test. Stops as soon as the result is known. */
function countExceeds(lines: readonly string[], count: number, test: (line: string) => boolean): boolean {
  let passed = 0;
  let remaining = lines.length;
  for (const line of lines) {
    if (passed > count || passed + remaining <= count) break;
    if (test(line)) passed++;
    remaining--;
  }
  return passed > count;
}

const head = emptyLineHead();

/** Matches a separator and the name after it. Stops at a JSON object, which is the server's own line. */
const COLUMN = /^((?:[^\p{L}\p{N}{]|\{(?!"))*)([\p{L}\p{N}_][\p{L}\p{N}_./@-]*)?/u;

/** Returns the columns that precede the server's own line. */
function columnsOf(lines: readonly string[]): readonly Column[] {
  const columns: Column[] = [];
  let remainders = lines;
  while (columns.length < COLUMNS_MAX) {
    const column = nextColumn(remainders, columns.at(-1));
    if (column === undefined) break;
    const pattern = new RegExp(`^${column.pattern}`);
    const next = remainders.flatMap((rest) => (pattern.test(rest) ? [rest.replace(pattern, '')] : []));
    if (next.length < LAYOUT_SHARE_MIN * lines.length) break;
    columns.push(column);
    remainders = next;
  }
  if (columns.length === 0) return columns;
  // The remainder must look like server output: enough timestamped lines or JSON objects.
  return countExceeds(remainders, TIMESTAMPED_SHARE_MIN * lines.length, isServerLine) ? columns : [];
}

function isServerLine(line: string): boolean {
  readHeadOf(line, head);
  return line.trimStart().startsWith('{') || head.hasTimestamp || head.hasCollectorTime;
}

function nextColumn(remainders: readonly string[], previous: Column | undefined): Column | undefined {
  const isAfterName = previous?.isName === true;
  // Fast path: most servers start with a timestamp or level, and a few lines suffice to detect that.
  if (
    remainders.some(startsWithWord) &&
    countExceeds(remainders, remainders.length - LAYOUT_SHARE_MIN * remainders.length, startsWithoutName)
  )
    return undefined;
  const matches = remainders.map((rest) => COLUMN.exec(rest) ?? ['', '', '']);
  const gaps = matches.map(([, before = '']) => collapseWhitespace(before));
  const gap = commonGap(gaps);
  const literal = escapeRegExp(gap).replaceAll(/\s+/g, '\\s+');
  const names = matches.map(([whole = '', , name = ''], index) => {
    // The key of a timestamp, as in `time=2026-…`, belongs to the program's own line.
    const rest = (remainders[index] as string).slice(whole.length - name.length).replace(/^\w+="?/, '');
    const isName = gaps[index] === gap && !startsWithTimestamp(rest);
    return isName ? name : '';
  });
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  const [[name, maxCount] = ['', 0]] = [...counts].sort((a, b) => b[1] - a[1]);
  if (name === '' || NON_WRITER_NAME.test(name)) {
    // A Markdown quote marker is followed by a space; the bracket before a timestamp is not.
    const delimiter = gap.includes(' ') ? gap.slice(0, gap.lastIndexOf(' ') + 1) : isAfterName ? gap : '';
    const pattern = escapeRegExp(delimiter).replaceAll(/\s+/g, '\\s+');
    return delimiter.trim() === '' ? undefined : { pattern, isName: false, values: 1 };
  }
  // A word after a host's name, such as its container, may have another value for a later host.
  const isWord = isAfterName && gap === ' ';
  if (maxCount >= LAYOUT_SHARE_MIN * remainders.length) {
    const isName = isHostName(name);
    return { pattern: `${literal}(${isName || isWord ? NAME : escapeRegExp(name)})`, isName, values: 1 };
  }
  const shapeAt = (index: number): string =>
    shapeText((remainders[index] as string).slice((matches[index]?.[0] ?? '').length));
  const hosts = [...counts.keys()].filter(isHostName);
  // Servers may write a level before the timestamp, but never a host name.
  const sharedMin =
    hosts.length * 2 >= counts.size || (isWord && counts.size <= previous.values) ? 0 : SHARED_SHAPES_MIN;
  return isWriterColumn(names, shapeAt, sharedMin)
    ? { pattern: `${literal}(${NAME})`, isName: true, values: counts.size }
    : undefined;
}

function startsWithWord(rest: string): boolean {
  return /^[a-z\d]/i.test(rest);
}

function startsWithoutName(rest: string): boolean {
  const [, before = '', name = ''] = COLUMN.exec(rest) ?? [];
  return before !== '' || name === '' || NON_WRITER_NAME.test(name) || startsWithTimestamp(rest);
}

const NAME = String.raw`[\w./@-]+`;

/** Collapses the whitespace that aligns columns. */
function collapseWhitespace(text: string): string {
  return text === '' ? text : text.replaceAll(/\s+/g, ' ');
}

/** Returns the longest common prefix. */
function commonGap(gaps: readonly string[]): string {
  const shortest = gaps.reduce((best, gap) => (gap.length < best.length ? gap : best), gaps[0] ?? '');
  let length = shortest.length;
  while (length > 0 && !gaps.every((gap) => gap.startsWith(shortest.slice(0, length)))) length--;
  return shortest.slice(0, length);
}

function escapeRegExp(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\/-]/g, String.raw`\$&`);
}
