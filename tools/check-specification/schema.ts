/** Request and result schemas of `check_specification`. */

import * as z from 'zod';
import { LIMIT_KINDS } from '../../src/engines/tla/values/meter.ts';
import {
  SPECIFICATION_MEMORY_MB_MAX as MEMORY_MB_MAX,
  SPECIFICATION_STATES_MAX as STATES_MAX,
} from '../../src/kernel/limits.ts';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import {
  basisFields,
  nextCallsField,
  responseFormatField,
  seedField,
  summaryField,
  timeLimitField,
  trailingFields,
  verdictSchema,
} from '../../src/runtime/schemas/common-fields.ts';
import { omittedIfEmpty } from '../../src/runtime/schemas/omitted-if-empty.ts';
import { listedAs, terse, unlisted } from '../../src/runtime/schemas/unlisted.ts';

const TEXT_LENGTH_MAX = 2_000_000;
const PATH_LENGTH_MAX = 4096;
const EXPRESSION_LENGTH_MAX = 4000;
const EXPRESSIONS_MAX = 100;
const NAME_LENGTH_MAX = 200;
const WORKERS_MAX = 256;
const UNLOGGED_STEPS_MAX = 1_000_000;
const COUNT_MAX = 1_000_000_000;
export const DEPTH_DEFAULT = 100;
export const DEPTH_MAX = 100_000;

const expression = z.string().min(1).max(EXPRESSION_LENGTH_MAX);
const expressions = z.array(expression).max(EXPRESSIONS_MAX).optional();
const flag = (description: string) => terse(z.boolean().optional().describe(description));

