import { serialize } from 'pg-protocol';
import { expect, test } from 'vitest';
import type { Statement } from '../../../../kernel/services/statement.ts';
import { loadPostgresCodec } from './protocol.ts';

const createProtocol = await loadPostgresCodec();

function statementsOf(commands: readonly string[]): (Statement | undefined)[] {
  const protocol = createProtocol();
  protocol.readRequest(serialize.startup({ user: 'app', database: 'app' }));
  return commands.map((sql) => protocol.readRequest(serialize.query(sql))?.statement);
}

function heldOf(commands: readonly string[]): boolean[] {
  return statementsOf(commands).map((statement) => statement !== undefined);
}

const RESETS = [
  // Recorded from the pool of asyncpg 0.32.0.
  'SELECT pg_advisory_unlock_all();\nCLOSE ALL;\nUNLISTEN *;\nRESET ALL;',
  // The default `server_reset_query` in the configuration file of PgBouncer 1.18.0.
  'DISCARD ALL',
];

test.each(RESETS)('%j is held only if it may release a lock', (reset) => {
  for (const sql of ['update a set n = 1', 'select pg_advisory_xact_lock(1)'])
    expect(heldOf([sql, reset])).toEqual([true, false]);
  for (const sql of ['select pg_advisory_lock(1)', 'select pg_try_advisory_lock_shared(1)', 'select reserve(1)'])
    expect(heldOf([sql, 'select n from a', reset, reset])).toEqual([true, true, true, false]);
});

test.each(RESETS)('%j writes only the advisory locks', (reset) => {
  expect(statementsOf(['select pg_advisory_lock(1)', reset])[1]?.writes).toEqual(['advisory locks']);
});

test.each([
  ['psycopg_pool 3.3.4', ''],
  ['SQLAlchemy 2.1.10 with psycopg 3', ';'],
  ['SQLAlchemy 2.1.10 with psycopg2', 'SELECT 1'],
  ['pgx 5.14.1', '-- ping'],
])('the recorded health check of %s is not held', (_pool, check) => {
  expect(heldOf(['select pg_advisory_lock(1)', check])).toEqual([true, false]);
});
