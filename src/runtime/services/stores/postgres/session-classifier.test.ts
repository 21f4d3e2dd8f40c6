import { serialize } from 'pg-protocol';
import { expect, test } from 'vitest';
import { loadPostgresCodec } from './protocol.ts';

const createProtocol = await loadPostgresCodec();

function heldOf(commands: readonly string[]): boolean[] {
  const protocol = createProtocol();
  protocol.readRequest(serialize.startup({ user: 'app', database: 'app' }));
  return commands.map((sql) => protocol.readRequest(serialize.query(sql))?.statement !== undefined);
}

const RESETS = [
  'SELECT pg_advisory_unlock_all();\nCLOSE ALL;\nUNLISTEN *;\nRESET ALL;',
  'DISCARD ALL',
  'RESET ALL;CLOSE ALL;UNLISTEN *;SELECT pg_advisory_unlock_all();DISCARD SEQUENCES;DISCARD TEMP',
];

test.each(RESETS)('%j is held only if it may release a lock', (reset) => {
  for (const sql of ['update a set n = 1', 'select pg_advisory_xact_lock(1)'])
    expect(heldOf([sql, reset])).toEqual([true, false]);
  for (const sql of ['select pg_advisory_lock(1)', 'select pg_try_advisory_lock_shared(1)', 'select reserve(1)'])
    expect(heldOf([sql, 'select n from a', reset, reset])).toEqual([true, true, true, false]);
});
