import { expect, test } from 'vitest';
import type { LockMode, ObservedStatement } from '../../../kernel/services/migration.ts';
import { statement } from '../testdata/runs.ts';
import { isPlainSchemaChange } from '../upgrade/races.ts';
import { lockReportsOf } from './lock-reports.ts';

function observed(
  sql: string,
  locks: Record<string, LockMode>,
  scanned?: string,
  transaction = '1',
): ObservedStatement {
  const work = new Map(scanned ? [[scanned, 'scan' as const]] : []);
  const operations = sql.startsWith('update') ? (['query'] as const) : [];
  const rowSources = operations.flatMap(() => sql.split(' '));
  return {
    sql,
    operations,
    rowSources,
    transaction,
    hasLockTimeout: false,
    locks: new Map(Object.entries(locks)),
    work,
  };
}

const LOCKED = { users: 'ACCESS EXCLUSIVE' } as const;
const ADD = observed('alter table users', LOCKED);

test('a lock lasts to the end of its transaction, and a later scan counts only on a table that may be large', () => {
  const statements = [
    ADD,
    observed('update history', LOCKED, 'history'),
    observed('update orders', LOCKED, 'orders'),
    observed('validate', { users: 'SHARE UPDATE EXCLUSIVE' }, 'users', '2'),
  ];
  expect(lockReportsOf(statements, (table) => table !== 'history')).toMatchObject([
    { sql: ADD.sql, blocks: 'reads and writes', laterStatements: 2, work: undefined },
    { sql: 'update orders', table: 'users', takenBy: ADD.sql, work: { kind: 'scan', table: 'orders' } },
    { sql: 'validate', blocks: 'schema changes', work: undefined },
  ]);
});

test.each([
  ['two columns in one transaction', [ADD, ADD, observed('update history', LOCKED, 'history')], true],
  ['two transactions', [ADD, observed('alter table users', LOCKED, undefined, '2')], false],
  ['two tables', [ADD, observed('alter table orders', { ...LOCKED, orders: 'SHARE' })], false],
  ['a stronger lock', [observed('create trigger', { users: 'SHARE ROW EXCLUSIVE' }), ADD], false],
  ['an update through an index', [ADD, observed('update users', LOCKED)], false],
  ['a scan', [observed('create index', { users: 'SHARE' }, 'users')], false],
])('whether a migration is plain: %s', (_, statements, expected) => {
  const work = ['users', 'orders'].map((table) => statement('old', 'select', table));
  expect(isPlainSchemaChange({ statements, unobserved: [] }, work)).toBe(expected);
});
