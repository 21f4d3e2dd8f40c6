/** The nodes and zones of a cluster as callers describe them, and what results say of its quorums. */

import * as z from 'zod';
import { SYSTEM_NODES_MAX } from '../../kernel/limits.ts';
import { terse, unlisted } from './unlisted.ts';

const ID_LENGTH_MAX = 64;
const AMOUNT_MAX = 1e15;

export const nodeId = z.string().min(1).max(ID_LENGTH_MAX);
export const amount = z.number().positive().max(AMOUNT_MAX);
const probability = z.number().min(0).max(1);

export const nodeSchema = z.strictObject({
  id: nodeId.describe('Name of the node, e.g. "a".'),
  votes: z.int().min(0).max(1_000).optional().describe('Votes, 0 to 1000, default 1; 0 is a learner, e.g. 2.'),
  capacity: amount.optional().describe('Operations per second, for reads and writes, default 1, e.g. 1000.'),
  read_capacity: amount.optional().describe('Reads per second, e.g. 4000.'),
  write_capacity: amount.optional().describe('Writes per second, e.g. 2000.'),
  latency_ms: z.number().min(0).max(1e9).optional().describe('Response time, milliseconds, e.g. 12.5.'),
  zone: nodeId.optional().describe('Failure domain of the node: rack, zone or site, e.g. "eu-1a".'),
  availability: probability.optional().describe('Probability that the node itself is up, e.g. 0.999.'),
  role: nodeId
    .optional()
    .describe('Role as the product spells it, e.g. "arbiter", "learner", "sync_standby", "controller".'),
  replica_of: nodeId.optional().describe('Redis Cluster: the master of this replica, e.g. "m1".'),
  region: terse(nodeId.optional().describe('The region that contains the zone.')),
  host: unlisted(nodeId.optional().describe('Alias for zone, if zone and rack are absent.')),
  rack: unlisted(nodeId.optional().describe('Alias for zone.')),
  arbiterOnly: unlisted(z.boolean().optional().describe('Alias for witness.')),
  priority: unlisted(z.number().min(0).max(1_000).optional().describe('Alias for role "hidden", if 0.')),
  hidden: unlisted(z.boolean().optional().describe('Alias for role "hidden".')),
  nofailover: unlisted(z.boolean().optional().describe('Alias for role "nofailover".')),
  learner: unlisted(z.boolean().optional().describe('Alias for role "learner".')),
  isLearner: unlisted(z.boolean().optional().describe('Alias for role "learner".')),
  voter: unlisted(z.boolean().optional().describe('Alias for role "learner", if false.')),
  weight: unlisted(z.int().min(0).max(1_000).optional().describe('Alias for votes.')),
  slots: unlisted(z.int().min(0).max(16_384).optional().describe('Alias for role "master_without_slots", if 0.')),
  witness: z.boolean().optional().describe('True for an arbiter that votes but holds no data.'),
});

export const zoneSchema = z.strictObject({
  id: nodeId.describe('Name of the failure domain, e.g. "eu-1a".'),
  availability: probability.optional().describe('Probability that the domain itself is up, default 1, e.g. 0.9995.'),
  within: nodeId.optional().describe('The domain that contains this one, e.g. "eu-1".'),
});

export const sets = z.array(z.string());

export const quorumsSchema = z.object({
  expression: z.string().describe('The quorums as an expression.'),
  count: z.number().min(0).optional().describe('Number of minimal quorums; absent if there are too many to count.'),
  count_exact: z.string().optional().describe('The count as a decimal string, if it exceeds 2^53.'),
  smallest: z.int().min(0).max(SYSTEM_NODES_MAX).describe('Nodes in the smallest quorum.'),
  minimal: z.array(sets).describe('Minimal quorums, smallest first.'),
  complete: z.boolean().describe('Whether all minimal quorums are listed.'),
});

const intersectionSchema = z.object({
  holds: z.boolean().optional().describe('Whether every pair has the required overlap; absent if undecided.'),
  required: z.int().min(0).max(SYSTEM_NODES_MAX).describe('Nodes that two quorums must share.'),
  smallest: z.int().min(0).max(SYSTEM_NODES_MAX).optional().describe('Minimum overlap of any two quorums, in nodes.'),
  counterexample: z
    .object({
      left: sets.describe('A quorum.'),
      right: sets.describe('Another quorum.'),
      common: sets.describe('Nodes in both quorums.'),
    })
    .optional()
    .describe('Two quorums that share too few nodes.'),
});

