import { expect, test, vi } from 'vitest';
import { POSTGRES } from '../../../kernel/services/sql/dialect.ts';
import { StatementReader } from '../../../kernel/services/sql/script.ts';
import { scriptConditionsOf } from './guard-clauses.ts';
import { loadAnalyzer as loadMysql } from './mariadb/analyze-sql.ts';
import { loadAnalyzer as loadPostgres } from './postgres/analyze-sql.ts';
import { SqlClassifier, sqlFieldsOf, UNKNOWN } from './sql-statement.ts';

const BUILT_IN = ['count', 'lower', 'exists', 'values', 'not'];
const postgres = new SqlClassifier(await loadPostgres(new Set(BUILT_IN)));
const mysql = new SqlClassifier(await loadMysql(BUILT_IN));

function summarize(classifier: SqlClassifier, sql: string): string {
  const { statement, effect } = classifier.request(Buffer.alloc(0), [{ sql, values: [] }]);
  if (statement === undefined) return 'unheld';
  const { reads = [], writes, isRead } = statement;
  expect(isRead).toBe(effect === 'none');
  return writes ? `r(${[...reads].sort().join()}) w(${[...writes].sort().join()}) ${effect}` : 'unknown';
}

test.each([
  [
    'SELECT "a"."id" FROM "a" WHERE "a"."at" < \'2020-01-01\'::timestamptz LIMIT 21 FOR NO KEY UPDATE OF "a"',
    'r(a) w(a) counted',
  ],
  ['SELECT COUNT(*) FROM (SELECT "public"."A"."id" FROM "public"."A" WHERE 1=1 OFFSET $1) AS "sub"', 'r(A) w() none'],
  ['select a1_0.id from A a1_0 join b b1_0 on b1_0.id=any($1) fetch first $2 rows only', 'r(a,b) w() none'],
  ['INSERT INTO "a"("id", "n") VALUES (DEFAULT, $1) ON CONFLICT ("id") DO NOTHING RETURNING "id"', 'r(a) w(a) counted'],
  ['delete from a where not exists (select from b)', 'r(a,b) w(a) counted'],
  ['with gone as (delete from a returning *) select * from gone where false', 'r(a) w(a) possible'],
  ['with a as (select * from a) select * from a', 'r(a) w() none'],
  ['(select id from a for share) union select id from b', 'r(a,b) w(a) counted'],
  ["select 'for update' from a", 'r(a) w() none'],
  ['select pg_advisory_xact_lock(1)', 'r() w(advisory locks) possible'],
  ['lock table a', 'r(a) w(a) possible'],
  ['select * from reserve(1)', 'unknown'],
  ['select app.lower(n) from a', 'unknown'],
  ['select * into b from a', 'unknown'],
  ["commit prepared 'x'", 'unknown'],
  ['select from from', 'unknown'],
  ['begin; set local statement_timeout = 5', 'unheld'],
])('PostgreSQL: %s', (sql, expected) => {
  expect(summarize(postgres, sql)).toBe(expected);
});

test.each([
  [
    "SELECT `a`.`id` FROM `app`.`a` INNER JOIN `b` ON (`a`.`id` = `b`.`id`) WHERE NOT (`a`.`n` LIKE BINARY 'a%') LIMIT ? OFFSET ?",
    'r(a,b) w() none',
  ],
  ['select a1_0.id from a a1_0 limit ?,? for update skip locked', 'r(a) w(a) counted'],
  ['select * from a lock in share mode', 'r(a) w(a) counted'],
  ['insert into a(n) values (?) on duplicate key update n = values(n)', 'r(a) w(a) counted'],
  ['insert into a select ? from dual where not exists (select 1 from b)', 'r(a,b) w(a) counted'],
  ['update a join b on a.id = b.id set b.n = 1', 'r(a,b) w(a,b) counted'],
  ['delete a1_0 from a a1_0 where a1_0.id=?', 'r(a) w(a) counted'],
  ['select get_lock(?, 1)', 'r() w(advisory locks) possible'],
  ['select reserve(1)', 'unknown'],
  ['call reserve(1)', 'unknown'],
])('MariaDB: %s', (sql, expected) => {
  expect(summarize(mysql, sql)).toBe(expected);
});

test('SQL is parsed once per template', () => {
  const analyze = vi.fn(() => UNKNOWN);
  const classifier = new SqlClassifier(analyze);
  for (const rest of ["t1 values (1, 'a')", "t1 values (2, 'b')", "t2 values (2, 'b')"])
    summarize(classifier, `insert into ${rest}`);
  expect(analyze).toHaveBeenCalledTimes(2);
});

test('the arguments of a migration are no SQL', () => {
  const { rawSql = '', dialect = POSTGRES } = sqlFieldsOf([
    { sql: 'insert into a values ($1, $2)', values: ['O\'Brien "', '; truncate b'] },
    { sql: 'delete from c', values: [] },
  ]);
  const changes = new StatementReader(new Map()).read(rawSql, dialect).flatMap((each) => each.changes);
  expect(changes.map(({ table }) => table)).toEqual(['c']);
});

test('the strings and comments of a Lua script have no conditions', () => {
  const script = `--[[ if\nif ]] local a = 'it\\'s if' .. [=[ and ]=] -- if\nif a then return "and" end`;
  expect(scriptConditionsOf(script).map(({ name }) => name)).toEqual(['if']);
});
