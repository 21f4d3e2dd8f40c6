/** The field `upgrade` of a test's result. */

import * as z from 'zod';
import { UNSAFE_UPGRADE } from '../../src/engines/services/findings/upgrade-symptom.ts';
import { DIRECTIONS } from '../../src/engines/services/plans/rollouts.ts';
import { VERDICT_STATUSES } from '../../src/kernel/verdict.ts';
import { findingSchema } from './finding-schema.ts';

const status = z.enum(VERDICT_STATUSES);

const finding = findingSchema.omit({ scenario_file: true }).extend({
  id: z.string().describe('List it under upgrade.accepted in the test file to accept the finding.'),
  kind: z.enum([UNSAFE_UPGRADE]).describe('The class of the finding.'),
  requests: z.array(z.string()).describe('The direction that has it.'),
  rows: z.array(z.string()).describe('The further differences.'),
  test_file: z.string().optional().describe('The test that a scan has saved.'),
});

export type UpgradeFinding = z.output<typeof finding>;

export const upgradeResultSchema = z.object({
  findings: z.array(finding).describe('The new findings of the deployment.'),
  accepted: z.array(z.string()).describe('The accepted findings that occurred.'),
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
