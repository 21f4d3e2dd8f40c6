/** Input and output schemas of `audit_cluster`. */

import * as z from 'zod';
import { NODE_STATES } from '../../src/engines/audit/cluster.ts';
import { DOMAIN_KINDS, OUTCOMES } from '../../src/engines/audit/impact.ts';
import { SYSTEM_NODES_MAX } from '../../src/kernel/limits.ts';
import { restartSchema } from '../../src/runtime/schemas/cluster.ts';
import { CLUSTER_PICTURES, clusterPictureFields } from '../../src/runtime/schemas/cluster-picture-fields.ts';
import {
  adviceFields,
  basisFields,
  responseFormatField,
  summaryField,
  timeLimitField,
  trailingFields,
  verdictSchema,
} from '../../src/runtime/schemas/common-fields.ts';
import { planField, planSchema } from '../../src/runtime/schemas/plan.ts';
import { systemSettingsField } from '../../src/runtime/schemas/system.ts';
import { listedAs, terse, unlisted } from '../../src/runtime/schemas/unlisted.ts';

/** Longer output must be passed by path. */
const TEXT_CHARACTERS_MAX = 900_000;
const PATHS_MAX = 1000;
const PATH_LENGTH_MAX = 4_096;

const name = z.string().min(1).max(300);

/** Kafka's broker ids are numbers. */
function idsAsNames(input: unknown): unknown {
  return Array.isArray(input) ? input.map((item) => (Number.isInteger(item) ? String(item) : item)) : input;
}

export const auditRequestSchema = z.strictObject({
  paths: z.array(z.string().min(1).max(PATH_LENGTH_MAX)).min(1).max(PATHS_MAX).optional().describe('Files or folders.'),
  text: z.string().min(1).max(TEXT_CHARACTERS_MAX).optional().describe('Or the output, verbatim.'),
  zones: listedAs('object', z.record(name, name)).optional().describe('Zone by node or host, e.g. {"1":"a"}.'),
  settings: systemSettingsField,
  down: z
    .preprocess(idsAsNames, z.array(name).max(SYSTEM_NODES_MAX))
    .optional()
    .describe('Nodes, hosts or zones to stop together.'),
  survive: z.array(z.enum(DOMAIN_KINDS)).max(DOMAIN_KINDS.length).optional().describe('Require surviving any one.'),
  drain: terse(
    z.enum(['host', 'zone']).optional().describe('Plan the drain of every host or zone, in the fewest batches.'),
  ),
  plan: planField.describe('Steps to check: drain a, wait, add b, promote b, move-leader b, remove c.'),
  failure_tolerance: terse(
    z.int().min(0).max(SYSTEM_NODES_MAX).optional().describe('Require surviving this many node failures, e.g. 2.'),
  ),
  no_write_loss: terse(
    z
      .boolean()
      .default(false)
      .describe('For down, survive, drain and plan: also require that no acknowledged write can be lost.'),
  ),
  fully_replicated: terse(z.boolean().default(false).describe('Require that every replica is up and in sync.')),
  include: unlisted(
    z.array(z.enum(CLUSTER_PICTURES)).max(2).optional().describe('Adds a diagram of the drain or the plan.'),
  ),
  time_limit_ms: timeLimitField,
  response_format: responseFormatField,
});

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);
const sentences = z.array(z.string());

const outcome = z
  .enum(OUTCOMES)
  .describe(
    'The worst effect. loses_data: no up-to-date copy stays online; may_lose_writes: nothing stops, but a failover can lose the latest acknowledged writes; unknown: the input does not show enough.',
  );

const impactFields = {
  outcome,
  groups: count.optional().describe('Number of replica groups with that outcome.'),
  example: z.string().optional().describe('One of these groups.'),
};

export const auditReportSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe('Whether every replica group is available now and every stated requirement is met.'),
  ...basisFields,
  checks: z.record(z.string(), verdictSchema).describe('The verdict on each requirement, by name.'),
  now: z
    .object({
      replica_groups: count.describe('Partitions, shards or voting groups that were read.'),
      unreadable: count.describe('Groups that serve no reads.'),
      unwritable: count.describe('Groups that accept no writes.'),
      critical: count.describe('Available groups that one more node failure can stop.'),
      under_replicated: count.describe('Groups with a replica that is down, behind or unassigned.'),
      further_failures: count.optional().describe('Node failures that every group still tolerates; absent if unknown.'),
    })
    .describe('The current state.'),
  at_risk: z
    .array(
      z.object({
        group: z.string().describe('Replica group.'),
        risk: z.enum(['unreadable', 'unwritable', 'critical', 'under_replicated']).describe('Its worst risk.'),
      }),
    )
    .describe('Groups at risk now, worst first: the first 10, or all if detailed.'),
  warnings: sentences.describe('Other risks that the input shows.'),
  if_down: z.object(impactFields).optional().describe('The impact of stopping everything in down together.'),
  nodes: z
    .array(
      z.object({
        name: z.string().describe('Node.'),
        role: z.string().describe("Role, in the product's terms."),
        state: z.enum(NODE_STATES).describe('behind: up but not in sync; unknown: not observed.'),
        host: z.string().optional().describe('Host.'),
        zone: z.string().optional().describe('Zone or rack.'),
      }),
    )
    .describe('The nodes as they were read.'),
  losses: z
    .array(
      z.object({
        kind: z.enum(DOMAIN_KINDS).describe('What is lost.'),
        name: z.string().describe('Its name.'),
        ...impactFields,
      }),
    )
    .describe('The impact of losing each zone, host and running node. Hosts are omitted if each has one node.'),
  restart: restartSchema
    .optional()
    .describe('A rolling restart that stops nothing; absent if the input is incomplete.'),
  drain: z
    .object({
      kind: z.enum(DOMAIN_KINDS).describe('What is drained.'),
      ...restartSchema.pick({ batch_count: true, proven_minimal: true, lower_bound: true }).shape,
      batches: z.array(sentences).describe('The hosts or zones that can be down together, in order.'),
      wait_for: z.string().optional().describe('What shows that a batch is back, so that the next can start.'),
      blocked: z
        .array(
          z.object({
            name: z.string().describe('Host or zone.'),
            remedy: z.string().describe('The smallest move that frees it.'),
          }),
        )
        .optional()
        .describe('Those that cannot be drained even alone.'),
    })
    .optional()
    .describe('With drain, or if hosts have several nodes: a drain that stops nothing.'),
  plan: planSchema.optional().describe("With drain or plan: the steps of the drain, or of the caller's plan."),
  ...clusterPictureFields,
  incomplete: sentences.describe(
    'Why the input is incomplete or contradictory. If there is any reason, no loss is safe.',
  ),
  unread: sentences.describe('Lines that were not understood, as file:first-last.'),
  ...adviceFields,
  ...trailingFields,
});

export type AuditRequest = z.output<typeof auditRequestSchema>;
export type AuditReport = z.input<typeof auditReportSchema>;
