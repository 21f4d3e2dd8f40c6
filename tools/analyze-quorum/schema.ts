/** Input and output schemas of `analyze_quorum`. */

import * as z from 'zod';
import type { Deployment } from '../../src/deployment/deployment.ts';
import { DOMAIN_KINDS } from '../../src/engines/audit/impact.ts';
import { CONSTRUCTIONS } from '../../src/engines/quorum/constructions/constructions.ts';
import { LISTED_QUORUMS_DEFAULT } from '../../src/kernel/argument-defaults.ts';
import { SYSTEM_NODES_MAX as NODES_MAX } from '../../src/kernel/limits.ts';
import {
  amount,
  currentStateSchema,
  intersectionsSchema,
  membershipSchema,
  nodeId,
  nodeSchema,
  quorumsSchema,
  resilienceSchema,
  restartSchema,
  sets,
  zoneSchema,
} from '../../src/runtime/schemas/cluster.ts';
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
import {
  deploymentField,
  downField,
  sitesField,
  systemField,
  systemSettingsField,
} from '../../src/runtime/schemas/system.ts';
import { listedAs, terse, unlisted } from '../../src/runtime/schemas/unlisted.ts';

export const EXPRESSION_LENGTH_MAX = 100_000;
const probability = z.number().min(0).max(1);
const expression = z.string().min(1).max(EXPRESSION_LENGTH_MAX);

const workloadSchema = z.strictObject({
  read_fraction: probability.describe('Fraction of operations that are reads, e.g. 0.75.'),
  weight: amount.default(1).describe('Relative weight of this fraction, default 1, e.g. 2.'),
});

const members = z.array(nodeId).min(1).max(NODES_MAX);

const membershipChange = z.strictObject({
  from: members.describe('Voting members before, e.g. ["a","b","c"].'),
  to: members.describe('Voting members after, e.g. ["c","d","e"].'),
});

const copies = z.int().min(1).max(100);

const durabilityInput = z.strictObject({
  copies: copies.describe('Replicas or fragments stored, e.g. 3.'),
  copies_needed: copies.default(1).describe('Copies needed to read the data, default 1, e.g. 4.'),
  mean_time_to_failure_hours: amount.describe('Mean time to failure of one copy, hours, e.g. 100000.'),
  mean_time_to_repair_hours: amount.describe('Mean time to rebuild one copy, hours, e.g. 24.'),
  repair: z
    .enum(['parallel', 'serial'])
    .default('parallel')
    .describe('Whether lost copies are rebuilt in parallel (default) or one at a time.'),
});

/** Expands shorthand: `["a", "b"]` lists nodes by name, and `5` means n1 to n5. */
function namesAsNodes(input: unknown): unknown {
  if (typeof input === 'number' && Number.isInteger(input) && input >= 1) {
    // One node over the limit is enough for the schema to reject the input.
    return Array.from({ length: Math.min(input, NODES_MAX + 1) }, (_, index) => ({ id: `n${index + 1}` }));
  }
  return Array.isArray(input) ? input.map((node) => (typeof node === 'string' ? { id: node } : withZone(node))) : input;
}

const ZONE_ALIASES = ['az', 'dc', 'datacenter', 'site', 'region'];

/** Renames an alias of `zone`. A node with several of them is left for the schema to reject. */
function withZone(node: unknown): unknown {
  if (typeof node !== 'object' || node === null || 'zone' in node) return node;
  const alias = ZONE_ALIASES.find((name) => name in node);
  if (alias === undefined) return node;
  const { [alias]: zone, ...others } = node as Readonly<Record<string, unknown>>;
  // Like an entry of `sites`, a site is a region unless its name says otherwise.
  return { ...(alias !== 'az' && { region: zone }), ...others, zone };
}

const SURVIVED_KINDS = [...DOMAIN_KINDS, 'region'] as const;

/** Accepts a single name, and the aliases of `zone`. A region may enclose the zones, so it is not one of them. */
function asDomainKinds(input: unknown): unknown {
  const isZone = (name: unknown): boolean => name !== 'region' && [...ZONE_ALIASES, 'rack'].includes(String(name));
  return [input].flat().map((name) => (isZone(name) ? 'zone' : name));
}

