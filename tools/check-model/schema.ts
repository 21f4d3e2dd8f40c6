/** The input and output schemas of `check_model`. */

import * as z from 'zod';
import { EXHAUSTION_KINDS } from '../../src/kernel/budget.ts';
import type { Answered, WithVerdict } from '../../src/kernel/verdict.ts';
import {
  basisFields,
  nextCallsField,
  reproduceField,
  responseFormatField,
  seedField,
  summaryField,
  timeLimitField,
  trailingFields,
  verdictSchema,
} from '../../src/runtime/schemas/common-fields.ts';
import { omittedIfEmpty } from '../../src/runtime/schemas/omitted-if-empty.ts';
import { listedAs, terse, unlisted } from '../../src/runtime/schemas/unlisted.ts';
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
const optionalInt = (min: number, max: number, description: string) =>
  z.int().min(min).max(max).optional().describe(description);
const flag = (defaultValue: boolean, description: string) => z.boolean().default(defaultValue).describe(description);
const budgetOf = (description: string) => optionalInt(0, 10, `${description} in total, default 0, e.g. 1.`);

const commandSchema = z.strictObject({
  kind: text.describe('Kind of operation, e.g. "write" or "read".'),
  key: optionalInt(0, 1000, 'Key, e.g. 0.'),
  value: optionalInt(0, 1_000_000, 'Value, e.g. 1.'),
  expected: z.int().min(0).max(1_000_000).nullable().optional().describe('cas: the expected value, e.g. 1.'),
  nodes: z.array(text).max(NODES_MAX).optional().describe('Administrative commands: the target nodes, e.g. ["n2"].'),
});

const boundsSchema = z.strictObject({
  max_term: optionalInt(0, 20, 'Highest term, view, ballot or epoch, default 2.'),
  messages_per_link: optionalInt(
    1,
    MESSAGES_PER_LINK_MAX,
    'Maximum in-flight messages from one node to another, default 1; further messages are dropped.',
  ),
  timeouts: optionalInt(0, 100, 'Total timer firings, default unbounded, e.g. 2.'),
  late_steps: optionalInt(
    0,
    100,
    'Delay bound: steps whose messages may be delayed, e.g. 1. All others arrive immediately, which keeps deep searches feasible. Default: unbounded.',
  ),
  attempts: optionalInt(1, 5, 'Maximum attempts per client request, default 1 (no retry).'),
  max_depth: optionalInt(1, 10_000, 'Maximum path length in states, default unbounded, e.g. 30.'),
});

const faultsSchema = z.strictObject({
  crashes: budgetOf('Crashes with restart'),
  disk_losses: budgetOf('Crashes that also lose the disk'),
  losses: budgetOf('Lost messages'),
  partitions: budgetOf('Partitions into two sides'),
});

const variation = {
  nodes: terse(optionalInt(1, NODES_MAX, 'Replicas.')),
  variant: omittedIfEmpty(text).optional().describe('Seeded bug; "list" shows all names.'),
  settings: terse(settingsSchema.optional().describe('Protocol settings.')),
  config: omittedIfEmpty(settingsSchema).optional().describe('Model settings.'),
  bounds: terse(boundsSchema.optional().describe('Limits.')),
  faults: terse(faultsSchema.optional().describe('Budgets.')),
};

/** Hides fields from the tool list because it already shows them at the top level. */
const unlistedFields = <Shape extends z.ZodRawShape>(shape: Shape): Shape =>
  Object.fromEntries(
    Object.entries(shape).map(([name, schema]) => [name, unlisted(schema as z.ZodType)]),
  ) as unknown as Shape;

export const modelCheckFields = {
  protocol: omittedIfEmpty(text).optional().describe('E.g. raft.'),
  model: omittedIfEmpty(text).optional().describe('Or a reference model, e.g. two_phase_commit.'),
  ...variation,
  network: terse(
    z
      .enum(['unordered_non_duplicating', 'unordered_duplicating', 'ordered'])
      .default(DEFAULT_NETWORK)
      .describe('Default: the first.'),
  ),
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
  first_steps: terse(
    z
      .array(z.string().max(STEP_LENGTH_MAX))
      .max(FIRST_STEPS_MAX)
      .optional()
      .describe('Steps that every path must start with.'),
  ),
  only: z.array(text).max(PROPERTIES_MAX).optional().describe('Properties to check.'),
  fairness: terse(z.enum(['none', 'weak', 'strong']).default('weak').describe('Default weak.')),
  search: terse(
    z
      .enum(['breadth_first', 'depth_first', 'iterative_deepening', 'random_walk'])
      .default('breadth_first')
      .describe('Default breadth_first.'),
  ),
  max_states: terse(optionalInt(1, CHECKED_STATES_MAX, 'Limit.')),
  exact: terse(flag(false, 'Stores full states instead of fingerprints.')),
  symmetry: terse(flag(true, 'Symmetry reduction: merges states that differ only in node names; default true.')),
  skip_idle_deliveries: terse(flag(true, 'Skips deliveries that change nothing; default true.')),
  sleep_sets: terse(flag(false, 'For depth_first: partial-order reduction that skips equivalent interleavings.')),
  full_space: flag(false, 'Continue after a violation.'),
  walks: terse(
    z.int().min(1).max(WALKS_MAX).default(1000).describe('For random_walk: the number of walks, default 1000.'),
  ),
  seed: seedField,
  sweep: z
    .array(z.strictObject(unlistedFields(variation)))
    .max(SWEEP_MAX)
    .optional()
    .describe('Overrides to compare, e.g. [{nodes: 5}].'),
  continue: omittedIfEmpty(z.string().max(NAME_LENGTH_MAX)).optional().describe('Checkpoint to resume.'),
  include: unlisted(
    z
      .array(z.enum(['page_html', 'timeline_svg']))
      .max(2)
      .optional()
      .describe('Adds the counterexample as an HTML page or an SVG.'),
  ),
  time_limit_ms: timeLimitField,
  response_format: responseFormatField,
};

