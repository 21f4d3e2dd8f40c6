/** The field `upgrade` of a test's result. */
import * as z from 'zod';
import { DIRECTIONS } from '../../src/engines/services/upgrade/rollouts.ts';
import { VERDICT_STATUSES } from '../../src/kernel/verdict.ts';

const status = z.enum(VERDICT_STATUSES);

export const upgradeResultSchema = z.object({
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
