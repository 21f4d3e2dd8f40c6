/**
 * Finds exports that share records. Two exports of one period overlap if one of them has the first records of the other,
 * so one scan of the index for those times finds all pairs.
 */

import type { TextFiles } from '../../../kernel/call-services.ts';
import { isExportName } from '../decode/export-files.ts';
import { readLines } from '../input/log-parts.ts';
import { severityOf } from '../syntax/level.ts';
import { CONTINUES, type IndexPage, type LineTable, PAGE_ROWS, TEMPLATE_SHIFT } from './line-index.ts';
import { folderOf } from './shared-zone.ts';
import type { SourceLog } from './source-log.ts';

/** Two programs may log one identical line at one time, but hardly several. */
const SHARED_RECORDS = 3;
const SAME_TIME_MAX = 1000;

/** Returns, for each log, the first log that it is joined with. `isFree` is false for a log that the caller named. */
export function findOverlaps(
  logs: readonly SourceLog[],
  isFree: (source: number) => boolean,
  index: LineTable,
  files: TextFiles,
): readonly number[] {
  const groups = [...logs.keys()];
  const hasErrorLog = logs.some(isErrorLog);
  const candidates = groups.filter((source) => isFree(source) && (hasErrorLog || isExport(logs[source] as SourceLog)));
  if (candidates.length < 2) return groups;
  const { pages } = index;
  const starts = candidates.map((source) => ({ source, rows: firstRows(logs[source] as SourceLog, pages) }));
  const byTime = new Map(starts.flatMap(({ rows }) => rows.map((row) => [timeAt(pages, row), [] as Row[]])));
  const filter = new Uint8Array(FILTER_SIZE);
  for (const ms of byTime.keys()) filter[ms & (FILTER_SIZE - 1)] = 1;
  for (const source of candidates)
    for (const row of rowsPassing(filter, logs[source] as SourceLog, pages)) {
      const same = byTime.get(timeAt(pages, row));
      if (same !== undefined && same.length < SAME_TIME_MAX) same.push({ source, row });
    }
  const textsOf = (source: number, rows: readonly number[]): readonly (string | undefined)[] => {
    const log = logs[source] as SourceLog;
    const lines = rows.map((row) => row - log.rows.from + 1);
    return readLines(files, log, lines).map((line) => line?.text);
  };
  for (const { source, rows } of starts.filter(({ rows }) => rows.length === SHARED_RECORDS)) {
    const twins = rows.flatMap((own) =>
      (byTime.get(timeAt(pages, own)) ?? []).filter(
        (other) => other.source !== source && areAlike(pages, own, other.row),
      ),
    );
    const other = [...Map.groupBy(twins, (twin) => twin.source)].find(([other, alike]) => {
      if (alike.length < SHARED_RECORDS || !mayShareWriter(logs[source] as SourceLog, logs[other] as SourceLog))
        return false;
      const texts = textsOf(
        other,
        alike.map(({ row }) => row),
      );
      return textsOf(source, rows).every((text) => texts.includes(text));
    })?.[0];
    if (other === undefined) continue;
    const [kept, dropped] = [groups[source] as number, groups[other] as number].sort((a, b) => a - b);
    for (const [at, group] of groups.entries()) if (group === dropped) groups[at] = kept as number;
  }
  return groups;
}

/** A table by the low bits of a time is much faster than a map. Whole seconds still use an eighth of it. */
const FILTER_SIZE = 2 ** 18;

function rowsPassing(filter: Uint8Array, { rows: { from, until } }: SourceLog, pages: readonly IndexPage[]): number[] {
  const rows: number[] = [];
  for (let first = from; first < until; first += PAGE_ROWS) {
    const { times } = pages[first / PAGE_ROWS] as IndexPage;
    for (let at = 0, used = Math.min(PAGE_ROWS, until - first); at < used; at++)
      if (filter[(times[at] as number) & (FILTER_SIZE - 1)] === 1) rows.push(first + at);
  }
  return rows;
}

/** Each output of a logger may read the clock again. */
const COPY_DELAY_MS = 5;
const ORIGINALS_MAX = 5;

