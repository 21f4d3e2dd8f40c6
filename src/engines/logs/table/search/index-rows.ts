/** Reads the columns that the line index has, so that a query on them reads no file again. */

import { fileLocationOf } from '../../input/log-parts.ts';
import { shortestSuffixes } from '../../input/path-suffixes.ts';
import type { Period } from '../../model/period.ts';
import type { IndexedLog, IndexedLogs } from '../indexed-logs.ts';
import { durationMsAt, ENDPOINTS_MAX, type IndexPage, PAGE_ROWS, STATUS_BITS } from '../line-index.ts';
import { formatTime, type Head, namesOf, type Row, visitHeads } from './record-rows.ts';

type Cell = (head: Head, log: IndexedLog) => Row[number];

export function cellsOf(logs: IndexedLogs): Readonly<Record<string, Cell>> {
  const { pages, endpoints, templates, texts, hasAllTemplates } = logs;
  const { sources, services } = namesOf(logs);
  const pageAt = (row: number): IndexPage => pages[Math.floor(row / PAGE_ROWS)] as IndexPage;
  const requestAt = (row: number): number => pageAt(row).requests[row % PAGE_ROWS] as number;
  const locate = ({ row }: Head, log: IndexedLog) => fileLocationOf(log, row - log.firstRow + 1);
  const files = new Map<string, string>();
  const fileOf = (name: string): string => {
    if (files.size === 0) {
      const parts = logs.logs.flatMap((log) => log.parts);
      const suffixOf = shortestSuffixes(parts);
      for (const part of parts) files.set(part.name, suffixOf(part.name));
    }
    return files.get(name) as string;
  };
  const always: Record<string, Cell> = {
    time: ({ timeMs }) => formatTime(timeMs),
    source: ({ node }) => sources[node] as string,
    status: ({ row }) => requestAt(row) % 2 ** STATUS_BITS || null,
    duration_ms: ({ row }) => durationMsAt(pages, row) ?? null,
    file: (head, log) => fileOf(locate(head, log).source),
    line: (head, log) => locate(head, log).line,
  };
  const byTemplate: Record<string, Cell> = {
    level: ({ template }) => templates.entries[template]?.levelName ?? null,
    template: ({ template }) => texts.templates[template] as string,
  };
  const byEndpoint: Record<string, Cell> = {
    service: ({ row, node }) => endpoints[requestAt(row) >>> STATUS_BITS]?.service || (services[node] as string),
    route: ({ row }) => endpoints[requestAt(row) >>> STATUS_BITS]?.route || null,
  };
  return { ...always, ...(hasAllTemplates && byTemplate), ...(endpoints.length < ENDPOINTS_MAX && byEndpoint) };
}

/** Beyond its limits on templates and routes, the index has fewer columns. */
export function isInIndex(logs: IndexedLogs, columns: readonly string[]): boolean {
  const cells = cellsOf(logs);
  return columns.every((column) => column in cells);
}

export function* indexRows(logs: IndexedLogs, period: Period | undefined, columns: readonly string[]): Generator<Row> {
  const all = cellsOf(logs);
  const cells = columns.map((column) => all[column] as Cell);
  for (const log of logs.logs) {
    const end = log.firstRow + log.rows;
    for (let from = log.firstRow; from < end; from += BATCH_ROWS) {
      const rows: Row[] = [];
      visitHeads(logs, log, [from, Math.min(end, from + BATCH_ROWS)], period, (head) =>
        rows.push(cells.map((cell) => cell(head, log))),
      );
      yield* rows;
    }
  }
}

const BATCH_ROWS = 2048;
