/**
 * CASPaxos as others run it: sizes, settings, workload.
 */
import { registerWorkload } from '../definition.ts';
import { defineProtocol, firstNodes, numbered } from '../kit/define-protocol.ts';
import { execute } from '../kit/register-store.ts';
import { valuesOf } from '../settings.ts';
import { caspaxos } from './caspaxos.ts';
import { type CasConfig, type CasDurable, type CasMessage, type CasState, SETTINGS } from './caspaxos-state.ts';
import { caspaxosMistakes } from './mistakes.ts';

export const caspaxosDefinition = defineProtocol<CasConfig, CasState, CasMessage, CasDurable>({
  name: 'caspaxos',
  title: 'CASPaxos',
  description:
    'Linearizable registers by Paxos without a leader and without a log: each change is a ballot (Rystsov, arXiv:1802.07000, 2018).',
  nodes: { min: 1, max: 25, standard: 3 },
  firstBounds: { timeouts: 1 },
  settings: Object.values(SETTINGS),
  variants: caspaxosMistakes,
  protocol: caspaxos,
  configure: ({ nodes, settings }) => ({
    nodes,
    ...valuesOf(SETTINGS, settings),
    apply: execute,
    isDecided: () => false,
  }),
  nodeNames: ({ nodes }) => numbered(nodes),
  clients: { contacts: ({ nodes }) => firstNodes(nodes), choice: 'any' },
  workload: registerWorkload,
  history: () => 'linearizable',
  messagesPerOperation: ({ nodes }) => ({ count: 4 * (nodes - 1), formula: '4(n - 1)' }),
});
