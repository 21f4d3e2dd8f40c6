import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefCheck } from './brief-check.ts';
import { answerCheck } from './handler.ts';
import { ignoredByCheck } from './ignored.ts';
import { modelCheckNames } from './names.ts';
import { modelCheckAnswerSchema, modelCheckRequestSchema } from './schema.ts';
import { checkPart } from './sweep.ts';

export const checkModel = defineTool({
  name: 'check_model',
  title: 'Check every schedule',
  description:
    'Explores every schedule of a protocol or reference model within bounds; gives a shortest path to a breach.',
  useWhen: 'a claim must hold in every schedule',
  notFor: 'latency or availability (run_simulation)',
  input: modelCheckRequestSchema,
  output: modelCheckAnswerSchema,
  takesLong: true,
  showsPage: true,
  examples: [
    {
      title: 'Two-phase commit with five resource managers, to the end',
      input: { model: 'two_phase_commit', config: { rms: 5 } },
    },
    {
      title: 'Raft that forgets its vote at a restart elects two leaders in one term',
      input: { protocol: 'raft', nodes: 3, variant: 'forgets-vote', bounds: { max_term: 1 }, faults: { crashes: 1 } },
    },
    {
      title: 'A property of your own',
      input: {
        model: 'paxos',
        config: { clients: 1 },
        properties: ['all a, b in nodes: a.isDecided? = true and b.isDecided? = true implies a.accepted = b.accepted'],
      },
    },
    {
      title: 'Several configurations side by side',
      input: { model: 'two_phase_commit', config: { rms: 3 }, sweep: [{ config: { rms: 4 } }] },
    },
    {
      title: 'A checkpoint that is gone',
      input: { continue: '0'.repeat(32) },
      fails: 'model/unknown_checkpoint',
    },
    {
      title: 'A property that does not parse',
      input: { model: 'die_hard', properties: ['contents[0] <= '] },
      fails: 'model/bad_expression',
    },
  ],
  run: (request, context) =>
    modelCheckNames(request) ?? answerCheck(request, context, (value) => modelCheckRequestSchema.safeParse(value).data),
  part: (part, { budget }) => checkPart(part, budget),
  ignored: ignoredByCheck,
  brief: briefCheck,
});