export const quorumRequestSchema = z.strictObject({
  node_count: terse(z.int().min(1).max(NODES_MAX).optional().describe('Identical nodes.')),
  nodes: z.preprocess(namesAsNodes, z.array(nodeSchema).min(1).max(NODES_MAX)).optional().describe('Or a list.'),
  system: systemField,
  settings: systemSettingsField,
  sites: sitesField,
  down: downField,
  behind: z.array(nodeId).max(NODES_MAX).optional().describe('Up but lagging.'),
  replication_factor: terse(z.int().min(1).max(NODES_MAX).optional().describe('Replicas of each item, e.g. 3.')),
  failure_tolerance: terse(z.int().min(0).max(NODES_MAX).optional().describe('Failures to survive.')),
  survive: z
    .preprocess(asDomainKinds, z.array(z.enum(SURVIVED_KINDS)).max(SURVIVED_KINDS.length))
    .optional()
    .describe('Require surviving any one.'),
  no_write_loss: terse(
    z
      .boolean()
      .default(false)
      .describe('For down, survive and failure_tolerance: also require that no acknowledged write can be lost.'),
  ),
  fault_model: terse(z.enum(['crash', 'byzantine', 'hybrid']).default('crash').describe('Default crash.')),
  byzantine_failures: terse(
    z.int().min(0).max(NODES_MAX).optional().describe('For hybrid: how many of the failures are Byzantine, e.g. 1.'),
  ),
  byzantine_quorums: terse(
    z.enum(['dissemination', 'masking', 'opaque']).default('dissemination').describe('masking: data is not signed.'),
  ),
  reads: expression.optional().describe('Read quorums, e.g. "a*b + choose(2, c, d, e)".'),
  writes: expression.optional().describe('Default: the dual of reads.'),
  construction: terse(z.enum(CONSTRUCTIONS).optional().describe('A named quorum system.')),
  shape: z
    .array(z.int().min(1).max(NODES_MAX))
    .min(1)
    .max(64)
    .optional()
    .describe('Grid rows and columns, or flexible_paxos phases.'),
  membership_change: listedAs('object', membershipChange).optional().describe('E.g. {from: [a, b], to: [b, c]}.'),
  plan: terse(
    planField.describe('Steps to check for a consensus group, as in audit_cluster, e.g. ["add d","wait","promote d"].'),
  ),
  read_fraction: terse(probability.optional().describe('Default 0.5.')),
  workload: terse(
    z.array(workloadSchema).min(1).max(64).optional().describe('Several read fractions, e.g. [{"read_fraction":0.9}].'),
  ),
  optimize: terse(
    z
      .enum(['load', 'network', 'latency'])
      .default('load')
      .describe('Default load. Bounds: load_limit, network_limit, latency_limit_ms.'),
  ),
  load_limit: terse(amount.optional().describe('Maximum load of a node, in seconds per operation, e.g. 0.001.')),
  network_limit: terse(amount.optional().describe('Maximum nodes contacted per operation, e.g. 3.')),
  latency_limit_ms: terse(amount.optional().describe('Maximum mean latency, e.g. 20.')),
  resilient_to: terse(
    z.int().min(0).max(20).default(0).describe('Contact enough nodes to finish despite this many failures, e.g. 1.'),
  ),
  search: z.boolean().default(false).describe('Find the best quorums.'),
  minimum_resilience: terse(
    z.int().min(0).max(20).default(0).describe('For search: failures that the quorums must survive, e.g. 1.'),
  ),
  zones: z.array(zoneSchema).min(1).max(NODES_MAX).optional().describe('Failure domains.'),
  node_availability: terse(probability.optional().describe('E.g. 0.99.')),
  durability: listedAs('object', durabilityInput)
    .optional()
    .describe('E.g. {copies: 3, mean_time_to_failure_hours: 1e5, mean_time_to_repair_hours: 24}.'),
  // Optional rather than defaulted, so that the brief format can detect that no list was requested.
  list_limit: unlisted(
    z
      .int()
      .min(1)
      .max(10_000)
      .optional()
      .meta({ default: LISTED_QUORUMS_DEFAULT })
      .describe('Maximum number of minimal quorums to list, default 20.'),
  ),
  include: terse(
    z.array(z.enum(CLUSTER_PICTURES)).max(2).optional().describe('Adds a diagram of the cluster and of each loss.'),
  ),
  time_limit_ms: timeLimitField,
  response_format: responseFormatField,
});

const weighted = z.array(
  z.object({
    quorum: sets.describe('Nodes to contact.'),
    probability: z.number().min(0).max(1).describe('Probability of choosing this quorum.'),
  }),
);

const strategySchema = z.object({
  objective: z.enum(['load', 'network', 'latency']).describe('The quantity that was minimized.'),
  value: z.number().describe('The optimum: load in seconds per operation, network in nodes, latency in milliseconds.'),
  exact: z.string().optional().describe('The optimum as a fraction.'),
  load: z.number().describe('Mean load of the busiest node, seconds per operation.'),
  capacity: z.number().describe('Operations per second; over a workload the mean of 1/load.'),
  capacity_at_mean_load: z.number().describe('1 / mean load; equals capacity for a single read fraction.'),
  network_load: z.number().describe('Nodes contacted per operation.'),
  latency_ms: z.number().optional().describe('Mean latency, if every node has a latency.'),
  reads: weighted.describe('Read strategy.'),
  writes: weighted.describe('Write strategy.'),
  node_load: z
    .array(z.object({ node: z.string().describe('Node.'), load: z.number().describe('Mean load of the node.') }))
    .describe('Load by node.'),
});

const certificateSchema = z.object({
  method: z.string().describe('Method that proves the optimum.'),
  bound: z.number().describe('Lower bound that the certificate proves.'),
  gap: z.number().describe('Relative difference between value and bound.'),
  verified: z.boolean().describe('Whether the bound, recomputed from the prices alone, matches the value.'),
  node_prices: z
    .array(z.object({ node: z.string().describe('Node.'), price: z.number().describe('Dual price of the node.') }))
    .describe('Dual prices; nodes with a positive price are the bottlenecks.'),
});

