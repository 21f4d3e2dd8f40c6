import { respellProtocol } from '../../src/engines/protocols/names.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefCheck } from './brief-check.ts';
import { handleCheckModel } from './handler.ts';
import { ignoredByCheck } from './ignored.ts';
import { modelCheckNames, respellModel } from './names.ts';
import { modelCheckRequestSchema, modelCheckResultSchema } from './schema.ts';
import { checkPart } from './sweep.ts';

export const checkModel = defineTool({
  name: 'check_model',
  title: 'Model-check a protocol',
  description:
    'Model-checks Raft, Paxos, two-phase commit, a distributed lock or another built-in protocol over every ' +
    'interleaving within bounds; gives a shortest counterexample.',
  useWhen: 'a claim must hold in every schedule',
  notFor: 'latency or availability (run_simulation)',
  input: modelCheckRequestSchema,
  output: modelCheckResultSchema,
  briefKeeps: [
    'properties.name',
    'properties.status',
    'counterexample.property',
    'counterexample.decisive',
    'states.unique',
    'exhaustive',
    'bounds?',
    'checkpoint',
  ],
  isLongRunning: true,
  savesCheckpoints: true,
  showsPage: true,
  examples: [
    {
      title: 'Exhaustive check of two-phase commit with five resource managers',
      input: { model: 'two_phase_commit', config: { rms: 5 } },
    },
    {
      title: 'Raft that forgets its vote on restart elects two leaders in one term',
      input: { protocol: 'raft', nodes: 3, variant: 'forgets-vote', bounds: { max_term: 1 }, faults: { crashes: 1 } },
    },
    {
      title: 'A user-defined property',
      input: {
        model: 'paxos',
        config: { clients: 1 },
        properties: ['all a, b in nodes: a.isDecided? = true and b.isDecided? = true implies a.accepted = b.accepted'],
      },
    },
    {
      title: 'A sweep over several configurations',
      input: { model: 'two_phase_commit', config: { rms: 3 }, sweep: [{ config: { rms: 4 } }] },
    },
    {
      title: 'An expired checkpoint',
      input: { continue: '0'.repeat(32) },
      fails: 'model/unknown_checkpoint',
    },
    {
      title: 'A property with a syntax error',
      input: { model: 'die_hard', properties: ['contents[0] <= '] },
      fails: 'model/bad_expression',
    },
  ],
  inputRules: [respellProtocol, respellModel],
  run: (request, context) =>
    modelCheckNames(request) ??
    handleCheckModel(request, context, (value) => modelCheckRequestSchema.safeParse(value).data),
  part: (part, { budget }) => checkPart(part, budget),
  ignored: ignoredByCheck,
  brief: briefCheck,
});
