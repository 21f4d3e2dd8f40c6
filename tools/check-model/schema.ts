/**
 * What `check_model` takes and gives.
 */
import * as z from 'zod';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import {
  basisFields,
  closingFields,
  reproduceField,
  responseFormatField,
  seedField,
  summaryField,
  timeLimitField,
  verdictSchema,
} from '../../src/runtime/schemas/answer.ts';
import { listedAs, unlisted } from '../../src/runtime/schemas/unlisted.ts';
import { settingsSchema } from '../run-simulation/schema.ts';

export const CHECKED_STATES_MAX = 100_000_000;
export const MESSAGES_PER_LINK_MAX = 20;
export const DEFAULT_NETWORK = 'unordered_non_duplicating';
const NAME_LENGTH_MAX = 100;
const NODES_MAX = 12;
const CLIENTS_MAX = 6;
const OPERATIONS_MAX = 6;
const PROPERTIES_MAX = 20;
const EXPRESSION_LENGTH_MAX = 4000;
const WALKS_MAX = 1_000_000;
const SWEEP_MAX = 32;
const FIRST_STEPS_MAX = 100;
const STEP_LENGTH_MAX = 1000;

const text = z.string().max(NAME_LENGTH_MAX);
const whole = (min: number, max: number, what: string) => z.int().min(min).max(max).optional().describe(what);
const flag = (standard: boolean, what: string) => z.boolean().default(standard).describe(what);
const budgetOf = (what: string) => whole(0, 10, `${what} in total, default 0, e.g. 1.`);

const commandSchema = z.strictObject({
  kind: text.describe('Kind of operation, e.g. "write" or "read".'),
  key: whole(0, 1000, 'Key, e.g. 0.'),
  value: whole(0, 1_000_000, 'Value, e.g. 1.'),
  expected: z.int().min(0).max(1_000_000).nullable().optional().describe('cas: the value it expects to find, e.g. 1.'),
  nodes: z.array(text).max(NODES_MAX).optional().describe('Administrative commands: the nodes they name, e.g. ["n2"].'),
});

const boundsSchema = z.strictObject({
  max_term: whole(0, 20, 'Highest term, view, ballot or epoch, default 2.'),
  messages_per_link: unlisted(
    whole(1, MESSAGES_PER_LINK_MAX, 'Messages in flight from one node to another, default 1; any more are lost.'),
  ),
  timeouts: whole(0, 100, 'Timers that fire in total, default unbounded, e.g. 2.'),
  late_steps: whole(
    0,
    100,
    'Steps whose messages may be late, e.g. 1. All others arrive at once, so deep paths stay affordable. Default: any message may be late.',
  ),
  attempts: unlisted(whole(1, 5, 'How often a client sends a request, default 1 (no retry).')),
  max_depth: unlisted(whole(1, 10_000, 'Longest path, in states, default unbounded, e.g. 30.')),
});

const faultsSchema = z.strictObject({
  crashes: budgetOf('Crashes with restart'),
  disk_losses: unlisted(budgetOf('Crashes that also lose the disk')),
  losses: budgetOf('Lost messages'),
  partitions: budgetOf('Partitions into two sides'),
});

const variation = {
  nodes: whole(1, NODES_MAX, 'Replicas.'),
  variant: text.optional().describe('Known mistake; "list" shows all names.'),
  settings: settingsSchema.optional().describe('Of a protocol.'),
  config: settingsSchema.optional().describe('Of a model.'),
  bounds: boundsSchema.optional().describe('Numbers.'),
  faults: faultsSchema.optional().describe('Numbers.'),
};

/** Members that the list shows once, in the call itself. */
const listedAbove = <Shape extends z.ZodRawShape>(shape: Shape): Shape =>
  Object.fromEntries(
    Object.entries(shape).map(([name, schema]) => [name, unlisted(schema as z.ZodType)]),
  ) as unknown as Shape;

export const modelCheckFields = {
  protocol: text.optional().describe('E.g. raft.'),
  model: text.optional().describe('Or a reference model, e.g. two_phase_commit.'),
  ...variation,
  network: listedAs('string', z.enum(['unordered_non_duplicating', 'unordered_duplicating', 'ordered']))
    .default(DEFAULT_NETWORK)
    .describe('Default: unordered, no duplicates.'),
  operations: z
    .array(z.array(listedAs('object', commandSchema)).max(OPERATIONS_MAX))
    .max(CLIENTS_MAX)
    .optional()
    .describe('Per client, e.g. [[{kind: write}]].'),
  properties: z
    .array(z.string().max(EXPRESSION_LENGTH_MAX))
    .max(PROPERTIES_MAX)
    .default([])
    .describe('E.g. all n in nodes: n.term < 3.'),
  first_steps: unlisted(
    z.array(z.string().max(STEP_LENGTH_MAX)).max(FIRST_STEPS_MAX).optional().describe('How every path begins.'),
  ),
  only: unlisted(z.array(text).max(PROPERTIES_MAX).optional().describe('Properties to check.')),
  fairness: listedAs('string', z.enum(['none', 'weak', 'strong']))
    .default('weak')
    .describe('Default weak.'),
  search: listedAs('string', z.enum(['breadth_first', 'depth_first', 'iterative_deepening', 'random_walk']))
    .default('breadth_first')
    .describe('Default breadth_first; or random_walk.'),
  max_states: whole(1, CHECKED_STATES_MAX, 'Limit.'),
  exact: unlisted(flag(false, 'Stores whole states instead of fingerprints.')),
  symmetry: unlisted(flag(true, 'Explores one of several states that differ only in node names; default true.')),
  skip_idle_deliveries: unlisted(flag(true, 'Skips deliveries that change nothing; default true.')),
  sleep_sets: unlisted(flag(false, 'For depth_first: skips orders of independent steps that lead to the same state.')),
  full_space: unlisted(flag(false, 'Continue after a breach.')),
  walks: unlisted(z.int().min(1).max(WALKS_MAX).default(1000).describe('For random_walk: how many, default 1000.')),
  seed: seedField,
  sweep: z
    .array(z.strictObject(listedAbove(variation)))
    .max(SWEEP_MAX)
    .optional()
    .describe('More configurations to compare, e.g. [{nodes: 5}].'),
  continue: z.string().max(NAME_LENGTH_MAX).optional().describe('Checkpoint to resume.'),
  include: unlisted(
    z
      .array(z.enum(['page_html']))
      .max(1)
      .optional()
      .describe('Adds a page that draws the counterexample.'),
  ),
  time_limit_ms: timeLimitField,
  response_format: responseFormatField,
};

