/** Answers a SQL query: builds the table of the selected period or reuses it, runs the query in a thread, and words the result. */

import type { LogContext } from '../../../src/engines/logs/input/log-call.ts';
import type { Period } from '../../../src/engines/logs/model/period.ts';
import { PLACEHOLDER_YEAR } from '../../../src/engines/logs/syntax/timestamp.ts';
import { type IndexedLogs, loadIndexedLogs } from '../../../src/engines/logs/table/indexed-logs.ts';
import { countRows } from '../../../src/engines/logs/table/search/count-rows.ts';
import { indexRows, isInIndex } from '../../../src/engines/logs/table/search/index-rows.ts';
import { countRecords, type Row, recordRows, sourceRows } from '../../../src/engines/logs/table/search/record-rows.ts';
import { withTimeReserve } from '../../../src/kernel/budget.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import { formatThousands } from '../../../src/kernel/format-time.ts';
import { arg, args, type Text, text } from '../../../src/kernel/text.ts';
import type { ToolContext } from '../../../src/runtime/registry/define-tool.ts';
import { type StoredDatabase, withDatabase } from '../../../src/runtime/sql/database-files.ts';
import { type Selected, type SqlThread, withSqlThread } from '../../../src/runtime/sql/select.ts';
import { writeTables } from '../../../src/runtime/sql/sqlite.ts';
import { periodOf } from '../period.ts';
import { formatMoment } from '../query/line-text.ts';
import { describeClocks, describeSpan, queryReport } from '../query/query-report.ts';
import { missingRoles } from '../roles-report.ts';
import { type AnsweredLogReport, type LogQuery, type LogRequest, QUERY_LIMIT_MAX } from '../schema.ts';
import { type FileStamps, stampFiles } from '../stored-results.ts';
import { COUNT_COLUMNS, countedQueryOf } from './counted-query.ts';
import { type FittedRows, fitRows } from './fit-rows.ts';
import { signalTables } from './signal-tables.ts';
import { describeTables, SQL_EXAMPLES, TABLES, tablesWith } from './table-schema.ts';

/** The limit of a table with all columns. One that comes from the index is as large as that. */
export const RECORDS_MAX = 2_000_000;
const TABLE_BYTES_MAX = 1.5e9;
/** The rest of 4 KB and 16 KB is for the summary. */
const ROWS_BYTES = { brief: 3500, concise: 3500, detailed: 15_000 } as const;
/** The shares of the time limit at which the table must be complete, and at which the query is ended. */
const SHARES = { table: 0.85, query: 0.95 };

type SqlQuery = LogQuery & { readonly sql: string };
type SqlContext = LogContext & Pick<ToolContext, 'threads' | 'signal' | 'elapsedMs' | 'abortOnInterrupt'>;

export function answerSql(input: LogRequest, query: SqlQuery, context: SqlContext): Promise<AnsweredLogReport> {
  const sql = statementOf(query);
  const limitMs = SHARES.query * (context.budget.time?.limitMs ?? Number.POSITIVE_INFINITY);
  return withSqlThread(
    context,
    () => limitMs - context.elapsedMs(),
    (thread) => answerInThread(input, { ...query, sql }, context, thread),
  );
}

async function answerInThread(
  input: LogRequest,
  { sql, offset = 0, limit = QUERY_LIMIT_MAX }: SqlQuery,
  context: SqlContext,
  thread: SqlThread,
): Promise<AnsweredLogReport> {
  const { columns, names } = outcomeOf(await thread.check({ tables: TABLES, sql }), sql, context);
  const files = stampFiles(input, context);
  const logs = await loadIndexedLogs(input, context);
  const period = periodOf(input, logs.fromMs === undefined ? (logs.signals ?? logs) : logs);
  const ofSignals = signalTables(sql, logs, period, withTimeReserve(context.budget, SHARES.table));
  const selection = { sql, columns, logs, period };
  const table = tableOfCounts(selection) ?? tableOfRecords(selection, ofSignals.rows, files, context);
  const { records } = table;
  const bytesMax = ROWS_BYTES[input.response_format];
  // From here on, a terminated process would leave its table behind.
  context.abortOnInterrupt?.();
  const outcome = await withDatabase(table.stored, table.build, (path) =>
    thread.select({
      path,
      sql: table.sql,
      offset,
      limit,
      records: records + ofSignals.count,
      cellLengthMax: bytesMax + 1,
    }),
  );
  const selected = { ...outcomeOf(outcome, sql, context), columns: names };
  const fitted = fitRows(selected.rows, bytesMax - Buffer.byteLength(JSON.stringify(selected.columns)));
  const answer = {
    outcome: `${describeRows(selected, fitted, offset)}, from ${formatList([...(records === 0 && ofSignals.sizes.length > 0 ? [] : [plural(records, 'record')]), ...ofSignals.sizes])}.`,
    conditions: [
      fitted.cellLength === undefined ? '' : `Cells were cut at ${fitted.cellLength} characters.`,
      records === 0 && period !== undefined && ofSignals.sizes.length === 0 ? describeSpan(logs) : '',
      ...pitfallsOf(sql, logs),
      ...describeClocks(logs, logs.nodes.keys()),
    ],
    nextSteps: [nextStepOf(selected, fitted, offset)],
  };
  return queryReport(input, logs, answer, { columns: [...selected.columns], rows: fitted.rows });
}