export const specificationRequestSchema = z.strictObject({
  specification: omittedIfEmpty(z.string().max(TEXT_LENGTH_MAX))
    .optional()
    .describe('TLA+ module; may contain PlusCal.'),
  path: omittedIfEmpty(z.string().max(PATH_LENGTH_MAX)).optional().describe('Or its file.'),
  modules: z
    .record(z.string().max(NAME_LENGTH_MAX), z.string().max(TEXT_LENGTH_MAX))
    .optional()
    .describe('Imported sources by name.'),
  module_path: terse(
    z
      .array(z.string().min(1).max(PATH_LENGTH_MAX))
      .max(EXPRESSIONS_MAX)
      .optional()
      .describe('Folders to search for imported modules, after the folder of `path`, e.g. ["lib"].'),
  ),
  use_translation: flag(
    'Check the PlusCal translation in the file, as TLC does, even if it differs from the algorithm.',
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
  simulate: z.boolean().optional().describe('Check `count` random behaviors of `depth` steps.'),
  depth: terse(
    z.int().min(1).max(DEPTH_MAX).optional().describe(`Steps per simulated behavior; default ${DEPTH_DEFAULT}.`),
  ),
  count: terse(
    z
      .int()
      .min(1)
      .max(COUNT_MAX)
      .optional()
      .describe(
        'Behaviors to simulate; default: until the time limit. With inductive: states to sample; default 100000.',
      ),
  ),
  seed: seedField,
  inductive: expression.optional().describe('Invariant to prove by induction.'),
  evaluate: terse(
    z
      .array(expression)
      .min(1)
      .max(EXPRESSIONS_MAX)
      .optional()
      .describe('Expressions to evaluate instead of checking, e.g. ["Cardinality(Quorum)"].'),
  ),
  export: terse(
    z
      .enum(['itf', 'json', 'cover'])
      .optional()
      .describe(
        'Return the counterexample, or else the simulated behaviors or the witnesses, in this format. "cover": JSON behaviors that cover every transition.',
      ),
  ),
  graph: terse(z.enum(['json', 'dot']).optional().describe('Return the state graph in this format.')),
  mutate: flag('Drop and negate each guard, and list the mutants that no property detects.'),
  trace: z
    .array(z.string().max(TEXT_LENGTH_MAX))
    .min(1)
    .max(EXPRESSIONS_MAX)
    .optional()
    .describe('Trace validation: JSON lines {action,args,state}; text or file per process, or folder of runs.'),
  unlogged_actions: terse(
    z
      .array(z.string().max(NAME_LENGTH_MAX))
      .min(1)
      .max(EXPRESSIONS_MAX)
      .optional()
      .describe('Actions that may occur without a line in the trace, e.g. ["DropMessage"].'),
  ),
  max_unlogged_steps: terse(
    z
      .int()
      .min(0)
      .max(UNLOGGED_STEPS_MAX)
      .optional()
      .describe('Limit on unlogged steps before each line; default 0, or 10 with unlogged_actions.'),
  ),
  env: terse(
    listedAs('object', z.record(z.string().max(NAME_LENGTH_MAX), z.string().max(PATH_LENGTH_MAX)))
      .optional()
      .describe('The value of IOEnv, e.g. {"JSON":"run.ndjson"}; default empty.'),
  ),
  depth_first: flag('Search depth-first, for a trace module that ends with TLCSet("exit", TRUE).'),
  constraints: terse(expressions.describe('State constraints that bound the search, e.g. ["Len(log) < 4"].')),
  symmetry: terse(expression.optional().describe('E.g. "Permutations(Server)".')),
  check_deadlock: flag('Whether a state without successors is a violation; default true.'),
  parse_only: flag('Only parse the specification and report errors.'),
  full_space: flag('Continue after a violation, to count all states.'),
  max_states: terse(z.int().min(1).max(STATES_MAX).default(STATES_MAX).describe('Limit on distinct states.')),
  max_memory_mb: terse(
    z.int().min(1).max(MEMORY_MB_MAX).default(1500).describe('Limit on the memory for states and values.'),
  ),
  workers: terse(
    z
      .int()
      .min(1)
      .max(WORKERS_MAX)
      .optional()
      .describe('Threads for a large search; default: all cores, or in the server half of them and at most 4.'),
  ),
  continue: terse(
    omittedIfEmpty(z.string().max(NAME_LENGTH_MAX))
      .optional()
      .describe('Checkpoint to resume from. Omitted arguments default to those of the original call.'),
  ),
  include: unlisted(
    z
      .array(z.enum(['diagram', 'timeline_svg', 'page_html', 'tlc_error']))
      .max(4)
      .default([])
      .describe('Diagrams and other forms of the counterexample.'),
  ),
  time_limit_ms: timeLimitField,
  response_format: responseFormatField,
});

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

const locationFields = {
  module: z.string().optional().describe('The module or argument that contains this location.'),
  line: count.describe('1-based line.'),
  column: count.describe('1-based column.'),
};

/** A record by TLA+ name. `z.record` would drop a variable named `__proto__`. */
const valuesByName = z
  .unknown()
  .meta({ type: 'object', propertyNames: { type: 'string' }, additionalProperties: { type: 'string' } }) as z.ZodType<
  Record<string, string>,
  Record<string, string>
>;

const stepSchema = z.object({
  action: z.string().describe('The action taken; "initial state" first.'),
  with: valuesByName.optional().describe('The action arguments, e.g. {"p":"p1"}.'),
  changes: valuesByName.describe('The initial state, then only the changed values, e.g. {"votes[n1]":"2"}.'),
  times: count.optional().describe('In a brief result: the number of consecutive steps merged into this entry.'),
  alias: z.string().optional().describe('The value of ALIAS.'),
});

const logPositionFields = {
  file: z.string().describe('The log.'),
  line: count.describe('1-based line of the log.'),
};

const departureSchema = z.object({
  property: z.string().optional().describe('The violated property, if the trace itself matches.'),
  lines: z
    .array(
      z.object({
        ...z.object(logPositionFields).partial().shape,
        action: z.string().optional().describe('The logged action.'),
        conjunct: z
          .object({
            text: z.string().describe('The source text.'),
            values: valuesByName.describe('The values of its operands and names.'),
            ...locationFields,
          })
          .optional()
          .describe('The first false conjunct.'),
        mismatch: z
          .object({
            field: z.string().describe('The variable, argument or path.'),
            logged: z.string().describe('The logged value, as JSON.'),
            possible: z.array(z.string()).describe('Up to 8 values that the specification allows.'),
          })
          .optional()
          .describe('The first logged value that differs.'),
      }),
    )
    .describe('The line that no step matches; one per process that could have come next.'),
  state: valuesByName.describe('A state after the longest matching prefix, or the state that violates the property.'),
  last_choice: z.object(logPositionFields).optional().describe('The last line at which several steps were possible.'),
});

export const specificationResultSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe('The overall verdict for all checked properties.'),
  ...basisFields,
  states: z
    .object({
      distinct: count.describe('States reached.'),
      generated: count.describe('Initial states and successors including duplicates, as TLC counts them.'),
      depth: count.describe('Depth of the search; an initial state has depth 1.'),
      waiting: count.describe('States that were not explored yet.'),
    })
    .optional()
    .describe('State space statistics.'),
  properties: z
    .array(
      z.object({
        name: z.string().describe('Name or text of the property.'),
        status: verdictSchema.describe('Whether it holds.'),
      }),
    )
    .optional()
    .describe('The status of each checked property.'),
  simulation: z
    .object({
      behaviors: count.describe('Random behaviors.'),
      steps: count.describe('Their steps in total.'),
      longest: count.describe('Steps of the longest one.'),
      generated: count.describe('Successors that were checked, including those that no behavior took.'),
      seed: count.describe('The seed.'),
      depth: count.describe('The limit on the steps of a behavior.'),
    })
    .optional()
    .describe('Simulation statistics. Unless simulate is false, a search that reaches a limit ends with a simulation.'),
  actions: z
    .array(
      z.object({
        action: z.string().describe('The action name.'),
        generated: count.describe('Successors that it generated.'),
        taken: count.optional().describe('In a simulation: the steps that took it.'),
        module: locationFields.module,
        line: locationFields.line,
      }),
    )
    .optional()
    .describe('Counts per action.'),
  never_fired: z
    .array(z.object({ action: z.string().describe('The action name.'), ...locationFields }))
    .optional()
    .describe(
      'Actions that were never enabled in a complete search or in a sample, or that no accepted run of a trace took.',
    ),
  vacuous: z
    .array(
      z.object({
        kind: z
          .enum(['premise', 'leads_to', 'empty_set', 'variable'])
          .describe(
            'The left side of => or ~> is never true, the set of a quantifier is always empty, or a variable never changes.',
          ),
        property: z.string().optional().describe('The property that contains it.'),
        text: z.string().describe('The premise, set or variable.'),
        ...locationFields,
      }),
    )
    .optional()
    .describe('The parts of the model that a complete search never exercised.'),
  mutants: z
    .array(
      z.object({
        action: z.string().describe('The action name.'),
        mutation: z.enum(['drop', 'negate']).describe('The change to the guard.'),
        guard: z.string().describe('The source text.'),
        status: z
          .enum(['survived', 'unknown', 'error', 'killed'])
          .describe('"survived": no property detects the mutant; "unknown": its search reached a limit.'),
        detail: z.string().describe('The effect on the state counts, the limit, the error or the violated property.'),
        adds: z.enum(['states', 'steps']).optional().describe('The quantity in which a survivor exceeds the original.'),
        ...locationFields,
      }),
    )
    .optional()
    .describe('With mutate: the mutants, survivors first. A brief result has only those with adds, and the undecided.'),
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
          'possible',
          'error',
        ])
        .describe(
          'The kind of violation. "step": an action property; "temporal": liveness; "possible": an unreachable _POSSIBLE predicate; "error": an evaluation error.',
        ),
      property: z.string().optional().describe('The violated property.'),
      broken: z
        .object({
          text: z.string().describe('The source text.'),
          for: valuesByName
            .optional()
            .describe('For a formula that begins with \\A or ~ \\E: the values that falsify it.'),
          ...locationFields,
        })
        .optional()
        .describe('The false conjunct, or the expression that failed to evaluate.'),
      message: z.string().optional().describe('The error or assertion message.'),
      steps: z.array(stepSchema).describe('The trace to the violation; a shortest one, except from a simulation.'),
      loop_from: count.optional().describe('Index of the step where the infinite loop starts.'),
    })
    .optional()
    .describe('The violation and its trace.'),
  witnesses: z
    .array(
      z.object({
        name: z.string().describe('The _POSSIBLE predicate.'),
        count: count.describe('Generated states or steps that satisfy it.'),
        steps: z.array(stepSchema).describe('A shortest trace to one of them.'),
      }),
    )
    .optional()
    .describe('The _POSSIBLE predicates that were reached.'),
  behaviors: z.array(z.string()).optional().describe('With export: one JSON document per behavior.'),
  values: z
    .array(z.object({ expression: z.string().describe('The expression.'), value: z.string().describe('Its value.') }))
    .optional()
    .describe('With evaluate: the values, in TLA+ syntax.'),
  printed: z.array(z.string()).optional().describe('The first 100 distinct values of Print and PrintT.'),
  departure: departureSchema.optional().describe('Where and why a trace departs from the specification.'),
  runs: z
    .array(
      z.object({
        name: z.string().describe('The files or the folder of the run.'),
        status: verdictSchema.describe('Whether the run is a behavior of the specification.'),
        lines: count.describe('Lines in its logs.'),
        matched: count.describe('Lines in the longest matching prefix.'),
      }),
    )
    .optional()
    .describe('The result for each run of the trace.'),
  errors: z
    .array(
      z.object({
        ...locationFields,
        message: z.string().describe('The error message.'),
        kind: z.enum(['missing_constant']).optional().describe('Present if the configuration lacks a constant.'),
        expected: z.string().optional().describe('The expected input.'),
        line_text: z.string().describe('The source line, with a caret under the error.'),
        next_step: z.string().optional().describe('A suggested fix.'),
      }),
    )
    .optional()
    .describe('Syntax, name resolution or evaluation errors in the specification.'),
  graph: z.string().optional().describe('The state graph, as JSON or DOT text.'),
  tlc_error: z
    .object({
      exit_code: count.describe("TLC's exit code."),
      text: z.string().describe('The message and the full states.'),
    })
    .optional()
    .describe("The counterexample in TLC's format."),
  diagram: z.string().optional().describe('The counterexample as a Mermaid sequence diagram.'),
  timeline_svg: z
    .string()
    .optional()
    .describe('The counterexample as an SVG timeline with the values of the variables.'),
  page_html: z.string().optional().describe('The counterexample as an HTML page.'),
  stopped_by: z.string().optional().describe('The reason why the check stopped early.'),
  limit_kind: z.enum(LIMIT_KINDS).optional().describe('The kind of that reason, if it is a limit or an interrupt.'),
  next_calls: nextCallsField,
  checkpoint: z.string().optional().describe('Checkpoint id. Resume with check_specification {"continue": …}.'),
  ...trailingFields,
});

export type SpecificationRequest = z.output<typeof specificationRequestSchema>;
export type SpecificationReport = WithVerdict<Omit<z.input<typeof specificationResultSchema>, 'reproduce'>>;
export type SpecificationResult = z.output<typeof specificationResultSchema>;