export const modelCheckRequestSchema = z.strictObject(modelCheckFields);

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

export const statesSchema = z.object({
  unique: count.describe('Distinct states; orbits under symmetry.'),
  generated: count.describe('Initial states and all successors, as TLC counts.'),
  depth: count.describe('States on the longest of the shortest paths (depth-first and walks: of the longest taken).'),
  frontier: count.describe('Reached but not explored.'),
  bytes: count.describe('Memory of the search.'),
});

const stepSchema = z.object({
  text: z.string().describe('What happens.'),
  changes: z.array(z.string()).describe('What it changes in the state: path: before → after.'),
});

export const modelCheckReportSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe(
    'holds: in every schedule within these bounds, and no more; unknown: the search was cut short, or its bounds exercised too little. The worst of all configurations.',
  ),
  ...basisFields,
  subject: z.string().describe('What was explored.'),
  states: statesSchema.describe('How much was explored.'),
  exhaustive: z.boolean().describe('Whether every state within the bounds was explored.'),
  stopped_by: z.string().optional().describe('Which limit ended the search.'),
  bounds: z.array(z.string()).describe('The bounds, in words.'),
  reductions: z.array(z.string()).describe('What made the space smaller, and what it may hide.'),
  expected_collisions: z.number().describe('Expected states lost to equal fingerprints; 0 in exact mode.'),
  properties: z
    .array(
      z.object({
        name: z.string().describe('Property, by its paper’s name or as written.'),
        kind: z.string().describe('always, always_step, sometimes, eventually, leads_to or deadlock_free.'),
        statement: z.string().describe('What it requires.'),
        status: z
          .enum(['holds', 'violated', 'reached', 'never_reached', 'unknown', 'not_judged'])
          .describe('Of sometimes: reached or never_reached.'),
        text: z.string().optional().describe('The values that broke it, or why it was not judged.'),
        steps: count.optional().describe('Steps to the breach.'),
      }),
    )
    .describe('Every property.'),
  counterexample: z
    .object({
      property: z.string().describe('The violated property.'),
      values: z.string().describe('The values that violate it.'),
      shortest: z.boolean().describe('Whether no shorter path breaks it.'),
      length: count.describe('Steps.'),
      steps: z.array(stepSchema).describe('All steps, with what each changes.'),
      decisive: z.array(z.string()).describe('The few steps that matter most.'),
      loop: z
        .array(z.string())
        .optional()
        .describe('If something never comes true: the steps that then repeat forever.'),
      state: z.string().optional().describe('The state of a model that breaks it, as JSON.'),
      diagram: z.string().describe('Mermaid sequence diagram.'),
      replay: z.string().optional().describe('Token that run_simulation replays: run_simulation {"replay": …}.'),
    })
    .optional()
    .describe('A path to the first breach.'),
  sweep: z
    .array(
      z.object({
        configuration: z.string().describe('What was varied.'),
        verdict: verdictSchema.describe('Its verdict.'),
        reason: z.string().optional().describe('Why the verdict is unknown.'),
        states: statesSchema.describe('How much was explored.'),
        exhaustive: z.boolean().describe('Whether every state was explored.'),
        violated: z.array(z.string()).describe('Broken properties, with the values.'),
      }),
    )
    .optional()
    .describe('The further configurations.'),
  checkpoint: z.string().optional().describe('Continues from here: check_model {"continue": …}.'),
  page_html: z.string().optional().describe('The counterexample as a page.'),
  ...closingFields,
});

const names = (what: string) => z.array(z.string()).optional().describe(what);

/** A report, or the names that a caller asked for. */
export const modelCheckAnswerSchema = z.object({
  ...modelCheckReportSchema.partial().shape,
  summary: summaryField,
  names: z
    .object({
      protocols: names('Protocols.'),
      models: names('Reference models.'),
      variants: names('Known mistakes of the protocol.'),
      settings: names('Settings of the protocol with their defaults.'),
      config: names('Configuration of the reference model with its defaults.'),
      properties: names('Built-in properties.'),
    })
    .optional()
    .describe('Names to choose from, for "variant":"list"; nothing else is answered then.'),
  reproduce: reproduceField,
});

export type ModelCheckAnswer = z.output<typeof modelCheckAnswerSchema>;
export type ModelCheckNames = Pick<z.input<typeof modelCheckAnswerSchema>, 'summary' | 'names'>;
export type ModelCheckToolRequest = z.output<typeof modelCheckRequestSchema>;
export type ModelCheckReport = WithVerdict<Omit<z.input<typeof modelCheckReportSchema>, 'reproduce'>>;
