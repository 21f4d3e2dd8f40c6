/** SQLite on all records is the oracle. Parentheses around the name of the table keep a query from being rewritten. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { createLineWriters } from '../../../src/engines/logs/testdata/varied-lines.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import { createLogFolders } from '../testdata/log-folders.ts';
import { countedQueryOf } from './counted-query.ts';

const script = pathToFileURL(join(await builtProgram(), 'quorate.mjs')).href;
const { write, call, remove } = createLogFolders();
afterAll(remove);

const forms = ['text', 'json', 'nginx', 'logfmt', 'compose'];
const files = forms.map((form, seed) => [
  `${form}.log`,
  Array.from({ length: 600 }, createLineWriters(createPrng(seed))[form]!).join('\n'),
]);
const paths = [write({ ...Object.fromEntries(files), 'undated.log': 'ERROR no route to host\n'.repeat(7) })];

async function select(sql: string, period: object) {
  const services = { threads: { script, fileRoots: [] }, nowMs: () => performance.now() };
  const { summary, columns, rows } = await call(
    { paths, ...period, response_format: 'detailed', query: { sql } },
    services,
  );
  return {
    summary,
    columns,
    rows: rows?.map((row) => row.map((cell) => (typeof cell === 'number' ? cell.toPrecision(12) : cell))),
  };
}

test.each([
  'SELECT count(*), count(), count(status), count(DISTINCT route), min(time), MAX(time) FROM logs',
  'SELECT service, avg(status>=500), sum(status >= 400), total(duration_ms), avg(duration_ms) FROM logs GROUP BY 1',
  "SELECT source, level, count(*) n FROM logs WHERE level = 'ERROR' OR route LIKE '%v2%' GROUP BY 1, 2 HAVING count(*) > 1 ORDER BY n DESC",
  'SELECT substr(time, 1, 16) m, count(*) FILTER (WHERE status >= 500), avg(status) FILTER (WHERE status < 500) FROM logs GROUP BY m',
  "SELECT strftime('%H:%M:%S', time), sum(CASE WHEN status = 404 THEN 1 ELSE 0 END) FROM logs GROUP BY 1 ORDER BY count(*) DESC, 1",
  "SELECT date(time), round(100.0*count(*)/7, 1) FROM logs WHERE time > '2026-12-31 23:45' AND time<='2027-01-01 00:40:30' GROUP BY 1",
  "SELECT count(*) FROM logs WHERE time BETWEEN '2027-01-01 00:00' AND '2027-01-01 00:30'",
  "SELECT template, min(time), max(duration_ms), sum(DISTINCT status), sum(route) /* count(*) */ FROM logs WHERE route || 'x' <> 'count(*)' GROUP BY 1",
  'SELECT DISTINCT service, status FROM logs',
  'SELECT count(*), sum(status), total(status), avg(status), min(time) FROM logs WHERE status = 1',
])('%s', async (sql) => {
  const onRecords = sql.replace('FROM logs', 'FROM (logs)');
  expect([countedQueryOf(sql) !== undefined, countedQueryOf(onRecords)]).toEqual([true, undefined]);
  for (const period of [{}, { since: '2026-12-31T23:50:30Z' }])
    expect(await select(sql, period)).toEqual(await select(onRecords, period));
});

test.each([
  'SELECT status FROM logs',
  'SELECT max(status, 500) FROM logs',
  'SELECT time, count(*) FROM logs GROUP BY 1',
  'SELECT count(DISTINCT time) FROM logs',
  'SELECT substr(time, 1, 21), count(*) FROM logs GROUP BY 1',
  "SELECT strftime('%f', time), count(*) FROM logs GROUP BY 1",
  "SELECT count(*) FROM logs WHERE time > '2027-01-01 00:00:00.5'",
  "SELECT count(*) FROM logs WHERE time > '2027-01-01 00:00' || ':00.5'",
  'SELECT count(*) FROM logs WHERE "time" > logs.time',
  'SELECT group_concat(status), count(*) FROM logs',
  'SELECT count(*) OVER () FROM logs',
  'SELECT count(*), max(rowid) FROM logs',
  'SELECT count(*) FROM logs WHERE random() > 0',
  'SELECT count(*) FROM logs, sources',
  'SELECT count(*) FROM logs WHERE status IN (SELECT 200)',
  'SELECT count(*) FROM sources',
])('%s runs on the records', (sql) => {
  expect(countedQueryOf(sql)).toBeUndefined();
});
