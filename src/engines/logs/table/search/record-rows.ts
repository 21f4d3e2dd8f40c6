/** Reads the records of the selected period, as rows of the tables in `table-schema.ts`. */

import { formatTimestamp } from '../../../../kernel/calendar.ts';
import { weightOfFile } from '../../../../kernel/telemetry.ts';
import { peerOf } from '../../decode/peer.ts';
import type { LogRecord } from '../../decode/record.ts';
import { rereadRecord } from '../../decode/reread.ts';
import { masked } from '../../decode/template.ts';
import { batchSizeOf, fileLocationOf, readLines } from '../../input/log-parts.ts';
import { shortestSuffixes } from '../../input/path-suffixes.ts';
import type { Period } from '../../model/period.ts';
import { nest } from '../../syntax/fields.ts';
import type { IndexedLog, IndexedLogs } from '../indexed-logs.ts';
import { durationMsAt, OVERFLOW_TEMPLATES } from '../line-index.ts';
import { continuationRows, isContinuation, scanRows, UNDATED } from '../scan-rows.ts';
import { servicesOf } from '../service.ts';

export type Row = readonly (string | number | null)[];

/** The first line of a record. */
export interface Head {
  readonly row: number;
  readonly timeMs: number;
  readonly template: number;
  readonly node: number;
}

export function visitHeads(
  logs: IndexedLogs,
  log: IndexedLog,
  [from, until]: readonly [number, number],
  period: Period | undefined,
  visit: (head: Head) => void,
): void {
  scanRows(logs, { from, until, writers: log.writers }, { period }, (row, timeMs, template, node) => {
    if (!isContinuation(logs.pages, row) && logs.templates.entries[template]?.role !== 'blank')
      visit({ row, timeMs, template, node });
  });
}

export interface SourceStats {
  records: number;
  firstMs: number;
  lastMs: number;
}

/** Counts the records of each node from the index alone. */
export function countRecords(logs: IndexedLogs, period: Period | undefined): readonly SourceStats[] {
  const stats = logs.nodes.map(() => ({ records: 0, firstMs: UNDATED, lastMs: Number.NEGATIVE_INFINITY }));
  for (const log of logs.logs)
    visitHeads(logs, log, [log.firstRow, log.firstRow + log.rows], period, ({ timeMs, node }) => {
      const own = stats[node] as SourceStats;
      own.records++;
      own.firstMs = Math.min(own.firstMs, timeMs);
      own.lastMs = Math.max(own.lastMs, timeMs);
    });
  return stats;
}

export function namesOf({ nodes, emptyLogs }: IndexedLogs): {
  readonly sources: readonly string[];
  readonly services: readonly string[];
} {
  const sources = [...nodes.map(({ name }) => name), ...emptyLogs];
  return { sources, services: servicesOf(sources).map((derived, node) => nodes[node]?.service || derived) };
}

export function sourceRows(logs: IndexedLogs, stats: readonly SourceStats[]): readonly Row[] {
  const { sources, services } = namesOf(logs);
  return sources.map((source, node) => {
    const { records = 0, firstMs = UNDATED, lastMs = UNDATED } = stats[node] ?? {};
    return [source, services[node] as string, records, formatTime(firstMs), records === 0 ? null : formatTime(lastMs)];
  });
}

export function* recordRows(logs: IndexedLogs, period: Period | undefined): Generator<Row> {
  const { sources, services } = namesOf(logs);
  const suffixOf = shortestSuffixes(logs.logs.flatMap(({ parts }) => parts));
  for (const log of logs.logs) {
    const files = new Map(log.parts.map(({ name }) => [name, suffixOf(name)]));
    const weights = new Map(log.parts.map(({ name }) => [name, weightOfFile(name)]));
    const end = log.firstRow + log.rows;
    const size = batchSizeOf(log.rows, log.characters);
    for (let from = log.firstRow; from < end; from += size) {
      const heads: Head[] = [];
      visitHeads(logs, log, [from, Math.min(end, from + size)], period, (head) => heads.push(head));
      const records = heads.map(({ row }) => [row, ...continuationRows(logs.pages, row, end)]);
      const lines = readLines(
        logs.files,
        log,
        records.flat().map((row) => row - log.firstRow + 1),
      );
      let at = 0;
      for (const [index, { row, timeMs, template, node }] of heads.entries()) {
        const [first, ...following] = lines.slice(at, at + (records[index] as number[]).length);
        at += 1 + following.length;
        if (first === undefined) continue;
        const { source, line } = fileLocationOf(log, row - log.firstRow + 1);
        const file = files.get(source) as string;
        const record = rereadRecord(first, following);
        const text =
          template < OVERFLOW_TEMPLATES ? masked(record.message) : (logs.texts.templates[template] as string);
        yield rowOf(record, {
          timeMs,
          durationMs: durationMsAt(logs.pages, row),
          template: text,
          source: sources[node] as string,
          service: services[node] as string,
          file,
          line,
          weight: weights.get(source) as number,
        });
      }
    }
  }
}

interface Origin {
  readonly durationMs: number | undefined;
  readonly template: string;
  readonly timeMs: number;
  readonly source: string;
  readonly service: string;
  readonly file: string;
  readonly line: number;
  readonly weight: number;
}

function rowOf(record: LogRecord, origin: Origin): Row {
  return [
    formatTime(origin.timeMs),
    origin.source,
    record.service ?? origin.service,
    record.level ?? null,
    record.message,
    record.continuation ?? null,
    record.cause ?? null,
    peerOf(record) ?? null,
    origin.template,
    record.trace ?? null,
    record.status ?? null,
    origin.durationMs ?? null,
    record.route ?? null,
    record.fields.size === 0 ? '{}' : JSON.stringify(nest(record.fields)),
    origin.file,
    origin.line,
    origin.weight,
  ];
}

let lastSecond = Number.NaN;
let lastText = '';

/** The form of SQLite's date functions. Consecutive records mostly share their second. */
export function formatTime(ms: number): string | null {
  if (ms === UNDATED) return null;
  const whole = Math.floor(ms);
  const second = Math.floor(whole / 1000);
  if (second !== lastSecond)
    lastText = formatTimestamp(1000 * second)
      .slice(0, -4)
      .replace('T', ' ');
  lastSecond = second;
  return lastText + String(1000 + whole - 1000 * second).slice(1);
}
