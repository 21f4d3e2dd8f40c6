/** The saga protocol definition: cluster sizes, settings and seeded bugs. */
import { defineProtocol, numberedNames } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import { saga } from './saga.ts';
import {
  orchestratorOf,
  type SagaConfig,
  type SagaDurable,
  type SagaMessage,
  type SagaState,
  SETTINGS,
} from './saga-types.ts';
import { sagaBugs } from './seeded-bugs.ts';

export const sagaDefinition = defineProtocol<SagaConfig, SagaState, SagaMessage, SagaDurable>({
  name: 'saga',
  title: 'Saga',
  description:
    'A long transaction as a logged, orchestrated sequence of local transactions with compensations (Garcia-Molina, Salem, SIGMOD 1987).',
  card: 'saga',
  nodes: { min: 2, max: 25, default: 3 },
  defaultBounds: { timeouts: 4 },
  smallCluster: {
    nodes: 3,
    bounds: { timeoutsMax: 2 },
    crashes: 1,
    operations: [[{ kind: 'saga', key: 0, value: 0 }], [{ kind: 'saga', key: 0, value: 2 }]],
  },
  settings: Object.values(SETTINGS),
  variants: sagaBugs,
  protocol: saga,
  configure: ({ nodes, settings }) => {
    const values = valuesOf(SETTINGS, settings);
    const restoresBalance = values.isolation === 'semantic_lock';
    return { services: nodes, ...values, restoresBalance, leavesMarks: true, isIdempotent: true };
  },
  nodeNames: ({ services }) => [...numberedNames(services), 'orchestrator'],
  clients: { contacts: (config) => [orchestratorOf(config)], choice: 'leader' },
  workload: {
    // The value selects the service that rejects its step, from 1 up to the pivot, or 0 for none.
    command: (rng, _sequence, { readFraction }, { services, pivot, refusalFraction }) => {
      const isRejected = rng.nextFloat() < readFraction * refusalFraction;
      const refusedBy = 1 + rng.nextInt(pivot === 0 ? services : pivot);
      return { kind: 'saga', key: rng.key(), value: isRejected ? refusedBy : 0 };
    },
    isWrite: () => true,
  },
  history: () => 'none',
  messagesPerOperation: ({ services, isolation }) =>
    isolation === 'semantic_lock' ? { count: 4 * services, formula: '4n' } : { count: 2 * services, formula: '2n' },
});
