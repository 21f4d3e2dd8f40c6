/** Probes the writes of a table, and compares each of its sequences with the values in its column. */
import { DatabaseError } from 'pg-protocol';
import type { Relation, WriteFailure, WriteFailures } from '../../../../kernel/services/migration.ts';
import { probeWrites } from '../probe-writes.ts';
import { type Cluster, DATABASE } from './cluster.ts';

/** By SQLSTATE. */
const CAUSES: Readonly<Record<string, WriteFailure['cause']>> = {
  '23001': 'foreign key',
  '23503': 'foreign key',
  '23505': 'duplicate',
  '23P01': 'duplicate',
  '23514': 'check',
};
const ENABLE_TRIGGERS = 'set local session_replication_role = origin';

export async function probePostgresWrites(cluster: Cluster, table: Relation): Promise<WriteFailures> {
  const run = (sql: string): Promise<string[]> => cluster.query(table.database ?? DATABASE, sql);
  // A rollback does not undo the calls of a sequence, so this comes first.
  const lagging = await findLaggingSequence(table, run);
  const failures = await probeWrites(table, async (setup, sql) => {
    try {
      await run(`begin; ${setup}; ${ENABLE_TRIGGERS}; ${sql}; set constraints all immediate; rollback`);
      return undefined;
    } catch (error) {
      if (!(error instanceof DatabaseError)) throw error;
      await run('rollback');
      return { cause: CAUSES[error.code ?? ''] ?? 'schema', error: error.message };
    }
  });
  return lagging ? new Map(failures).set('insert', { cause: 'schema', error: lagging }) : failures;
}

async function findLaggingSequence(
  table: Relation,
  run: (sql: string) => Promise<string[]>,
): Promise<string | undefined> {
  for (const { name, sql, sequence } of table.columns) {
    if (!sequence) continue;
    const [next, highest] = await run(
      `select last_value::numeric + is_called::int from ${sequence}; select max(${sql}) from ${table.sql}`,
    );
    if (highest !== 'null' && BigInt(next ?? 0) <= BigInt(highest ?? 0))
      return `the sequence ${sequence} continues at ${next}, but the highest ${name} is ${highest}`;
  }
  return undefined;
}