export const modelCheckRequestSchema = z.strictObject(modelCheckFields);

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

export const statesSchema = z.object({
  unique: count.describe('Distinct states; orbits under symmetry.'),
  generated: count.describe('Initial states plus all successors, counted as in TLC.'),
  depth: count.describe(
    'States on the longest shortest path; for depth-first search and random walks, on the longest path taken.',
  ),
  frontier: count.describe('States discovered but not explored.'),
  bytes: count.describe('Memory used by the search.'),
});

const stepSchema = z.object({
  text: z.string().describe('Description of the step.'),
  changes: z.array(z.string()).describe('State changes, each as path: before → after.'),
});

export const modelCheckReportSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe(
    'holds: under every schedule within the bounds only; unknown: the search was incomplete, or its bounds made it vacuous. For a sweep, the worst verdict.',
  ),
  ...basisFields,
  subject: z.string().describe('The protocol or model that was checked.'),
  states: statesSchema.describe('Search statistics.'),
  exhaustive: z.boolean().describe('Whether every state within the bounds was explored.'),
  stopped_by: z.string().optional().describe('The limit that ended the search.'),
  limit_kind: z
    .enum(EXHAUSTION_KINDS)
    .optional()
    .describe('The kind of that limit; absent for a limit on the size of the search.'),
  bounds: z.array(z.string()).describe('Descriptions of the bounds.'),
  reductions: z.array(z.string()).describe('State-space reductions and abstractions that were applied.'),
  expected_collisions: z
    .number()
    .describe('Expected number of states missed because of fingerprint collisions; 0 in exact mode.'),
  properties: z
    .array(
      z.object({
        name: z.string().describe("The property's name from its paper, or the user's expression."),
        kind: z.string().describe('always, always_step, sometimes, eventually, leads_to or deadlock_free.'),
        statement: z.string().describe('Statement of the property.'),
        status: z
          .enum(['holds', 'violated', 'reached', 'never_reached', 'unknown', 'not_judged'])
          .describe('A sometimes property is reached or never_reached.'),
        text: z.string().optional().describe('The violation message, or why the property was not checked.'),
        steps: count.optional().describe('Counterexample length in steps.'),
      }),
    )
    .describe('Every property.'),
  counterexample: z
    .object({
      property: z.string().describe('The violated property.'),
      values: z.string().describe('The values that violate it.'),
      shortest: z.boolean().describe('Whether no shorter counterexample exists.'),
      length: count.describe('Number of steps.'),
      steps: z.array(stepSchema).describe('All steps, with their state changes.'),
      decisive: z.array(z.string()).describe('The key steps.'),
      loop: z.array(z.string()).optional().describe('For a liveness violation: the cycle that repeats forever.'),
      state: z.string().optional().describe('For a reference model: the violating state as JSON.'),
      diagram: z.string().describe('Mermaid sequence diagram.'),
      replay: z.string().optional().describe('Token that run_simulation replays: run_simulation {"replay": …}.'),
    })
    .optional()
    .describe('A path to the first violation.'),
  sweep: z
    .array(
      z.object({
        configuration: z.string().describe('The overrides of this configuration.'),
        verdict: verdictSchema.describe('Verdict of this configuration.'),
        reason: z.string().optional().describe('Why the verdict is unknown.'),
        states: statesSchema.describe('Search statistics.'),
        exhaustive: z.boolean().describe('Whether every state was explored.'),
        violated: z.array(z.string()).describe('Violated properties with their messages.'),
      }),
    )
    .optional()
    .describe('Results of the additional configurations.'),
  checkpoint: z.string().optional().describe('Resumes the search: check_model {"continue": …}.'),
  timeline_svg: z.string().optional().describe('The counterexample as an SVG timeline.'),
  page_html: z.string().optional().describe('The counterexample as an HTML page.'),
  next_calls: nextCallsField,
  ...trailingFields,
});

const names = (description: string) => z.array(z.string()).optional().describe(description);

/** Either a report or a listing of names. */
export const modelCheckResultSchema = z.object({
  ...modelCheckReportSchema.partial().shape,
  summary: summaryField,
  names: z
    .object({
      protocols: names('Protocols.'),
      models: names('Reference models.'),
      variants: names('Seeded bugs of the protocol.'),
      settings: names('Settings of the protocol with their defaults.'),
      config: names('Configuration of the reference model with its defaults.'),
      properties: names('Built-in properties.'),
    })
    .optional()
    .describe('Valid names, returned instead of a report for "variant":"list".'),
  reproduce: reproduceField,
});

export type ModelCheckResult = z.output<typeof modelCheckResultSchema>;
export type ModelCheckNames = Answered<Pick<z.input<typeof modelCheckResultSchema>, 'names'>>;
export type ModelCheckToolRequest = z.output<typeof modelCheckRequestSchema>;
export type ModelCheckReport = WithVerdict<Omit<z.input<typeof modelCheckReportSchema>, 'reproduce'>>;
