/** Probes the writes of a table, each in a copy of the database. */
import type { Relation, WriteFailure, WriteFailures } from '../../../../kernel/services/migration.ts';
import { probeWrites } from '../probe-writes.ts';
import { withDatabase } from './tables.ts';

const CAUSES: readonly (readonly [RegExp, WriteFailure['cause']])[] = [
  [/^FOREIGN KEY constraint/, 'foreign key'],
  [/^UNIQUE constraint/, 'duplicate'],
  [/^CHECK constraint/, 'check'],
  // The application may register these.
  [/^(?:no such|unknown) (?:function|module|collation|tokenizer)/, 'untested'],
];

export function probeSqliteWrites(scratch: string, content: Buffer, table: Relation): Promise<WriteFailures> {
  return probeWrites(table, async (setup, sql) =>
    withDatabase(scratch, content, (database) => {
      const failureOf = (script: string, cause?: 'untested'): WriteFailure | undefined => {
        try {
          database.exec(script);
          return undefined;
        } catch (thrown) {
          const error = (thrown as Error).message;
          return { cause: cause ?? CAUSES.find(([pattern]) => pattern.test(error))?.[1] ?? 'schema', error };
        }
      };
      return (
        failureOf(`pragma temp_store = memory; ${setup}`, 'untested') ?? failureOf(`pragma foreign_keys = on; ${sql}`)
      );
    }),
  );
}
