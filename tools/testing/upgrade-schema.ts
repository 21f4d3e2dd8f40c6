/** The field `upgrade` of a test's result. */

import * as z from 'zod';
import { UNSAFE_UPGRADE } from '../../src/engines/services/findings/upgrade-symptom.ts';
import { BLOCKED } from '../../src/engines/services/oracles/lock-reports.ts';
import { DIRECTIONS } from '../../src/engines/services/plans/rollouts.ts';
import { LOCK_MODES } from '../../src/kernel/services/migration.ts';
import { VERDICT_STATUSES } from '../../src/kernel/verdict.ts';
import { findingSchema } from './finding-schema.ts';

const status = z.enum(VERDICT_STATUSES);
const names = z.array(z.string());
const source = z.string().optional().describe('The file and line of a blocking statement.');

const finding = findingSchema.omit({ harm: true, scenario_file: true }).extend({
  id: z.string().describe('List it under upgrade.accepted in the test file to accept the finding.'),
  kind: z.enum([UNSAFE_UPGRADE]).describe('The class of the finding.'),
  requests: z.array(z.string()).describe('The direction that has it, or blocking-migration.'),
  rows: z.array(z.string()).describe('The further differences.'),
  test_file: z.string().optional().describe('The test that a scan has saved.'),
  source,
});

export type UpgradeFinding = z.output<typeof finding>;

const lock = z.object({
  statement: z.string().describe('The SQL.'),
  table: z.string().describe('A table that existed before the migration.'),
  lock: z.enum(LOCK_MODES).describe('The strongest lock on it.'),
  blocks: z.enum(BLOCKED).describe('The work that waits for the lock.'),
  held: z.string().describe('The extent of the lock in its transaction.'),
  work: z.string().optional().describe('A scan or rewrite of a whole table while the lock blocks writes.'),
  lock_timeout: z.boolean().describe('Whether the session limits its wait for a lock.'),
});

const failure = {
  id: z.string().optional().describe('List it under upgrade.accepted to accept the failure.'),
  error: z.string().optional().describe("The server's error, if the migration failed on such a row."),
};

const migration = z.object({
  removed: names.describe('The objects and their parts that are dropped or disabled, or renamed for their callers.'),
  definitions: z
    .array(
      z.object({
        target: z.string().describe('The object and its part.'),
        kind: z.string().describe('For example policy, trigger or default.'),
        before: z.string().describe("The server's old text."),
        after: z.string().optional().describe('Absent if the part is gone.'),
      }),
    )
    .optional()
    .describe('The changed parts of the remaining objects.'),
  unwritable: z
    .array(
      z.object({
        table: z.string().describe('Its old name.'),
        operation: z.enum(['insert', 'update', 'delete']).describe('The write.'),
        error: z.string().describe('The cause.'),
      }),
    )
    .optional()
    .describe('The writes that succeeded only before the migration.'),
  required: names.describe('The columns to which an insert must now give a value.'),
  missing: names.describe('The objects and parts that only a new database has.'),
  leftover: names.optional().describe('The columns and parts that a new database lacks.'),
  deleted: names.describe('The tables that have fewer rows.'),
  overwritten: names.describe('The columns in which a row has lost its value.'),
  untested: z
    .array(
      z.object({
        id: z.string().describe('List it under upgrade.accepted to accept the risk.'),
        text: z.string().describe('The reason.'),
      }),
    )
    .optional()
    .describe('The tables and statements that no row has tested.'),
  generated_rows: z
    .array(
      z.object({
        table: z.string().describe('Its old name.'),
        rows: z.int().min(0).max(1_000_000).describe('The number of generated rows.'),
      }),
    )
    .optional()
    .describe('The tables that the migration touches.'),
  tightened: z
    .array(
      z.object({
        target: z.string().describe('The table and columns.'),
        change: z.string().describe('The new constraint or type.'),
        query: z.string().describe('Finds the offending rows before the migration. A cast fails at the first.'),
        ...failure,
      }),
    )
    .describe('The changes that existing rows may violate, unless the migration repairs those rows.'),
  failing_values: z
    .array(
      z.object({
        target: z.string().describe('The table and column.'),
        value: z.string().describe('The generated value.'),
        query: z.string().describe('Finds that value, or the extremes of the column.'),
        ...failure,
      }),
    )
    .optional()
    .describe('The values on which the migration fails, although both schemas permit them.'),
  locks: z.array(lock).optional().describe('The first 200 table locks. Absent unless the store is PostgreSQL.'),
  blocking: z
    .array(
      z.object({
        id: z.string().describe('List it under upgrade.accepted to accept the statement.'),
        text: z.string().describe('The statement, and what it blocks.'),
        safe_forms: names.describe('The ways to avoid that.'),
        source,
      }),
    )
    .describe('The statements that scan or rewrite a table while they block writes.'),
});

export type MigrationDetails = z.output<typeof migration>;

export const upgradeResultSchema = z.object({
  findings: z.array(finding).describe('The new findings of the deployment.'),
  accepted: z.array(z.string()).describe('The accepted findings that occurred.'),
  migration: migration.optional().describe('The observed effects of the migration.'),
  depth: z.enum(['quick', 'full']).describe('Whether the migration raced only at the statements on common tables.'),
  directions: z
    .array(
      z.object({
        direction: z.enum(DIRECTIONS).describe('The mix of versions.'),
        verdict: status.describe('The result of its rollouts.'),
        rollouts: z.int().min(1).max(1_000_000).describe('The rollouts that ran.'),
      }),
    )
    .describe('The directions of the deployment that ran, and then those of a rollback.'),
  safe_order: z
    .array(z.string())
    .optional()
    .describe('A value of upgrade.order that holds. Empty if none does; absent if undecided.'),
  rollback: status.describe('Whether the old code works again after the upgrade, on the new schema.'),
  not_compared: z.array(z.string()).describe('The fields whose values differ between the versions, or between runs.'),
});
