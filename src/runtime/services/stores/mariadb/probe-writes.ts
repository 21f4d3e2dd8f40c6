/** Probes the writes of a table. AUTO_INCREMENT always continues above the highest value, so it needs no comparison. */
import type { QueryError } from 'mysql2/promise';
import type { Relation, WriteFailure, WriteFailures } from '../../../../kernel/services/migration.ts';
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import { PROBE_ROW, probeWrites } from '../probe-writes.ts';
import type { Run } from './schema.ts';

/** By error number. */
const CAUSES: Readonly<Record<number, WriteFailure['cause']>> = {
  1062: 'duplicate',
  1451: 'foreign key',
  1452: 'foreign key',
  4025: 'check',
};

export function probeMariaDbWrites(run: Run, table: Relation): Promise<WriteFailures> {
  const failureOf = (sql: string, cause?: 'untested'): Promise<WriteFailure | undefined> =>
    run(sql).then(
      () => undefined,
      (error: QueryError) => {
        if (error instanceof Inconclusive) throw error;
        return { cause: cause ?? CAUSES[error.errno ?? 0] ?? 'schema', error: error.message };
      },
    );
  return probeWrites(table, async (setup, sql) => {
    const failure =
      (await failureOf(`begin; ${setup}`, 'untested')) ??
      (await failureOf(`set statement sql_mode = 'STRICT_ALL_TABLES', foreign_key_checks = 1 for ${sql}`));
    await run(`rollback; drop temporary table if exists ${PROBE_ROW}`);
    return failure;
  });
}
