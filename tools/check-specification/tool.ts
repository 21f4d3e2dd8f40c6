import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefCounterexample, briefMutants, briefRuns } from './brief.ts';
import { handleCheckSpecification } from './handler.ts';
import { ignoredInMode } from './modes.ts';
import { specificationRequestSchema, specificationResultSchema } from './schema.ts';
import { serveWorker } from './workers-thread.ts';

const COUNTER = [
  '---- MODULE Counter ----',
  'EXTENDS Naturals',
  'CONSTANT Max',
  'VARIABLE x',
  'Init == x = 0',
  "Up == x < Max /\\ x' = x + 1",
  "Reset == x = Max /\\ x' = 0",
  'Spec == Init /\\ [][Up \\/ Reset]_x /\\ WF_x(Up \\/ Reset)',
  'Bounded == x <= Max',
  '====',
].join('\n');

export const checkSpecification = defineTool({
  name: 'check_specification',
  title: 'Model-check a TLA+ specification',
  description: 'Model-checks a TLA+ or PlusCal spec, like TLC: invariants, deadlock, liveness.',
  useWhen: 'you need formal verification of your own design',
  notFor: 'known protocols (check_model)',
  input: specificationRequestSchema,
  output: specificationResultSchema,
  briefKeeps: ['states.distinct', 'properties', 'counterexample.kind', 'departure', 'errors'],
  showsPage: true,
  examples: [
    {
      title: 'An invariant and a temporal property',
      input: {
        specification: COUNTER,
        constants: { Max: 3 },
        invariants: ['Bounded'],
        properties: ['[]<>(x = 0)'],
      },
    },
    {
      title: 'An invariant that is violated',
      input: { specification: COUNTER, constants: { Max: 3 }, invariants: ['x < 3'] },
    },
    {
      title: 'A syntax error',
      input: { specification: COUNTER.replace('x < Max /\\', 'x < Max &&'), constants: { Max: 3 } },
    },
    { title: 'No specification', input: { invariants: ['TypeOK'] }, fails: 'input/missing' },
  ],
  run: (request, context) => handleCheckSpecification(request, context),
  savesCheckpoints: true,
  thread: serveWorker,
  ignored: ignoredInMode,
  brief: ({
    states,
    properties,
    never_fired: neverFired,
    counterexample,
    witnesses,
    departure,
    runs,
    errors,
    stopped_by: stoppedBy,
    ...result
  }) => ({
    states: states && { distinct: states.distinct, generated: states.generated, depth: states.depth },
    properties,
    never_fired: neverFired?.map(({ action, line }) => ({ action, line })),
    counterexample: counterexample && briefCounterexample(counterexample),
    witnesses: witnesses?.map((witness) => ({
      ...witness,
      steps: briefCounterexample({ kind: 'possible', steps: witness.steps }).steps,
    })),
    departure,
    runs: briefRuns(runs),
    errors,
    vacuous: result.vacuous?.map(({ kind, property, text, line }) => ({ kind, property, text, line })),
    mutants: briefMutants(result.mutants),
    graph: result.graph,
    behaviors: result.behaviors,
    values: result.values,
    printed: result.printed,
    stopped_by: stoppedBy,
    limit_kind: result.limit_kind,
    references: [],
    next_calls: result.next_calls,
  }),
});
