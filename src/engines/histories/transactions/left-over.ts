import { FAILED, OK, READ, type TransactionTable } from './transaction-table.ts';

/**
 * The versions of failed transactions that were read before their writer began. Such a value was already in the store,
 * so no later read of it is an aborted read either.
 */
export function leftOverVersions(table: TransactionTable): Set<number> {
  const versions = new Set<number>();
  for (let t = 0; t < table.size; t++) {
    if (table.outcome[t] !== OK) continue;
    for (let at = table.starts[t] as number; at < (table.starts[t + 1] as number); at++) {
      if (table.versionAt[at] !== READ) continue;
      const version = table.versionOf(table.keyAt[at] as number, table.valueAt[at] ?? null);
      const writer = table.versionWriter[version] ?? -1;
      if (table.outcome[writer] === FAILED && (table.completed[t] as number) < (table.invoked[writer] as number))
        versions.add(version);
    }
  }
  return versions;
}