interface Selection {
  readonly sql: string;
  /** Those of `logs` that the query reads. */
  readonly columns: readonly string[];
  readonly logs: IndexedLogs;
  readonly period: Period | undefined;
}

interface Table {
  /** The query as it runs on this table. */
  readonly sql: string;
  readonly records: number;
  readonly build: (path: string) => Promise<void>;
  readonly stored?: StoredDatabase | undefined;
}

function tableOfCounts({ sql, columns, logs, period }: Selection): Table | undefined {
  const query = isInIndex(logs, columns) ? countedQueryOf(sql) : undefined;
  const counts = query && countRows(logs, period, columns, query.stepMs);
  if (query === undefined || counts === undefined) return undefined;
  const tables = { logs: { ...tablesWith(columns).logs, ...COUNT_COLUMNS } };
  return { sql: query.sql, records: counts.records, build: (path) => writeTables(path, tables, { logs: counts.rows }) };
}

function tableOfRecords(
  { sql, columns, logs, period }: Selection,
  ofSignals: ReturnType<typeof signalTables>['rows'],
  files: FileStamps | undefined,
  context: SqlContext,
): Table {
  const stats = countRecords(logs, period);
  const records = stats.reduce((sum, each) => sum + each.records, 0);
  // A table needs a column, also for a bare count.
  const indexed = isInIndex(logs, columns) ? (columns.length > 0 ? columns : ['status']) : undefined;
  if (indexed === undefined && records > RECORDS_MAX) {
    const decoded = formatList(columns.filter((column) => !isInIndex(logs, [column])));
    failOnSize(`a query that reads ${decoded} is limited to ${formatThousands(RECORDS_MAX)}`, records, logs, period);
  }
  const build = async (path: string): Promise<void> => {
    const all = indexed === undefined ? recordRows(logs, period) : indexRows(logs, period, indexed);
    const rows = { logs: limited(all, logs, period, records, context), sources: sourceRows(logs, stats), ...ofSignals };
    await writeTables(path, indexed === undefined ? TABLES : tablesWith(indexed), rows);
  };
  const { cache } = context;
  const key = `table ${JSON.stringify([files?.key, String(period?.fromMs), String(period?.untilMs), period?.isDaily, indexed])}`;
  return {
    sql,
    records,
    build,
    stored: cache && files && logs.isRepeatable ? { cache, key, version: files.version } : undefined,
  };
}

function outcomeOf<Outcome extends object>(
  outcome: Outcome | { readonly error: string } | 'timeout',
  sql: string,
  context: SqlContext,
): Outcome {
  failIfCancelled(context);
  if (outcome === 'timeout') return failOnTime(sql);
  return 'error' in outcome ? failOnSql(outcome.error, sql) : outcome;
}

function failIfCancelled({ signal }: SqlContext): void {
  if (signal.aborted) fail('call/cancelled', { message: 'the query was interrupted', nextStep: 'Run it again.' });
}

const LITERAL_OR_COMMENT = /'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|--.*|\/\*[\s\S]*?\*\//g;

/** Only gives a clear error. The query cannot do more than read, whatever passes here; see `select.ts`. */
function statementOf(query: SqlQuery): string {
  const { sql } = query;
  const filter = Object.keys(query).find((name) => !['sql', 'limit', 'offset'].includes(name));
  if (filter !== undefined)
    fail('input/conflict', {
      message: `sql and ${filter} are both given`,
      path: `query.${filter}`,
      expected: 'the filter in the WHERE clause',
      nextStep: text`For example: ${arg('query', { sql: SQL_EXAMPLES[0] })}`,
    });
  const code = sql.replaceAll(LITERAL_OR_COMMENT, (match) => (/^[-/]/.test(match) ? ' ' : '_').repeat(match.length));
  const end = code.search(/;/);
  if (end >= 0 && /[^;\s]/.test(code.slice(end))) failOnSql('only one statement is allowed', sql);
  if (!/^\s*(?:SELECT|WITH|VALUES)\b/i.test(code)) failOnSql('only SELECT is allowed', sql);
  return end < 0 ? sql : sql.slice(0, end);
}

const ROWS_PER_CHECK = 1000;
const STEPS_PER_ROW = 10;

