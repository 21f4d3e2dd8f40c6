/** The schema of a test file that describes Maelstrom nodes in roles. */

import * as z from 'zod';
import { FAULT_NAMES } from '../../../../src/engines/harness/faults/kinds.ts';
import { testRequestSchema } from '../../../testing/schema.ts';
import { roleFields } from '../../roles/role-fields.ts';

const TEXT_LENGTH_MAX = 4_096;
const ITEMS_MAX = 100;

/** The tool arguments that the file may set. An argument of the call overrides the file. */
export const NODE_FILE_ARGUMENTS = [
  'workload',
  'consistency',
  'seconds',
  'clients',
  'rate',
  'keys',
  'latency_ms',
  'latency_distribution',
  'topology',
  'majority_for',
  'builtin_invariants',
  'skip_faults',
  'max_crashed',
  'clock_skew_ms',
  'clock_drift',
  'expect_failover',
  'expect_traffic',
  'availability',
  'transaction_length_max',
  'writes_per_key_max',
] as const;

const { shape } = testRequestSchema;
const argumentFields = Object.fromEntries(
  NODE_FILE_ARGUMENTS.map((name) => [
    name,
    shape[name]
      .unwrap()
      .optional()
      .describe(shape[name].description ?? ''),
  ]),
) as { [Name in (typeof NODE_FILE_ARGUMENTS)[number]]: z.ZodOptional<ReturnType<(typeof shape)[Name]['unwrap']>> };

const text = z.string().max(TEXT_LENGTH_MAX);
const command = z.union([
  text.regex(/\S/, 'a command'),
  z
    .array(z.union([text, z.number(), z.boolean()]))
    .min(1)
    .max(ITEMS_MAX),
]);

const role = z.strictObject({
  program: command.describe('The command of a Maelstrom node. Paths are relative to this file.'),
  upgrade: command.optional().describe('The command after an upgrade, which keeps the disk.'),
  ...roleFields,
});

const faultKind = z.enum(FAULT_NAMES);
const fault = z.union([
  z.string().pipe(faultKind).meta({ enum: faultKind.options }),
  z.strictObject({ kind: faultKind, target: text.optional().describe('A node or a role.') }),
]);

export const nodeFileSchema = z.strictObject({
  $schema: text.optional(),
  description: text.optional(),
  roles: z
    .record(z.string().regex(/^[A-Za-z][\w-]{0,63}$/, 'a name of letters, digits, _ and -'), role)
    .describe('The roles by name. The nodes of the role shard are shard0, shard1 and so on.'),
  faults: z.array(fault).max(ITEMS_MAX).optional().describe('Each must take effect. Default: as for a single program.'),
  ...argumentFields,
});

export type NodeFileContent = z.output<typeof nodeFileSchema>;
