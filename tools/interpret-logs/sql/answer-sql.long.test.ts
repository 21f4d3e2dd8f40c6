/** Runs SQL queries as a server does: in threads of the built program. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { runSelect } from '../../../src/runtime/sql/select.ts';
import { writeTables } from '../../../src/runtime/sql/sqlite.ts';
import { createCallCache } from '../../../src/runtime/store/call-cache.ts';
import { createLogFolders } from '../testdata/log-folders.ts';
import { SQL_EXAMPLES } from './table-schema.ts';

const program = join(await builtProgram(), 'quorate.mjs');
const { root, write, call, remove } = createLogFolders();
afterAll(remove);

let temporary = '';
beforeEach(({ task }) => {
  temporary = join(root, task.id);
  mkdirSync(temporary);
  vi.stubEnv('TMPDIR', temporary);
  return () => vi.unstubAllEnvs();
});

const line = (second: number) =>
  JSON.stringify({
    time: 1793865600000 + 1000 * second,
    level: second % 10 === 0 ? 50 : 30,
    msg: `request ${second} done`,
    req: { method: 'GET', url: `/cart/${second}` },
    status: second % 10 === 0 ? 500 : 200,
    version: '1.2.0',
    ...(second === 7 && { password: 'hunter2', upstream: 'postgres://app:hunter2@db/shop' }),
  });
const LOG = `${Array.from({ length: 600 }, (_, second) => line(second)).join('\n')}\n`;
const paths = [write({ 'cart-0.log': LOG, 'ads-0.log': '' })];
const services = { threads: { script: pathToFileURL(program).href, fileRoots: [] }, nowMs: () => performance.now() };
const select = (sql: string, more = {}, options = {}) =>
  call({ paths, ...more, query: { sql, ...(more as { query?: object }).query } }, { ...services, ...options });

test.each([
  [SQL_EXAMPLES[0], [['cart', null, '2026-11-05 08:00:00.000', 60]]],
  [SQL_EXAMPLES[1], [['GET /cart/<*>', '1.2.0', 0.1]]],
  [
    "SELECT file, line, regexp_extract(message, '(\\d+) (\\w+)'), regexp_extract(message, '(\\d+) (\\w+)', 2) FROM logs WHERE message REGEXP '^REQUEST 12 ';",
    [['cart-0.log', 13, '12', 'done']],
  ],
  [
    'SELECT source, records FROM sources ORDER BY 1 -- a ; in a comment',
    [
      ['ads-0', 0],
      ['cart-0', 600],
    ],
  ],
  ["SELECT 2, 1, ';', count(*) FROM logs WHERE level = 'ERROR'", [[2, 1, ';', 60]]],
])('%s', async (sql, rows) => {
  expect((await select(sql)).rows).toEqual(rows);
});

test('the table holds only the selected period', async () => {
  const { summary, rows } = await select('SELECT min(time), count(*) FROM logs', { since: '08:09' });
  expect([summary, rows]).toEqual(['1 row, from 60 records.', [['2026-11-05 08:09:00.000', 60]]]);
});

test.each([
  ['DELETE FROM logs', 'only SELECT is allowed'],
  ['WITH x AS (SELECT 1) DELETE FROM logs', 'syntax error'],
  ["ATTACH 'other.db' AS other", 'only SELECT is allowed'],
  ['SELECT 1; DROP TABLE logs', 'only one statement is allowed'],
  ['SELECT nope FROM logs', /no such column: nope[\s\S]*logs\(time, source, service/],
  ["SELECT load_extension('x')", 'no such function'],
  ['SELECT zeroblob(900000000)', 'more than 256 MB'],
])('refuses %s', async (sql, message) => {
  await expect(select(sql)).rejects.toThrow(message);
});

test('without the check of its text, a query still cannot write, attach or run a second statement', async () => {
  const [path, other, copy] = ['a.db', 'other.db', 'copy.db'].map((name) => join(temporary, name)) as [
    string,
    string,
    string,
  ];
  for (const each of [path, other]) await writeTables(each, { t: { n: 'INTEGER' } }, { t: [[1]] });
  const run = (sql: string) => runSelect({ path, sql, offset: 0, limit: 9, cellLengthMax: 9 });
  for (const sql of ['DELETE FROM t', `ATTACH '${other}' AS o`, `VACUUM INTO '${copy}'`, 'PRAGMA query_only = OFF'])
    expect(await run(sql)).toEqual({ error: expect.stringContaining('syntax error') });
  expect(await run(`SELECT n FROM t; VACUUM INTO '${copy}'; DELETE FROM t`)).toMatchObject({ rows: [[1]] });
  expect([existsSync(copy), await run('SELECT n FROM t')]).toMatchObject([false, { rows: [[1]] }]);
});

test.each([
  'WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM c) SELECT count(*) FROM c',
  `SELECT '${'a'.repeat(60)}b' REGEXP '^(a+)+$'`,
])('the time limit ends %s, and leaves no file', async (sql) => {
  await expect(select(sql, { time_limit_ms: 3000 })).rejects.toThrow('the time limit ended the query');
  expect(readdirSync(temporary)).toEqual([]);
});

test.each([
  ['SELECT * FROM logs', /^The first \d+ of 600 rows/],
  ['SELECT * FROM logs a, logs b, logs c', /^The first \d+ of at least 10000 rows/],
  ["SELECT printf('%.9000000c', 'é')", /^1 row.* Cells were cut at \d+ characters/],
])('%s is cut to 4 KB, and says so', async (sql, summary) => {
  const result = await select(sql);
  expect(result.summary).toMatch(summary);
  expect(Buffer.byteLength(JSON.stringify(result))).toBeLessThan(4096);
});

test('an offset continues a result that was cut', async () => {
  const { rows, summary } = await select('SELECT line FROM logs', { query: { offset: 598 } });
  expect([summary, rows]).toEqual(['The next 2 of 600 rows, from 600 records.', [[599], [600]]]);
});

test('no function reaches a credential', async () => {
  const { rows } = await select(
    "SELECT substr(fields->>'password', 2), substr(fields->>'upstream', 16, 4), instr(fields, 'hunt') FROM logs WHERE line = 8",
  );
  expect(rows).toEqual([['**', '***@', 0]]);
});

test.each([
  ["SELECT 1 FROM logs WHERE time > '08:05'", 'The comparison of time is wrong'],
  ["SELECT 1 FROM logs WHERE level >= 'warn'", 'level is text'],
  ['SELECT trace FROM logs', 'No trace was found'],
])('%s gets a warning', async (sql, warning) => {
  expect((await select(sql)).summary).toContain(warning);
});

test('a later call reuses the table of large logs until a file changes', async () => {
  const own = {
    paths: [write({ 'cart-0.log': `${Array.from({ length: 40_000 }, (_, at) => line(at)).join('\n')}\n` })],
  };
  const cache = createCallCache(join(root, 'cache'));
  const writes = vi.spyOn(cache, 'write');
  const count = async () => {
    // A file that has just changed has no version.
    await sleep(2100);
    const { rows } = await select("SELECT count(*) FROM logs WHERE message LIKE '%done'", own, { cache });
    return [rows, writes.mock.calls.filter(([key]) => key.startsWith('table')).length];
  };
  expect([await count(), await count()]).toEqual([
    [[[40_000]], 1],
    [[[40_000]], 1],
  ]);
  appendFileSync(join(root, own.paths[0]!, 'cart-0.log'), line(40_000));
  expect([await count(), readdirSync(temporary)]).toEqual([[[[40_001]], 2], []]);
});

test('the next query removes the table of a process that was killed', async () => {
  const sql = 'WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM c) SELECT count(*) FROM c';
  const child = spawn(process.execPath, [program, 'logs', join(root, paths[0]!), '--sql', sql], { stdio: 'ignore' });
  const tables = () => readdirSync(temporary).filter((name) => name.startsWith('quorate-sql-'));
  await vi.waitFor(() => expect(tables()).toHaveLength(1), 30_000);
  child.kill('SIGKILL');
  await once(child, 'exit');
  await select('SELECT 1');
  expect(tables()).toEqual([]);
});

test('Ctrl-C leaves no table', async () => {
  const sql = 'WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM c) SELECT count(*) FROM c';
  const child = spawn(process.execPath, [program, 'logs', join(root, paths[0]!), '--sql', sql], { stdio: 'ignore' });
  await vi.waitFor(() => expect(readdirSync(temporary).join()).toContain('quorate-sql-'), 30_000);
  child.kill('SIGINT');
  await once(child, 'exit');
  expect(readdirSync(temporary).filter((name) => /^quorate-(?:sql|logs)-/.test(name))).toEqual([]);
});

test('a query is checked before any file is read', async () => {
  await expect(select('SELECT nope FROM logs', { paths: ['missing.log'] })).rejects.toThrow('no such column: nope');
});

test.each([
  'SELECT service, level, route, template, status, min(time), max(line), count(*) FROM logs GROUP BY 1, 2, 3, 4, 5',
  'SELECT count(*) FROM (SELECT * FROM logs) WHERE duration_ms IS NULL AND typeof(file) = typeof(source)',
  'SELECT count(*) FROM logs a JOIN logs b USING (line) NATURAL JOIN sources',
  'SELECT count(*) FROM logs WHERE cause IS NULL AND message IS NOT NULL',
])('a table with only the columns of %s gives the rows of a whole table', async (sql) => {
  const whole = `SELECT * FROM (${sql}) WHERE (SELECT max(fields) FROM logs) > ''`;
  const { rows } = await select(sql);
  expect(rows).toEqual((await select(whole)).rows);
  expect(rows?.[0]?.at(-1)).toBeGreaterThan(0);
});

test('too many records for a whole table are refused with a period that fits, and can still be counted', async () => {
  const text = Array.from(
    { length: 2_000_001 },
    (_, index) => `${new Date(1793865600000 + 100 * index).toISOString()} a`,
  ).join('\n');
  const large = { paths: [write({ 'a.log': text })], time_limit_ms: 300_000 };
  await expect(select('SELECT max(message) FROM logs', large)).rejects.toThrow(
    /2,000,001 records, and a query that reads message is limited to 2,000,000[\s\S]*since="2026-11-07 15:23:20"/,
  );
  expect((await select('SELECT count(*) FROM logs', large)).rows).toEqual([[2_000_001]]);
});

test('a time without a year says that its year is a placeholder', async () => {
  const paths = [write({ 'controller.log': 'I0104 10:00:00.000000 1 main.go:5] started\n' })];
  expect((await select('SELECT time FROM logs', { paths })).summary).toContain('no year, so 1972');
});