function* limited(
  rows: Iterable<Row>,
  logs: IndexedLogs,
  period: Period | undefined,
  records: number,
  context: SqlContext,
): Generator<Row> {
  const { budget, progress } = context;
  const tableBudget = withTimeReserve(budget, SHARES.table);
  let done = 0;
  let bytes = 0;
  for (const row of rows) {
    yield row;
    for (const cell of row) if (typeof cell === 'string') bytes += cell.length;
    if (++done % ROWS_PER_CHECK !== 0) continue;
    failIfCancelled(context);
    progress(done, records, `building the table: ${done} of ${records} records`);
    if (bytes > TABLE_BYTES_MAX)
      failOnSize(`only ${formatThousands(done)} fit in the table's 1.5 GB`, records, logs, period);
    if (!tableBudget.spend(ROWS_PER_CHECK * STEPS_PER_ROW))
      failOnSize(`the time limit allowed loading only ${formatThousands(done)}`, records, logs, period);
  }
}

const EXAMPLE_PERIOD_MS = 600_000;

function failOnSize(limit: string, records: number, logs: IndexedLogs, period: Period | undefined): never {
  const untilMs = Math.min(period?.untilMs ?? Number.POSITIVE_INFINITY, logs.untilMs ?? 0);
  const [since, until] = [untilMs - EXAMPLE_PERIOD_MS, untilMs].map((ms) =>
    formatMoment(ms, logs.hasYear).slice(0, -4),
  );
  return fail('input/too_large', {
    message: `${period === undefined ? 'the logs have' : 'the period has'} ${formatThousands(records)} records, and ${limit}`,
    path: 'query.sql',
    expected: `a shorter period, or fewer files. ${describeSpan(logs)}`.slice(0, -1),
    nextStep: text`Select the period of the incident, for example: ${args({ since, until })}`,
  });
}

function failOnSql(message: string, sql: string): never {
  return fail('input/invalid', {
    message,
    path: 'query.sql',
    received: renderReceived(sql),
    expected: `one SQLite SELECT on ${describeTables()}; the added functions are REGEXP and regexp_extract(text, pattern)`,
    nextStep: text`For example: ${arg('query', { sql: SQL_EXAMPLES[0] })}`,
  });
}

function failOnTime(sql: string): never {
  return fail('input/too_large', {
    message: 'the time limit ended the query',
    path: 'query.sql',
    received: renderReceived(sql),
    expected: 'a query that ends, and that joins only on equal values such as trace',
    nextStep: text`Simplify the query, select a period with ${arg('since')} and ${arg('until')}, or raise ${arg('time_limit_ms')}.`,
  });
}

function describeRows({ total, isTotalExact }: Selected, { rows }: FittedRows, offset: number): string {
  const all = `${isTotalExact ? '' : 'at least '}${plural(total, 'row')}`;
  if (rows.length === total && isTotalExact) return total === 0 ? 'No rows' : all;
  if (rows.length === 0) return `The offset is beyond the ${all}`;
  return `${offset === 0 ? 'The first' : 'The next'} ${rows.length} of ${all}`;
}

function nextStepOf({ total }: Selected, { rows, cellLength }: FittedRows, offset: number): Text | undefined {
  const next = offset + rows.length;
  if (rows.length > 0 && next < total)
    return text`Aggregate the rows, or add ${arg('query.offset', next)} for the next ones.`;
  return cellLength === undefined ? undefined : 'To read a whole cell, select fewer rows, or a part of it with substr.';
}

/** These mistakes raise no error in SQLite, and would silently select the wrong rows. */
function pitfallsOf(sql: string, logs: IndexedLogs): readonly Text[] {
  const comparesOtherForm = /\b(?:time|first|last)\)?\s*(?:[<>]=?|=|BETWEEN)\s*'(?:\d{4}-\d\d-\d\dT|\d\d?:\d\d)/i.test(
    sql,
  );
  const example = formatMoment(logs.fromMs ?? 0, true);
  const used = missingRoles(logs.origins, logs.nodes.length).filter(
    (role) => (logs.signals === undefined || /\blogs\b/i.test(sql)) && new RegExp(`\\b${role}\\b`, 'i').test(sql),
  );
  return [
    logs.hasYear || logs.fromMs === undefined || !/\b(?:time|first|last)\b|[^(]\*/i.test(sql)
      ? ''
      : `The logs have no year, so ${PLACEHOLDER_YEAR} stands for it.`,
    comparesOtherForm ? `The comparison of time is wrong, because time is text of the form '${example}'.` : '',
    /\blevel\s*(?:[<>]|BETWEEN\b|(?:=|IN\s*\()[^)]{0,40}'(?:warning|critical|err)')/i.test(sql.replaceAll('<>', '!='))
      ? 'level is text: debug, info, warn, error, fatal or NULL.'
      : '',
    used.length === 0 || logs.nodes.length === 0
      ? ''
      : text`No ${formatList(used, 'or')} was found in the lines. ${arg('roles')} assigns a field or a pattern.`,
  ];
}
