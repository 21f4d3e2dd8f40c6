/**
 * Single-decree Paxos as others run it: sizes, settings, known mistakes.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { defineProtocol, firstNodes, numbered } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import { DISJOINT_QUORUMS, paxosMistakes, RIGHT } from './mistakes.ts';
import { paxos } from './paxos.ts';
import { type PaxosConfig, type PaxosDurable, type PaxosMessage, type PaxosState, SETTINGS } from './paxos-state.ts';
import { readPhaseQuorums, refuseDisjoint } from './phase-quorums.ts';

export const paxosDefinition = defineProtocol<PaxosConfig, PaxosState, PaxosMessage, PaxosDurable>({
  name: 'paxos',
  title: 'Single-decree Paxos',
  description: 'Agreement on one value by two phases of ballots (Lamport, Paxos Made Simple, SIGACT News 2001).',
  card: 'paxos',
  nodes: { min: 1, max: 25, standard: 3 },
  settings: Object.values(SETTINGS),
  variants: paxosMistakes,
  protocol: paxos,
  configure: ({ nodes, settings }) => ({
    nodes,
    quorums: readPhaseQuorums(nodes, settings),
    ...valuesOf(SETTINGS, settings),
    ...RIGHT,
  }),
  check: ({ nodes, quorums, retryMinMs, retryMaxMs }, { variant }) => {
    if (retryMaxMs < retryMinMs)
      fail('input/conflict', {
        message: 'the pauses do not fit together',
        path: 'settings.retry_max_ms',
        received: renderReceived(`${retryMinMs}, ${retryMaxMs}`),
        expected: 'retry_min_ms <= retry_max_ms',
        nextStep: 'Give e.g. {"settings":{"retry_min_ms":"150","retry_max_ms":"300"}}.',
      });
    if (variant !== DISJOINT_QUORUMS) refuseDisjoint(nodes, quorums);
  },
  nodeNames: ({ nodes }) => numbered(nodes),
  clients: {
    contacts: ({ nodes }) => firstNodes(nodes),
    choice: 'any',
  },
  workload: {
    command: (_, sequence) => ({ kind: 'propose', value: sequence }),
    isWrite: () => true,
  },
  history: () => 'none',
});
