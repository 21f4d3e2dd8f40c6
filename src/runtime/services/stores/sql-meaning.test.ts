import { loadModule, parseSync } from 'libpg-query';
import { expect, test } from 'vitest';
import { SqlClassifier, UNKNOWN, walkTree } from './sql-statement.ts';

await loadModule();

const meaningOf = (sql: string) =>
  new SqlClassifier(() => UNKNOWN).request(Buffer.of(), [{ sql, values: [] }]).statement!;
const product = (...parts: string[][]) => parts.reduce((all, next) => all.flatMap((a) => next.map((b) => `${a} ${b}`)));

const HEADS = ['', '/* delete */', 'WITH c AS (SELECT 1)', 'with d as materialized (delete from u)'];
const CONDITIONS = [
  '',
  `where "select" = 'for update'`,
  'where "do nothing" is null -- returning\n',
  'WHERE a IN (SELECT a FROM u)',
  'where a = (select a from u for update skip locked)',
];
const RETURNING = ['', 'RETURNING "update"'];
const STATEMENTS = [
  ...product(HEADS, ['select a from t'], CONDITIONS, ['', 'FOR\nNO KEY UPDATE OF t', 'for share skip locked']),
  ...product(HEADS, ['update t set a = 1', 'DELETE FROM t'], CONDITIONS, RETURNING),
  ...product(
    HEADS,
    ['insert into t (a) values (1)', 'insert into t select 1'],
    ['', 'on conflict do nothing', 'ON CONFLICT (a) DO UPDATE SET a = 2'],
    RETURNING,
  ),
];

function factsFromParser(sql: string) {
  const [{ stmt }] = parseSync(sql).stmts as [{ stmt: object }];
  const [tree, [type = '']] = [JSON.stringify(stmt), Object.keys(stmt)];
  let queries = 0;
  walkTree(stmt, (node: object, field) => {
    if (field === 'SelectStmt' && !('valuesLists' in node)) queries += 1;
  });
  if (tree.includes('"ctequery":{"DeleteStmt"')) return { verb: 'unknown' };
  return {
    verb: type === 'SelectStmt' ? 'query' : type.replace('Stmt', '').toLowerCase(),
    isTry: tree.includes('LockingClause') ? tree.includes('LockWaitSkip') : undefined,
    conflict: { NOTHING: 'skip', UPDATE: 'update' }[/ONCONFLICT_(\w+)/.exec(tree)?.[1] ?? ''],
    hasSubquery: queries > Number(type === 'SelectStmt'),
    hasReturning: tree.includes('returningClause'),
  };
}

test("the facts agree with PostgreSQL's parser", () => {
  for (const sql of STATEMENTS) {
    const { verb, clauses } = meaningOf(sql);
    expect(
      { verb, ...clauses, isTry: clauses?.lock?.isTry, hasSubquery: clauses?.subquery !== undefined },
      sql,
    ).toMatchObject(factsFromParser(sql));
  }
});

test.each([
  ['insert ignore into t values (1)', { verb: 'insert', clauses: { conflict: 'ignore' } }],
  ['INSERT OR REPLACE INTO t VALUES (1)', { verb: 'insert', clauses: { conflict: 'replace' } }],
  [
    'insert into t values (1) on duplicate key update `n` = `n` + 1',
    { clauses: { conflict: 'update', isRelative: true } },
  ],
  ['select `İ` from t LOCK IN SHARE MODE', { clauses: { lock: { clause: ' LOCK IN SHARE MODE' } } }],
  ['select pg_try_advisory_xact_lock(1)', { clauses: { lock: { kind: 'advisory', isTry: true } } }],
  ['insert into t (a) select 1 where not exists (select from t)', { clauses: { subquery: 'guard' } }],
  ['begin; delete from t; commit', { verb: 'commit', parts: [{ verb: 'delete' }, { verb: 'commit' }] }],
  ["commit prepared 'x'", { verb: 'unknown' }],
])('%s', (sql, expected) => {
  expect(meaningOf(sql)).toMatchObject(expected);
});
