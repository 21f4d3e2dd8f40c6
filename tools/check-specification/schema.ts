/**
 * What `check_specification` takes and gives.
 */
import * as z from 'zod';
import {
  SPECIFICATION_MEMORY_MB_MAX as MEMORY_MB_MAX,
  SPECIFICATION_STATES_MAX as STATES_MAX,
} from '../../src/kernel/limits.ts';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import {
  basisFields,
  closingFields,
  responseFormatField,
  summaryField,
  timeLimitField,
  verdictSchema,
} from '../../src/runtime/schemas/answer.ts';
import { listedAs, unlisted } from '../../src/runtime/schemas/unlisted.ts';

const TEXT_LENGTH_MAX = 2_000_000;
const PATH_LENGTH_MAX = 4096;
const EXPRESSION_LENGTH_MAX = 4000;
const EXPRESSIONS_MAX = 100;
const NAME_LENGTH_MAX = 200;

const expression = z.string().min(1).max(EXPRESSION_LENGTH_MAX);
const expressions = z.array(expression).max(EXPRESSIONS_MAX).optional();
const flag = (what: string) => unlisted(z.boolean().optional().describe(what));

export const specificationRequestSchema = z.strictObject({
  specification: z.string().max(TEXT_LENGTH_MAX).optional().describe('A TLA+ module; may hold PlusCal.'),
  path: z.string().max(PATH_LENGTH_MAX).optional().describe('Or its file.'),
  modules: unlisted(
    z
      .record(z.string().max(NAME_LENGTH_MAX), z.string().max(TEXT_LENGTH_MAX))
      .optional()
      .describe('Texts of modules that it extends, by name; beside a file, they are found.'),
  ),
  constants: listedAs(
    'object',
    z.record(z.string().max(NAME_LENGTH_MAX), z.union([expression, z.number(), z.boolean()])),
  )
    .optional()
    .describe('E.g. {"N":3,"Server":"{s1, s2}"}.'),
  invariants: expressions.describe('Names or expressions.'),
  properties: expressions.describe('Temporal formulas.'),
  config: z
    .string()
    .max(TEXT_LENGTH_MAX)
    .optional()
    .describe('TLC configuration, or its file; default: beside `path`.'),
  constraints: unlisted(expressions.describe('States outside are not explored further, e.g. ["Len(log) < 4"].')),
  symmetry: unlisted(expression.optional().describe('E.g. "Permutations(Server)".')),
  check_deadlock: flag('Whether a state without successor is a breach; default true.'),
  parse_only: flag('Only read it and say what is wrong.'),
  full_space: flag('Go on after a violation, to count all states.'),
  max_states: unlisted(z.int().min(1).max(STATES_MAX).default(STATES_MAX).describe('Limit on distinct states.')),
  max_memory_mb: unlisted(
    z.int().min(1).max(MEMORY_MB_MAX).default(1500).describe('Limit on the memory for states and values.'),
  ),
  continue: unlisted(
    z
      .string()
      .max(NAME_LENGTH_MAX)
      .optional()
      .describe('Checkpoint to go on from; what is not given is as in the call that gave it.'),
  ),
  include: unlisted(
    z
      .array(z.enum(['diagram', 'timeline_svg']))
      .max(2)
      .default([])
      .describe('Draws the counterexample.'),
  ),
  time_limit_ms: timeLimitField,
  response_format: responseFormatField,
});

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

const placeFields = {
  module: z.string().optional().describe('The module, or the argument, that it is in.'),
  line: count.describe('Line, from 1.'),
  column: count.describe('Column, from 1.'),
};

const stepSchema = z.object({
  action: z.string().describe('The action taken; "initial state" first.'),
  with: z.record(z.string(), z.string()).optional().describe('What is bound in it, e.g. {"p":"p1"}.'),
  changes: z
    .record(z.string(), z.string())
    .describe('The initial state, then only what changed, e.g. {"votes[n1]":"2"}.'),
  times: count.optional().describe('In a brief answer: how many consecutive steps this entry stands for.'),
  alias: z.string().optional().describe('What ALIAS gives.'),
});

export const specificationAnswerSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe('Of everything that was asked for.'),
  ...basisFields,
  states: z
    .object({
      distinct: count.describe('States reached.'),
      generated: count.describe('Initial states and successors, repeated ones too, as TLC counts them.'),
      depth: count.describe('States on the longest of the shortest paths.'),
      waiting: count.describe('States that were not explored yet.'),
    })
    .optional()
    .describe('How much was explored.'),
  properties: z
    .array(
      z.object({
        name: z.string().describe('Name or text of the property.'),
        status: verdictSchema.describe('Whether it holds.'),
      }),
    )
    .optional()
    .describe('What was asked for.'),
  never_fired: z
    .array(z.object({ action: z.string().describe('Its name.'), ...placeFields }))
    .optional()
    .describe('Actions that are never possible, once all was explored: the model says less than it seems to.'),
  counterexample: z
    .object({
      kind: z
        .enum([
          'invariant',
          'step',
          'initial',
          'deadlock',
          'assertion',
          'temporal',
          'assumption',
          'postcondition',
          'error',
        ])
        .describe('What broke. "step": a property of steps; "error": an expression that has no value.'),
      property: z.string().optional().describe('The property that broke.'),
      broken: z
        .object({
          text: z.string().describe('Its text.'),
          for: z
            .record(z.string(), z.string())
            .optional()
            .describe('Where it begins with \\A or ~ \\E: for which values.'),
          ...placeFields,
        })
        .optional()
        .describe('The conjunct that is false, or the expression without a value.'),
      message: z.string().optional().describe('What went wrong.'),
      steps: z.array(stepSchema).describe('A shortest path to it.'),
      loop_from: count.optional().describe('Index of the step that follows the last one, forever.'),
    })
    .optional()
    .describe('How it breaks.'),
  errors: z
    .array(
      z.object({
        ...placeFields,
        message: z.string().describe('What was found.'),
        expected: z.string().optional().describe('What would be accepted there.'),
        line_text: z.string().describe('The line, with the place marked below.'),
        next_step: z.string().optional().describe('What is likely meant.'),
      }),
    )
    .optional()
    .describe('What is wrong with the text; then nothing was checked.'),
  diagram: z.string().optional().describe('The counterexample as a Mermaid sequence diagram.'),
  timeline_svg: z.string().optional().describe('The same with the values of processes and variables.'),
  stopped_by: z.string().optional().describe('Why it ended early.'),
  checkpoint: z.string().optional().describe('Goes on from here: check_specification {"continue": …}.'),
  ...closingFields,
});

export type SpecificationRequest = z.output<typeof specificationRequestSchema>;
export type SpecificationReport = WithVerdict<Omit<z.input<typeof specificationAnswerSchema>, 'reproduce'>>;
export type SpecificationAnswer = z.output<typeof specificationAnswerSchema>;
