/** Returns all records of some logs, as the SQL table has them. A query's result would be cut at 4 KB. */
import { LOG_PRODUCTS } from '../../../src/catalog/products/log-formats.ts';
import { type LogInput } from '../../../src/engines/logs/input/log-call.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { createTextFiles } from '../../../src/runtime/files/text-files.ts';
import type { SqlValue } from '../../../src/runtime/sql/sqlite.ts';
import { type IndexedLogs, indexLogs } from '../../../src/engines/logs/table/indexed-logs.ts';
import { readSources } from '../../../src/engines/logs/table/log-sources.ts';
import { durationMsAt, PAGE_ROWS } from '../../../src/engines/logs/table/line-index.ts';
import { traceHashOf } from '../../../src/engines/logs/decode/word-places.ts';
import { rereadRecord } from '../../../src/engines/logs/decode/reread.ts';
import { type RawLine, readLines } from '../../../src/engines/logs/input/log-parts.ts';
import { indexRows } from '../../../src/engines/logs/table/search/index-rows.ts';
import { recordRows, visitHeads } from '../../../src/engines/logs/table/search/record-rows.ts';
import { COLUMN_NAMES, type TABLES } from '../sql/table-schema.ts';

export type TestRecord = Record<keyof typeof TABLES.logs, SqlValue>;

function load(input: LogInput, root: string): IndexedLogs {
  const context = { budget: stepBudget(Number.MAX_SAFE_INTEGER), progress: () => {}, products: LOG_PRODUCTS, files: createTextFiles([root]) };
  return indexLogs(readSources(input, context), context);
}

export function recordsOf(input: LogInput, root = '/'): TestRecord[] {
  return recordsIn(load(input, root));
}

function recordsIn(logs: IndexedLogs): TestRecord[] {
  return [...recordRows(logs, undefined)].map(
    (row) => Object.fromEntries(COLUMN_NAMES.map((name, index) => [name, row[index]])) as TestRecord,
  );
}

export function recordsOfText(text: string, roles?: LogInput['roles']): TestRecord[] {
  return recordsOf({ logs: [{ text }], roles });
}

const COMPARED = ['time', 'source', 'service', 'level', 'status', 'route', 'file', 'line'] as const;

/** Returns the records whose values in the index, which the measurements read, are not those of the whole record. */
export function differencesIn(input: LogInput, root = '/'): object[] {
  const logs = load(input, root);
  const rows = [...indexRows(logs, undefined, COMPARED)];
  const further: object[] = [];
  for (const log of logs.logs) {
    const heads: number[] = [];
    visitHeads(logs, log, [log.firstRow, log.firstRow + log.rows], undefined, ({ row }) => heads.push(row));
    // The table itself takes the duration from the index, and has the trace as text.
    for (const [at, line] of readLines(logs.files, log, heads.map((row) => row - log.firstRow + 1)).entries()) {
      const row = heads[at] as number;
      const { trace, durationMs = -1, message } = rereadRecord(line as RawLine, []);
      const hash = logs.pages[Math.floor(row / PAGE_ROWS)]?.traces[row % PAGE_ROWS];
      const isNear = Math.abs((durationMsAt(logs.pages, row) ?? -1) - durationMs) <= 1e-6 * (1 + Math.abs(durationMs));
      if (!isNear || hash !== (trace === undefined ? 0 : traceHashOf(trace))) further.push({ message, trace, durationMs });
    }
  }
  const wrong = recordsIn(logs).flatMap((record, at) =>
    COMPARED.every((column, index) => record[column] === rows[at]?.[index]) ? [] : [{ record, index: rows[at] }],
  );
  return [...wrong, ...further];
}
