/** Derives from the statements of a migration which locks they take, for how long, and what they do under them. */
import { groupBy } from '../../../kernel/group-by.ts';
import { LOCK_MODES, type LockMode, type ObservedStatement } from '../../../kernel/migration.ts';

export const BLOCKED = ['schema changes', 'writes', 'reads and writes'] as const;

export interface LockReport extends Pick<ObservedStatement, 'sql' | 'operations' | 'hasLockTimeout'> {
  readonly table: string;
  readonly lock: LockMode;
  readonly blocks: (typeof BLOCKED)[number];
  /** The statement that took the lock, if it was an earlier one of the transaction. */
  readonly takenBy: string | undefined;
  /** The number of further statements before the commit releases the lock. */
  readonly laterStatements: number;
  /** Present if the statement reads a whole table while the lock blocks writes, so its duration grows with the data. */
  readonly work: { readonly kind: 'scan' | 'rewrite'; readonly table: string } | undefined;
}

/** A scan of a table without a lock counts only if that table `mayBeLarge`, because a migration tool scans its own history. */
export function lockReportsOf(
  statements: readonly ObservedStatement[],
  mayBeLarge: (table: string) => boolean,
): LockReport[] {
  return [...groupBy(statements, ({ transaction }) => transaction).values()].flatMap((transaction) => {
    const takers = new Map<string, string>();
    return transaction.flatMap(({ sql, operations, hasLockTimeout, locks, work: all }, index) => {
      const isBlocked = (table: string): boolean => blockedBy(locks.get(table) ?? LOCK_MODES[0]) !== BLOCKED[0];
      const long = [...all].flatMap(([table, kind]) => (isBlocked(table) || mayBeLarge(table) ? { kind, table } : []));
      return [...locks].flatMap(([table, lock]): LockReport | [] => {
        const takenBy = takers.get(`${lock} ${table}`);
        if (takenBy === undefined) takers.set(`${lock} ${table}`, sql);
        const work = isBlocked(table) ? (long.find((each) => each.table === table) ?? long[0]) : undefined;
        if (takenBy !== undefined && work === undefined) return [];
        const laterStatements = transaction.length - index - 1;
        return {
          sql,
          operations,
          hasLockTimeout,
          table,
          lock,
          blocks: blockedBy(lock),
          takenBy,
          laterStatements,
          work,
        };
      });
    });
  });
}

function blockedBy(lock: LockMode): LockReport['blocks'] {
  if (lock === 'ACCESS EXCLUSIVE') return 'reads and writes';
  return lock === 'SHARE UPDATE EXCLUSIVE' ? 'schema changes' : 'writes';
}