export const resilienceSchema = z.object({
  read: z.int().min(0).max(SYSTEM_NODES_MAX).optional().describe('Node failures that always leave a read quorum.'),
  write: z.int().min(0).max(SYSTEM_NODES_MAX).optional().describe('Node failures that always leave a write quorum.'),
  overall: z
    .int()
    .min(0)
    .max(SYSTEM_NODES_MAX)
    .optional()
    .describe('The lower of read and write; absent if undecided.'),
  fatal: sets.describe('A smallest set of nodes whose loss stops reads or writes.'),
  zones: z.int().min(0).max(SYSTEM_NODES_MAX).optional().describe('Number of zone failures tolerated.'),
  fatal_zones: sets.optional().describe('A smallest set of zones whose loss stops reads or writes.'),
  outer_zones: z
    .int()
    .min(0)
    .max(SYSTEM_NODES_MAX)
    .optional()
    .describe('For nested zones: number of failures of outermost zones, such as regions, tolerated.'),
  fatal_outer_zones: sets.optional().describe('A smallest set of outermost zones whose loss stops reads or writes.'),
});

export const membershipSchema = z.object({
  one_step_is_safe: z
    .boolean()
    .describe(
      'Whether every old majority intersects every new one; with system, whether it allows one step. False if the outage blocks the change.',
    ),
  disjoint_majorities: z
    .object({
      old: sets.describe('A majority of the old members.'),
      new: sets.describe('A majority of the new members.'),
    })
    .optional()
    .describe('Two disjoint majorities.'),
  joint_quorum: z.string().describe('Quorum to use during the change.'),
  rule: z.string().describe('The rule that makes the change safe.'),
});

export const currentStateSchema = z.object({
  down: sets.describe('Nodes that are down, and new members that have not caught up.'),
  behind: sets.optional().describe('Nodes that are up but behind.'),
  reads: z.boolean().describe('Whether reads succeed, for every placement of replicas that is possible.'),
  writes: z.boolean().describe('Whether writes succeed, for every placement of replicas that is possible.'),
  up_to_date_copy: z.boolean().optional().describe('False if some data can be without an up-to-date copy online.'),
  may_lose_writes: z
    .boolean()
    .optional()
    .describe('True if the latest acknowledged writes may be only on nodes that are down. Absence proves nothing.'),
  further_failures: z
    .int()
    .min(0)
    .max(SYSTEM_NODES_MAX)
    .optional()
    .describe('Additional node failures tolerated before reads or writes stop; absent if undecided.'),
});

export const intersectionsSchema = z.object({
  read_write: intersectionSchema.describe('Reads see the latest write.'),
  write_write: intersectionSchema.describe('Two writes are ordered; needed for versioned registers and leaders.'),
  byzantine: intersectionSchema.describe('The overlap contains enough correct nodes under Byzantine faults.'),
});

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

export const restartSchema = z.object({
  batch_count: count.describe('Number of batches.'),
  proven_minimal: z.boolean().describe('Whether no plan has fewer batches.'),
  lower_bound: count.optional().describe('If not proven minimal: no plan has fewer batches than this.'),
  batches: z
    .array(sets)
    .describe('Nodes that can be down together, in order. All replicas must catch up before the next batch.'),
  before_leader: z.string().optional().describe('The steps without which the restart of a leader can lose writes.'),
  blocked: sets.optional().describe('Running nodes whose restart stops reads or writes, even one at a time.'),
});

export type RestartReport = z.output<typeof restartSchema>;

export type DescribedNode = z.output<typeof nodeSchema>;
export type DescribedZone = z.output<typeof zoneSchema>;
export type Quorums = z.input<typeof quorumsSchema>;
export type IntersectionReport = z.input<typeof intersectionsSchema>;
export type ResilienceReport = z.input<typeof resilienceSchema>;
export type MembershipReport = z.input<typeof membershipSchema>;
export type CurrentState = z.input<typeof currentStateSchema>;
