/** `distributed_solution`: the solution to a problem. The first four fields and their shapes are fixed. */

import * as z from 'zod';
import { claimSchema, proposedClaimSchema } from './claim.ts';
import { clusterPictureFields } from './cluster-picture-fields.ts';
import {
  adviceFields,
  basisFields,
  evidenceSchema,
  referenceSchema,
  shortfallFields,
  summaryField,
  trailingFields,
  verdictSchema,
} from './common-fields.ts';
import { handoffSchema } from './handoff.ts';
import { writeOutageSchema } from './outage.ts';
import { startingSpecificationSchema } from './starting-specification.ts';
import { deploymentField } from './system.ts';
import { unlisted } from './unlisted.ts';
import { nearestDesignSchema, settingsSchema, writePathSchema } from './write-path.ts';

const failureScenario = z.object({
  scenario: z.string().describe('The failure, e.g. "2 of 5 nodes down".'),
  behavior: z.string().describe('System behavior during the failure.'),
  recovery: z.string().describe('Recovery procedure, and who must act.'),
});

const performanceCharacteristics = z.object({
  latency: z.string().describe('Latency of a committed operation, with its unit and assumptions.'),
  throughput: z.string().describe('Throughput, with its unit and assumptions.'),
  availability: z.string().describe('Availability, with its assumptions.'),
});

const fixedFields = {
  protocol: z.string().describe('Protocol, e.g. "Raft".'),
  correctness_proof: z
    .string()
    .describe('Theorem and argument in a few sentences, with the paper and what was machine-checked.'),
  failure_scenarios: z.array(failureScenario).describe('Effect of each failure, and how the system recovers.'),
  performance_characteristics: performanceCharacteristics.describe('Expected performance.'),
};

const milliseconds = z.int().min(1);

const rangeMs = z.object({
  min: z.int().min(0).describe('Lower bound, milliseconds.'),
  max: z.int().min(0).describe('Upper bound, milliseconds.'),
});

const configurationSchema = z.object({
  nodes: z.int().min(1).describe('Number of nodes.'),
  failure_tolerance: z.int().min(0).describe('Number of failures tolerated.'),
  replicas: z.int().min(1).optional().describe('Replication factor, if less than the node count.'),
  quorum_size: z.int().min(1).describe('Nodes that a write waits for.'),
  read_quorum: z.int().min(1).optional().describe('Nodes that a read waits for, if different.'),
  election_timeout_min_ms: milliseconds.optional().describe('Shortest election (view-change) timeout, milliseconds.'),
  election_timeout_max_ms: milliseconds.optional().describe('Longest election (view-change) timeout, milliseconds.'),
  heartbeat_interval_ms: milliseconds.optional().describe('Heartbeat interval of the leader, milliseconds.'),
  gossip_interval_ms: milliseconds.optional().describe('Time between two gossip exchanges of a replica, milliseconds.'),
  partitions: z.int().min(1).optional().describe('Number of partitions of the data.'),
  sites: z.record(z.string(), z.int().min(1)).optional().describe('Nodes of the named product at each site.'),
  leader_site: z.string().optional().describe('The site of the leader that gives the clients the lowest latency.'),
  settings: settingsSchema
    .optional()
    .describe('Settings of the named product: yours, with the changes that the design needs.'),
  write_latency_ms: rangeMs.optional().describe('Time that the leader of the named product waits for its replicas.'),
  outage_ms: rangeMs
    .optional()
    .describe('Time without writes after the named product loses its leader or that site, if one election suffices.'),
  retry: z
    .object({
      max_attempts: z.int().min(1).describe('Total attempts, including the first.'),
      initial_delay_ms: z.number().min(0).describe('Delay before the second attempt, milliseconds.'),
      max_delay_ms: z.number().min(0).describe('Maximum delay, milliseconds.'),
      multiplier: z.number().min(1).describe('Backoff multiplier.'),
      jitter: z.number().min(0).max(1).describe('Randomized fraction of each delay, 0 to 1.'),
      attempt_timeout_ms: z.number().min(0).describe('Timeout of each attempt, milliseconds.'),
      deadline_ms: z.number().min(0).describe('Overall deadline for all attempts and delays, milliseconds.'),
    })
    .optional()
    .describe(
      'Client retries of idempotent writes after any error of a failover. They outlast two failovers in a row; absent if those are not modeled.',
    ),
});

