/** The CASPaxos protocol definition: cluster sizes, settings and workload. */
import { registerWorkload } from '../definition.ts';
import { defineProtocol, nodeRange, numberedNames } from '../kit/define-protocol.ts';
import { execute } from '../kit/register-store.ts';
import { valuesOf } from '../settings.ts';
import { caspaxos } from './caspaxos.ts';
import { type CasConfig, type CasDurable, type CasMessage, type CasState, SETTINGS } from './caspaxos-state.ts';
import { caspaxosBugs } from './seeded-bugs.ts';

export const caspaxosDefinition = defineProtocol<CasConfig, CasState, CasMessage, CasDurable>({
  name: 'caspaxos',
  title: 'CASPaxos',
  description:
    'Linearizable registers using Paxos without a leader or a log: each change runs its own ballot (Rystsov, arXiv:1802.07000, 2018).',
  nodes: { min: 1, max: 25, default: 3 },
  defaultBounds: { timeouts: 1 },
  settings: Object.values(SETTINGS),
  variants: caspaxosBugs,
  protocol: caspaxos,
  configure: ({ nodes, settings }) => ({
    nodes,
    ...valuesOf(SETTINGS, settings),
    apply: execute,
    isDecided: () => false,
  }),
  nodeNames: ({ nodes }) => numberedNames(nodes),
  clients: { contacts: ({ nodes }) => nodeRange(nodes), choice: 'any' },
  workload: registerWorkload,
  history: () => 'linearizable',
  messagesPerOperation: ({ nodes }) => ({ count: 4 * (nodes - 1), formula: '4(n - 1)' }),
});