/**
 * Returns the logs of errors whose every record is also in a log of their folder, with the name of that log. An output
 * may word an error differently, so only the first must have the same template. Whole seconds would prove nothing.
 */
export function findCopies(logs: readonly SourceLog[], index: LineTable): ReadonlyMap<string, string> {
  const { pages } = index;
  const errorsOf = ({ rows: { from, until } }: SourceLog): { template: number; ms: number }[] => {
    const errors = [];
    for (let row = from; row < until; row++) {
      const kind = valueAt(pages, 'kinds', row);
      const template = kind >>> TEMPLATE_SHIFT;
      if ((kind & CONTINUES) === 0 && severityOf(index.templates.entries[template]?.levelName) > 0)
        errors.push({ template, ms: timeAt(pages, row) });
    }
    return errors;
  };
  const isCopyOf = (copy: SourceLog, original: SourceLog): boolean => {
    const [copied, all] = [errorsOf(copy), errorsOf(original)];
    let at = 0;
    const isFound = ({ ms }: { readonly ms: number }): boolean => {
      while ((all[at]?.ms ?? ms) < ms - COPY_DELAY_MS) at++;
      return Math.abs((all[at++]?.ms ?? Number.NaN) - ms) <= COPY_DELAY_MS;
    };
    return (
      copied.length >= SHARED_RECORDS &&
      all.some(({ template }) => template === copied[0]?.template) &&
      copied.every(isFound)
    );
  };
  const isExact = ({ writers }: SourceLog): boolean => writers.every(({ clock }) => clock.resolutionMs < COPY_DELAY_MS);
  return new Map(
    logs
      .filter((log) => isErrorLog(log) && isExact(log))
      .flatMap((copy) => {
        const others = logs.filter((other) => mayCopy(copy, other) && other.levels.errors >= copy.levels.errors);
        const original = others.slice(0, ORIGINALS_MAX).find((other) => isCopyOf(copy, other));
        return original ? [[copy.name, original.name] as const] : [];
      }),
  );
}

interface Row {
  readonly source: number;
  readonly row: number;
}

/** Replicas may log identical lines, so a file of text must name its writers. */
function isExport({ name, writers, timestamped }: SourceLog): boolean {
  return timestamped > 0 && (isExportName(name) || writers.some((writer) => writer.name !== ''));
}

/** A logger often copies the warnings and errors of its main file to a second one. */
function isErrorLog({ levels, timestamped }: SourceLog): boolean {
  return timestamped > 0 && levels.errors + levels.warnings >= timestamped;
}

function mayCopy(copy: SourceLog, original: SourceLog): boolean {
  return isErrorLog(copy) && !isErrorLog(original) && folderOf(copy.name) === folderOf(original.name);
}

function mayShareWriter(one: SourceLog, other: SourceLog): boolean {
  if (mayCopy(one, other)) return true;
  if (!isExport(one) || !isExport(other)) return false;
  const isNamed = (log: SourceLog): boolean => log.writers.some(({ name }) => name !== '');
  const isTable = (log: SourceLog): boolean => log.parts.some(({ layout }) => layout.container !== undefined);
  return isNamed(one) === isNamed(other) && (isNamed(one) || isTable(one) || one.traced > 0);
}

function firstRows({ rows: { from, until } }: SourceLog, pages: readonly IndexPage[]): readonly number[] {
  const rows: number[] = [];
  for (let row = from; row < until && rows.length < SHARED_RECORDS; row++)
    if (!Number.isNaN(timeAt(pages, row)) && (valueAt(pages, 'kinds', row) & CONTINUES) === 0) rows.push(row);
  return rows;
}

function areAlike(pages: readonly IndexPage[], row: number, other: number): boolean {
  return (
    valueAt(pages, 'traces', row) === valueAt(pages, 'traces', other) &&
    valueAt(pages, 'requests', row) === valueAt(pages, 'requests', other)
  );
}

function timeAt(pages: readonly IndexPage[], row: number): number {
  return valueAt(pages, 'times', row);
}

function valueAt(pages: readonly IndexPage[], column: keyof IndexPage, row: number): number {
  return (pages[Math.floor(row / PAGE_ROWS)] as IndexPage)[column][row % PAGE_ROWS] as number;
}
