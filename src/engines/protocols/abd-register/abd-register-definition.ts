/**
 * The ABD protocol definition: cluster sizes, settings and seeded bugs.
 */
import { registerWorkload } from '../definition.ts';
import { defineProtocol, nodeRange, numberedNames } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import { abdRegister } from './abd-register.ts';
import { type AbdConfig, type AbdDurable, type AbdMessage, type AbdState, SETTINGS } from './abd-register-state.ts';
import { abdRegisterBugs } from './seeded-bugs.ts';

export const abdRegisterDefinition = defineProtocol<AbdConfig, AbdState, AbdMessage, AbdDurable>({
  name: 'abd-register',
  title: 'ABD atomic register',
  description:
    'Linearizable reads and writes in two majority phases, without consensus (Attiya, Bar-Noy, Dolev, JACM 1995; multi-writer: Lynch, Shvartsman, FTCS 1997).',
  card: 'abd-register',
  nodes: { min: 1, max: 25, default: 3 },
  settings: Object.values(SETTINGS),
  variants: abdRegisterBugs,
  protocol: abdRegister,
  configure: ({ nodes, settings }) => ({
    servers: nodes,
    quorum: Math.floor(nodes / 2) + 1,
    writesBack: true,
    ...valuesOf(SETTINGS, settings),
  }),
  nodeNames: ({ servers, gateways }) => [...numberedNames(servers), ...numberedNames(gateways, 'g')],
  clients: {
    contacts: ({ servers, gateways }) => nodeRange(gateways, servers),
    choice: 'own',
  },
  workload: registerWorkload,
  history: () => 'linearizable',
  messagesPerOperation: ({ servers }) => ({ count: 4 * servers, formula: '4n' }),
});
