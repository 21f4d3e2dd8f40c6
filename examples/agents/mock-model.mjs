// A scripted model. Its later turns are built from the real tool results, and it fails if the persona is missing.
import assert from 'node:assert';
import { assistantMessage, functionCall, modelResponder, ScriptedModel } from '@openai/agents/testing';

export const MOCK_QUESTION =
  'Patroni uses etcd with 3 nodes in Paris and 2 in Rome. Does etcd survive losing Paris, and which index suits our orders table?';

const call = (name, input = {}) => [functionCall(name, input, { callId: name })];

function resultOf({ input }, tool) {
  const { output } = input.find((item) => item.type === 'function_call_result' && item.name === tool);
  return JSON.parse([output].flat()[0].text);
}

export const mockModel = new ScriptedModel([
  call('transfer_to_engineer'),
  modelResponder(({ request }) => {
    assert.match(request.systemInstructions, /You are a distributed-systems engineer/);
    return call('analyze_quorum', { system: 'etcd', sites: { paris: 3, rome: 2 }, down: ['paris'] });
  }),
  modelResponder(({ request }) =>
    call('prepare_handoff', {
      to: 'database',
      reason: 'An index belongs to the schema of one database.',
      conversation: [
        { kind: 'question', text: 'Which index suits the orders table?' },
        { kind: 'evidence', text: resultOf(request, 'analyze_quorum').summary },
      ],
    }),
  ),
  call('transfer_to_database'),
  modelResponder(({ request }) => [
    assistantMessage(`I received this handoff.\n\n${resultOf(request, 'prepare_handoff').message}`),
  ]),
]);
