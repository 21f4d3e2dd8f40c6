/** Runs a SQL check on a scratch copy of the database, with the views in the attached schema `quorate`. */

import { createContext, Script } from 'node:vm';
import type { Database } from 'node-sqlite3-wasm';
import { jsonOrText } from '../../../../kernel/services/json-or-text.ts';
import { blankSql, replaceCode, SQLITE } from '../../../../kernel/services/sql/dialect.ts';
import { tokenize } from '../../../../kernel/services/sql/tokens.ts';
import type { Observations, Row, TestbedSpec } from '../../../../kernel/services/testbed.ts';
import { ROWS_MAX, viewColumns } from '../views.ts';
import { toRow } from './tables.ts';

const EMPTY_SELECT = /\bselect\s+(?=from\b|where\b)/gi;
const COMPARED_JSON_FIELD = /(?<=->>\s*'+\s*\)?\s*)(?:=|<>|!=)\s*'+/g;
const SCALAR = /^(?:true|false|-?\d+(?:\.\d+)?)$/;

/** Only a script's timeout can interrupt WebAssembly. */
const runner = { script: new Script('run()'), context: createContext() };

/** Returns the first rows, or SQLite's error message. */
export function runQuery(
  database: Database,
  sql: string,
  observations: Observations,
  { spec, wallMs }: { readonly spec: TestbedSpec; readonly wallMs: number },
): Row[] | string {
  loadViews(database, sql, observations, spec);
  const { now } = Date;
  // The library takes 'now' from Date.now. The query is synchronous, so no other code sees the replacement.
  Date.now = () => wallMs;
  try {
    runner.context.run = () =>
      database
        .all(`select * from (${toSqlite(sql)}\n) limit ${ROWS_MAX}`)
        .map(toRow)
        .map(withParsedJson);
    return runner.script.runInContext(runner.context, { timeout: Math.ceil(spec.timeoutMs) }) as Row[];
  } catch (error) {
    return `${(error as Error).message} (in SQLite's dialect)`;
  } finally {
    Date.now = now;
  }
}

/** SQLite returns JSON as text, which a report would show with escaped quotes. */
function withParsedJson(row: Row): Row {
  return Object.fromEntries(
    Object.entries(row).map(([name, value]) => [
      name,
      typeof value === 'string' && /^[[{]/.test(value) ? jsonOrText(value) : value,
    ]),
  );
}

function loadViews(database: Database, sql: string, observations: Observations, spec: TestbedSpec): void {
  database.exec("attach ':memory:' as quorate; begin");
  for (const [view, types] of viewColumns(spec).filter(([name]) => sql.toLowerCase().includes(name))) {
    const columns = Object.entries(types);
    const definitions = columns.map(([name, type]) => `"${name}" ${type === 'jsonb' ? 'text' : type}`);
    database.exec(`create table quorate.${view} (${definitions.join()})`);
    const insert = database.prepare(`insert into quorate.${view} values (${columns.map(() => '?').join()})`);
    for (const row of observations[view] ?? [])
      insert.run(
        columns.map(([name, type]) => {
          const value = row[name] ?? null;
          return value !== null && (type === 'jsonb' || typeof value === 'object') ? JSON.stringify(value) : value;
        }),
      );
    insert.finalize();
  }
}

/**
 * Accepts two idioms of PostgreSQL. A SELECT may lack columns. `->>` may be compared with a quoted number or boolean,
 * which in SQLite would silently never match.
 */
function toSqlite(sql: string): string {
  const withColumns = replaceCode(
    sql,
    SQLITE,
    EMPTY_SELECT,
    (_, start) => `select ${hasHaving(sql.slice(start)) ? 'count(*)' : '1'} `,
  );
  return replaceCode(withColumns, SQLITE, COMPARED_JSON_FIELD, (comparison) => {
    const { value = '' } = tokenize(comparison, SQLITE).at(-1) ?? {};
    if (!SCALAR.test(value)) return comparison;
    return ` ${comparison.startsWith('=') ? 'in' : 'not in'} ('${value}', ${value})`;
  });
}

/** SQLite allows HAVING only if the query has an aggregate column or groups. */
function hasHaving(select: string): boolean {
  let depth = 0;
  const code = blankSql(select, SQLITE).toLowerCase();
  for (const [token] of code.matchAll(/[()]|\b(?:having|union|except|intersect)\b/g)) {
    if (token === '(') depth += 1;
    else if (depth === 0) return token === 'having';
    else if (token === ')') depth -= 1;
  }
  return false;
}
