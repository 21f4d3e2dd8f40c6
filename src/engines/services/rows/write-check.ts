/** Finds the writes that a table took before a migration, and refuses after it. */
import type { Catalog, MigrationProbes, WriteFailure, WriteFailures } from '../../../kernel/services/migration.ts';
import { pairTables, parentsOf } from '../model/catalog-identity.ts';
import type { BrokenWrite } from '../model/generated-rows.ts';

/** Probes the tables before the migration. The result probes them again, and gets the new catalog. */
export async function beginWriteCheck(
  database: MigrationProbes,
  before: Catalog,
  tables: readonly string[],
): Promise<(after: Catalog) => Promise<BrokenWrite[]>> {
  const baseline = new Map<string, WriteFailures>();
  for (const [table, relation] of before)
    if (tables.includes(table)) baseline.set(table, await database.probeWrites(relation));
  return async (after) => {
    const broken: BrokenWrite[] = [];
    for (const { table, newName, current } of pairTables(before, after)) {
      const earlier = baseline.get(table);
      if (earlier === undefined) continue;
      const failures = await database.probeWrites(current);
      for (const [operation, failure] of failures) {
        const old = earlier.get(operation);
        if (old && !isDueToRow(old)) continue;
        // A new foreign key is meant to refuse a deletion. An existing one does so if it has lost its action.
        const isBlocked = operation === 'delete' && failure.cause === 'foreign key' && old === undefined;
        if (isBlocked ? countReferences(after, newName) <= countReferences(before, table) : failure.cause === 'schema')
          broken.push({ table, operation, error: failure.error });
      }
    }
    return broken;
  };
}

function isDueToRow({ cause }: WriteFailure): boolean {
  return cause !== 'schema' && cause !== 'untested';
}

/** Counts the foreign keys that a deletion from the table can reach. */
function countReferences(catalog: Catalog, table: string): number {
  const keys = [...catalog.keys()].flatMap((child) => parentsOf(catalog, child).map((parent) => ({ child, parent })));
  const reached = new Set([table]);
  for (const name of reached) for (const { child, parent } of keys) if (parent === name) reached.add(child);
  return keys.filter(({ parent }) => reached.has(parent)).length;
}
