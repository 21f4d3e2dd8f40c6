/** `distributed_problem`: the user's problem statement. Its field names are fixed. */
import * as z from 'zod';
import { SYSTEM_NODES_MAX } from '../../kernel/limits.ts';
import { downField, sitesField, systemField, systemSettingsField } from './system.ts';
import { terse } from './unlisted.ts';

export const LATENCY_MS_MAX = 600_000;
const RPO_MS_MAX = 30 * 86_400_000;
const CLIENT_SITES_MAX = 50;

const networkAssumptions = z
  .strictObject({
    latency_ms: z
      .int()
      .min(0)
      .max(LATENCY_MS_MAX)
      .optional()
      .describe('One-way network latency between nodes, milliseconds, e.g. 5.'),
    partition_probability: z
      .number()
      .min(0)
      .max(1)
      .optional()
      .describe('Probability that a node is partitioned at any given time, 0 to 1, e.g. 0.01.'),
    byzantine_tolerance: z.boolean().optional().describe('True if nodes may lie or equivocate, not only crash.'),
  })
  .describe('One-way latency_ms, partition_probability, byzantine_tolerance (boolean).');

export const problemFields = {
  problem_type: terse(
    z.enum(['consensus', 'replication', 'partitioning', 'transaction', 'conflict']).describe('Kind of problem.'),
  ),
  nodes: terse(z.int().min(1).max(SYSTEM_NODES_MAX).optional().describe('E.g. 5.')),
  failure_tolerance: terse(z.int().min(0).max(SYSTEM_NODES_MAX).optional().describe('E.g. 2.')),
  consistency_requirement: terse(
    z.enum(['strong', 'eventual', 'causal', 'linearizable']).optional().describe('For clients.'),
  ),
  network_assumptions: networkAssumptions.optional(),
  system: systemField,
  settings: systemSettingsField,
  sites: sitesField,
  down: downField,
  max_write_latency_ms: terse(
    z
      .int()
      .min(1)
      .max(LATENCY_MS_MAX)
      .optional()
      .describe('Longest network time of a write, from the client to its acknowledgment, milliseconds, e.g. 20.'),
  ),
  rpo_ms: terse(
    z
      .int()
      .min(0)
      .max(RPO_MS_MAX)
      .optional()
      .describe('Recovery point objective: the acknowledged writes that a failure may lose, milliseconds, e.g. 0.'),
  ),
  client_sites: terse(
    z
      .array(z.string().min(1).max(64))
      .max(CLIENT_SITES_MAX)
      .optional()
      .describe(
        'Sites or cloud regions of the clients that write, e.g. ["us-east-1"]. Default: the site of the leader.',
      ),
  ),
};

export const problemSchema = z.strictObject(problemFields);
export type DistributedProblem = z.output<typeof problemSchema>;