/** The result of `solve_problem`. */
export const solutionSchema = z.object({
  summary: summaryField,
  ...shortfallFields('the design does not meet a requirement'),
  ...fixedFields,
  failure_scenarios: z
    .array(
      failureScenario.extend({
        outcome: z.string().optional().describe('The conclusion of `behavior` alone, if it follows from the quorums.'),
      }),
    )
    .describe('Effect of each failure, and how the system recovers.'),
  configuration: configurationSchema.optional().describe('Settings; absent if the named product is not modeled.'),
  write_outage: writeOutageSchema.optional(),
  write_path: writePathSchema
    .optional()
    .describe('Latency and loss of writes, if the problem has max_write_latency_ms, rpo_ms or client_sites.'),
  nearest_designs: z
    .array(nearestDesignSchema)
    .optional()
    .describe('The nearest design on each side, if this one is not shown to meet both the latency and the RPO.'),
  deployment: deploymentField,
  claims: z.array(claimSchema).describe('Claims of the design, in the form that review_solution checks.'),
  alternatives: z
    .array(
      z.object({
        protocol: z.string().describe('The other protocol.'),
        why_not: z.string().describe('Why it was not chosen.'),
      }),
    )
    .describe('Other protocols, and why they were not chosen.'),
  checklist: z
    .array(
      z.object({
        item: z.string().describe('A question to settle before going to production.'),
        status: z
          .enum(['simulated', 'computed', 'argued', 'open'])
          .describe('simulated or computed by this tool, argued from the literature, or open (for you to decide).'),
        answer: z.string().describe('The answer, as far as it is known.'),
      }),
    )
    .describe('Production readiness checklist.'),
  formal_proof: z.array(z.string()).describe('The proof in full: theorem, lemma, steps, conditions, sources.'),
  implementations: z.array(z.string()).describe('Proven implementations.'),
  diagram: z.string().describe('Mermaid diagram of one committed operation.'),
  handoff: handoffSchema.optional().describe('A follow-up question for another agent, with its context.'),
  specification: startingSpecificationSchema.optional(),
  ...clusterPictureFields,
  ...adviceFields,
  ...trailingFields,
});

const claimedValue = z.union([z.number(), z.string().max(2_000), z.boolean()]);

const sentence = z.string().max(20_000);
const line = z.string().max(2_000);

/** A field accepted only so that a `solve_problem` result can be submitted unchanged; prose is not analyzed. */
const passthroughField = <Schema extends z.ZodType>(schema: Schema, description: string): z.ZodOptional<Schema> =>
  unlisted(schema.optional().describe(description));

/** A brief result shortens these items, so the review requires none of their fields. */
const unreadPremises = z.array(adviceFields.premises.unwrap().element.partial()).max(200);
const unreadCalls = z.array(adviceFields.next_calls.unwrap().element.partial()).max(200);