const sideAvailability = z.object({
  read: z.number().min(0).max(1).describe('Probability that a read quorum is up.'),
  write: z.number().min(0).max(1).describe('Probability that a write quorum is up.'),
  both: z.number().min(0).max(1).describe('Probability that both a read and a write quorum are up.'),
});

const availabilitySchema = sideAvailability.extend({
  exact: z.boolean().describe('False if only bounds were computed; the values are then lower bounds.'),
  unavailability: sideAvailability.describe('One minus each availability, computed without loss of precision.'),
  upper: sideAvailability.optional().describe('Upper bounds, when not exact.'),
  downtime_seconds_per_year: z
    .object({
      read: z.number().describe('Seconds per 365 days without a read quorum.'),
      write: z.number().describe('Seconds per 365 days without a write quorum.'),
      both: z.number().describe('Seconds per 365 days without a read quorum or without a write quorum.'),
    })
    .describe('Expected downtime.'),
});

const durabilitySchema = z.object({
  mean_time_to_data_loss_hours: z.number().describe('Mean time until too few copies remain, in hours.'),
  annual_loss_probability: z.number().describe('Probability of data loss within 8760 hours.'),
  nines: z.number().describe('Durability per year as a number of nines, -log10 of the loss probability.'),
});

export const quorumReportSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe(
    'Whether the quorums intersect, failure_tolerance, the outage in down and the further losses in survive are tolerated (with no_write_loss, without losing writes), and a provably optimal strategy meets the limits.',
  ),
  ...basisFields,
  checks: z
    .record(z.string(), z.boolean())
    .describe('Each decided property by name. The summary says which ones the verdict covers.'),
  feasible: z
    .boolean()
    .optional()
    .describe('Whether a strategy within all limits exists; absent when the system was too large to decide.'),
  no_strategy_because: z
    .string()
    .optional()
    .describe(
      'Why there is no strategy: the infeasible limit and its best achievable value, or the size limit that was exceeded.',
    ),
  node_count: z.int().min(1).max(NODES_MAX).describe('Nodes in the system.'),
  failure_tolerance: z
    .int()
    .min(0)
    .max(NODES_MAX)
    .optional()
    .describe('Failures survived by reads and writes, starting with all nodes up; absent if undecided.'),
  quorum_size: z
    .int()
    .min(0)
    .max(NODES_MAX)
    .optional()
    .describe(
      'Nodes in the smallest write quorum of a replica group; absent, like the quorums, if nothing was computed.',
    ),
  formula: z.string().describe('Derivation of the quorum sizes.'),
  now: currentStateSchema.optional().describe('The state with the given nodes down.'),
  restart: restartSchema
    .optional()
    .describe('For a product with up to 100 nodes: a rolling restart that stops nothing.'),
  read_quorums: quorumsSchema.optional().describe('Read quorums.'),
  write_quorums: quorumsSchema.optional().describe('Write quorums.'),
  intersection: intersectionsSchema
    .optional()
    .describe('Quorum intersection, with a counterexample for each violation.'),
  resilience: resilienceSchema.optional().describe('Failures survived, starting with all nodes up.'),
  membership: membershipSchema.optional().describe('The membership change.'),
  plan: planSchema.optional().describe("The caller's plan, or the safest order of the membership change."),
  strategy: strategySchema.optional().describe('The optimal strategy.'),
  certificate: certificateSchema.optional().describe('Proof of the optimum.'),
  search: z
    .object({
      exhaustive: z.boolean().describe('Whether the whole space was searched.'),
      candidates: z.int().min(0).max(Number.MAX_SAFE_INTEGER).describe('Quorum systems examined.'),
      stopped_by: z.string().optional().describe('The limit that ended the search.'),
    })
    .optional()
    .describe('Search statistics.'),
  availability: availabilitySchema.optional().describe('Availability, when probabilities are given.'),
  durability: durabilitySchema.optional().describe('Durability, if requested.'),
  deployment: deploymentField,
  ...clusterPictureFields,
  ...adviceFields,
  ...trailingFields,
});

export type QuorumArguments = z.output<typeof quorumRequestSchema>;
/** The arguments after their deployment has been read. */
export type QuorumRequest = Omit<QuorumArguments, 'system' | 'settings' | keyof Deployment> & Deployment;
/** It lacks the quorums of a product or a setting without a model. */
export type AnyQuorumReport = z.input<typeof quorumReportSchema>;
type Computed = 'quorum_size' | 'read_quorums' | 'write_quorums' | 'intersection' | 'resilience';
export type QuorumReport = Omit<AnyQuorumReport, Computed> & { [Name in Computed]: NonNullable<AnyQuorumReport[Name]> };

export function hasQuorums<Report extends Pick<AnyQuorumReport, Computed>>(
  report: Report,
): report is Report & Pick<QuorumReport, Computed> {
  return report.write_quorums !== undefined;
}
