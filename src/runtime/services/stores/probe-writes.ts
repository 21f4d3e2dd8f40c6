/**
 * Tests whether a table takes writes. An insert adds one of the table's own rows again, because that row satisfies the
 * constraints of whichever schema it is in.
 */
import type { Column, Relation, WriteFailure, WriteFailures } from '../../../kernel/services/migration.ts';

export const PROBE_ROW = 'quorate_row';

/** Runs `setup` without foreign keys, then `sql` with them and with all triggers, and rolls both back. */
export type Attempt = (setup: string, sql: string) => Promise<WriteFailure | undefined>;

export async function probeWrites(table: Relation, attempt: Attempt): Promise<WriteFailures> {
  const columns = table.columns.filter(({ isGenerated }) => !isGenerated);
  const key = listOf(table.columns.filter(({ name }) => table.key.includes(name)));
  const where = key && `where (${key}) in (select ${key} from ${PROBE_ROW})`;
  const copy = `create temporary table ${PROBE_ROW} as select ${listOf(table.columns)} from ${table.sql} limit 1`;
  const deletion = `delete from ${table.sql} ${where}`;
  const insert = async (given: readonly Column[]): ReturnType<Attempt> => {
    const overriding = given.some(({ isIdentity }) => isIdentity) ? 'overriding system value' : '';
    const sql = `insert into ${table.sql} (${listOf(given)}) ${overriding} select ${listOf(given)} from ${PROBE_ROW}`;
    return attempt(`${copy}; ${deletion}`, sql);
  };
  const insertDefaults = async (): ReturnType<Attempt> => {
    const given = columns.filter((column) => !hasIndependentDefault(column, table));
    const failure = await insert(given.length > 0 ? given : columns.slice(0, 1));
    // The row has just passed the checks, so a default violates one.
    return failure?.cause === 'check' ? { ...failure, cause: 'schema' } : failure;
  };
  const assignments = columns.flatMap(({ sql, isIdentity }) => (isIdentity ? [] : `${sql} = ${sql}`)).join();
  const results = [
    ['insert', (await insert(columns)) ?? (await insertDefaults())],
    ['update', assignments && (await attempt(copy, `update ${table.sql} set ${assignments} ${where}`))],
    ['delete', await attempt(copy, deletion)],
  ] as const;
  return new Map(results.flatMap(([operation, failure]) => (failure ? [[operation, failure]] : [])));
}

/** A default need not fit the other values of a generated row, or the partitions that exist in the test. */
function hasIndependentDefault({ name, hasDefault }: Column, { definitions, partitioning }: Relation): boolean {
  const isRelated = definitions.some(
    ({ kind, columns = [] }) => kind === 'check' && columns.length > 1 && columns.includes(name),
  );
  return hasDefault && !isRelated && !partitioning?.includes(name);
}

function listOf(columns: readonly Column[]): string {
  return columns.map(({ sql }) => sql).join();
}
