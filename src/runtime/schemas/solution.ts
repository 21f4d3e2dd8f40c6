/**
 * `distributed_solution`: the answer to a problem. The first four fields and their shapes are fixed.
 */
import * as z from 'zod';
import { closingFields, evidenceSchema, referenceSchema, summaryField } from './answer.ts';
import { claimSchema, proposedClaimSchema } from './claim.ts';
import { handoffSchema } from './handoff.ts';
import { startingSpecificationSchema } from './starting-specification.ts';
import { unlisted } from './unlisted.ts';

const failureScenario = z.object({
  scenario: z.string().describe('What fails, e.g. "2 of 5 nodes down".'),
  behavior: z.string().describe('What the system does then.'),
  recovery: z.string().describe('How it recovers, and who has to act.'),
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
  failure_scenarios: z.array(failureScenario).describe('What each failure does, and how the system recovers.'),
  performance_characteristics: performanceCharacteristics.describe('Expected performance.'),
};

const milliseconds = z.int().min(1);

const configurationSchema = z.object({
  nodes: z.int().min(1).describe('Number of nodes.'),
  failure_tolerance: z.int().min(0).describe('Failures survived.'),
  replicas: z.int().min(1).optional().describe('Copies of each piece of data, if fewer than the nodes.'),
  quorum_size: z.int().min(1).describe('Nodes that a write waits for.'),
  read_quorum: z.int().min(1).optional().describe('Nodes that a read waits for, if different.'),
  election_timeout_min_ms: milliseconds.optional().describe('Shortest election (view-change) timeout, milliseconds.'),
  election_timeout_max_ms: milliseconds.optional().describe('Longest election (view-change) timeout, milliseconds.'),
  heartbeat_interval_ms: milliseconds.optional().describe('Heartbeat interval of the leader, milliseconds.'),
  gossip_interval_ms: milliseconds.optional().describe('Time between two gossip exchanges of a replica, milliseconds.'),
  partitions: z.int().min(1).optional().describe('Number of partitions of the data.'),
  retry: z
    .object({
      max_attempts: z.int().min(1).describe('Attempts in all, including the first.'),
      initial_delay_ms: z.number().min(0).describe('Wait before the second attempt, milliseconds.'),
      max_delay_ms: z.number().min(0).describe('Longest wait, milliseconds.'),
      multiplier: z.number().min(1).describe('Factor by which each wait grows.'),
      jitter: z.number().min(0).max(1).describe('Random share of each wait, 0 to 1.'),
      attempt_timeout_ms: z.number().min(0).describe('Timeout of each attempt, milliseconds.'),
      deadline_ms: z.number().min(0).describe('Limit for all attempts and waits together, milliseconds.'),
    })
    .describe('How clients retry.'),
});

/** What `solve_problem` answers. */
export const solutionSchema = z.object({
  summary: summaryField,
  ...fixedFields,
  configuration: configurationSchema.describe('Settings.'),
  claims: z.array(claimSchema).describe('What the design claims, as review_solution judges it.'),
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
          .describe('simulated or computed here, argued from the papers, or open: left to you.'),
        answer: z.string().describe('The answer, as far as it is known.'),
      }),
    )
    .describe('The checklist for production.'),
  formal_proof: z.array(z.string()).describe('The proof in full: theorem, lemma, steps, conditions, sources.'),
  implementations: z.array(z.string()).describe('Proven implementations.'),
  diagram: z.string().describe('Mermaid diagram of one committed operation.'),
  handoff: handoffSchema.optional().describe('A follow-up question for another agent, with what it needs to know.'),
  specification: startingSpecificationSchema.optional(),
  ...closingFields,
});

const claimedValue = z.union([z.number(), z.string().max(2_000), z.boolean()]);

const sentence = z.string().max(20_000);
const line = z.string().max(2_000);

/** Accepted so that an answer of `solve_problem` can be sent unchanged; sentences are not read otherwise. */
const besides = <Schema extends z.ZodType>(schema: Schema, description: string): z.ZodOptional<Schema> =>
  unlisted(schema.optional().describe(description));

/** What `review_solution` accepts. */
export const proposedSolutionSchema = z.strictObject({
  summary: besides(sentence, 'Summary, if any.'),
  protocol: sentence.describe('Protocol, e.g. "Raft".'),
  claims: z
    .array(proposedClaimSchema)
    .max(200)
    .optional()
    .describe('What it claims, e.g. [{"kind":"survives_failures","failures":2}]. Sentences are not read.'),
  correctness_proof: unlisted(z.string().max(100_000).default('').describe('The proof or argument offered.')),
  failure_scenarios: unlisted(
    z
      .array(
        z.strictObject({
          scenario: sentence.default('').describe('What fails, e.g. "2 of 5 nodes down".'),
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
    .record(z.string().max(100), z.union([claimedValue, z.record(z.string().max(100), claimedValue)]))
    .optional()
    .describe('Claimed settings, e.g. {"nodes":5,"quorum_size":3}.'),
  alternatives: besides(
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
  checklist: besides(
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
  implementations: besides(z.array(line).max(100), 'Implementations.'),
  formal_proof: besides(z.array(sentence).max(200), 'The proof in full.'),
  diagram: besides(z.string().max(100_000), 'Diagram; not reviewed.'),
  evidence: besides(z.array(evidenceSchema).max(200), 'Evidence.'),
  assumptions: besides(z.array(sentence).max(200), 'Assumptions.'),
  references: besides(z.array(referenceSchema).max(200), 'References.'),
  next_steps: besides(z.array(sentence).max(200), 'Next steps; not reviewed.'),
  reproduce: besides(z.string().max(100_000), 'Command; not reviewed.'),
  handoff: besides(handoffSchema, 'Hand-off; not reviewed.'),
  specification: unlisted(startingSpecificationSchema.optional()),
});

export type DistributedSolution = z.input<typeof solutionSchema>;
export type SolutionAnswer = z.output<typeof solutionSchema>;
export type ProposedSolution = z.output<typeof proposedSolutionSchema>;