/** The input of `review_solution`. */
export const proposedSolutionSchema = z.strictObject({
  summary: passthroughField(sentence, 'Summary, if any.'),
  verdict: passthroughField(verdictSchema, 'Verdict; not reviewed.'),
  basis: passthroughField(basisFields.basis, 'Basis; not reviewed.'),
  exercised: passthroughField(z.record(z.string().max(100), z.number()), 'Counts; not reviewed.'),
  protocol: sentence.describe('Protocol, e.g. "Raft".'),
  claims: z
    .array(proposedClaimSchema)
    .max(200)
    .optional()
    .describe('Its claims, e.g. [{"kind":"survives_failures","failures":2}]. Prose is ignored.'),
  correctness_proof: unlisted(z.string().max(100_000).default('').describe('The proof or argument offered.')),
  failure_scenarios: unlisted(
    z
      .array(
        z.strictObject({
          scenario: sentence.default('').describe('The failure, e.g. "2 of 5 nodes down".'),
          outcome: sentence.optional().describe('Claimed conclusion of `behavior`.'),
          behavior: sentence.default('').describe('Claimed behavior.'),
          recovery: sentence.default('').describe('Claimed recovery.'),
        }),
      )
      .max(200)
      .default([])
      .describe('Claimed failure scenarios.'),
  ),
  performance_characteristics: unlisted(
    z
      .strictObject({
        latency: sentence.default('').describe('Claimed latency.'),
        throughput: sentence.default('').describe('Claimed throughput.'),
        availability: sentence.default('').describe('Claimed availability.'),
      })
      .prefault({})
      .describe('Claimed performance.'),
  ),
  configuration: z
    .record(z.string().max(100), z.union([claimedValue, z.record(z.string().max(300), claimedValue)]))
    .optional()
    .describe('Claimed settings, e.g. {"nodes":5,"quorum_size":3}.'),
  alternatives: passthroughField(
    z
      .array(
        z.strictObject({
          protocol: line.describe('The other protocol.'),
          why_not: sentence.describe('Why it was not chosen.'),
        }),
      )
      .max(100),
    'Alternatives.',
  ),
  checklist: passthroughField(
    z
      .array(
        z.strictObject({
          item: line.describe('Item.'),
          status: z.string().max(200).describe('Status.'),
          answer: sentence.describe('Answer.'),
        }),
      )
      .max(100),
    'Checklist.',
  ),
  implementations: passthroughField(z.array(line).max(100), 'Implementations.'),
  formal_proof: passthroughField(z.array(sentence).max(200), 'The proof in full.'),
  diagram: passthroughField(z.string().max(100_000), 'Diagram; not reviewed.'),
  evidence: passthroughField(z.array(evidenceSchema).max(200), 'Evidence.'),
  assumptions: passthroughField(z.array(sentence).max(200), 'Assumptions.'),
  references: passthroughField(z.array(referenceSchema).max(200), 'References.'),
  next_steps: passthroughField(z.array(sentence).max(200), 'Next steps; not reviewed.'),
  generic_fields: passthroughField(z.array(line).max(100), 'Part of solutions that 0.9.0 saved; not reviewed.'),
  premises: passthroughField(unreadPremises, 'Premises; not reviewed.'),
  next_calls: passthroughField(unreadCalls, 'Suggested calls; not reviewed.'),
  reproduce: passthroughField(z.string().max(100_000), 'Command; not reviewed.'),
  write_outage: passthroughField(writeOutageSchema, 'Outage; compared with the design of solve_problem.'),
  write_path: passthroughField(writePathSchema, 'Write path; compared with the design of solve_problem.'),
  nearest_designs: passthroughField(z.array(nearestDesignSchema).max(2), 'Compared with those of solve_problem.'),
  deployment: passthroughField(deploymentField.unwrap(), 'Deployment; not reviewed.'),
  handoff: passthroughField(handoffSchema, 'Handoff; not reviewed.'),
  cluster_svg: unlisted(clusterPictureFields.cluster_svg),
  page_html: unlisted(clusterPictureFields.page_html),
  specification: unlisted(startingSpecificationSchema.optional()),
});

export type DistributedSolution = z.input<typeof solutionSchema>;
export type SolutionConfiguration = z.output<typeof configurationSchema>;
/** A generic design always has a configuration. */
export type Design = { readonly protocol: string; readonly configuration: SolutionConfiguration };
export type SolutionResult = z.output<typeof solutionSchema>;
export type ProposedSolution = z.output<typeof proposedSolutionSchema>;
