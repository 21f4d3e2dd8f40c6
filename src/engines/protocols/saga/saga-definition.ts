/**
 * Sagas as others run them: sizes, settings, known mistakes.
 */
import { defineProtocol, numbered } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import { sagaMistakes } from './mistakes.ts';
import { saga } from './saga.ts';
import {
  orchestratorOf,
  type SagaConfig,
  type SagaDurable,
  type SagaMessage,
  type SagaState,
  SETTINGS,
} from './saga-types.ts';

export const sagaDefinition = defineProtocol<SagaConfig, SagaState, SagaMessage, SagaDurable>({
  name: 'saga',
  title: 'Saga',
  description:
    'A long transaction as local ones with compensations, orchestrated and logged (Garcia-Molina, Salem, SIGMOD 1987).',
  card: 'saga',
  nodes: { min: 2, max: 25, standard: 3 },
  firstBounds: { timeouts: 4 },
  smallCluster: {
    nodes: 3,
    bounds: { timeoutsMax: 2 },
    crashes: 1,
    operations: [[{ kind: 'saga', key: 0, value: 0 }], [{ kind: 'saga', key: 0, value: 2 }]],
  },
  settings: Object.values(SETTINGS),
  variants: sagaMistakes,
  protocol: saga,
  configure: ({ nodes, settings }) => {
    const chosen = valuesOf(SETTINGS, settings);
    const restoresBalance = chosen.isolation === 'semantic_lock';
    return { services: nodes, ...chosen, restoresBalance, leavesMarks: true, isIdempotent: true };
  },
  nodeNames: ({ services }) => [...numbered(services), 'orchestrator'],
  clients: { contacts: (config) => [orchestratorOf(config)], choice: 'leader' },
  workload: {
    // The value says who refuses its step: service 1 up to the pivot, 0 nobody.
    command: (draw, _sequence, { readFraction }, { services, pivot, refusalFraction }) => {
      const isRefused = draw.nextFloat() < readFraction * refusalFraction;
      const refusedBy = 1 + draw.nextInt(pivot === 0 ? services : pivot);
      return { kind: 'saga', key: draw.key(), value: isRefused ? refusedBy : 0 };
    },
    isWrite: () => true,
  },
  history: () => 'none',
  messagesPerOperation: ({ services, isolation }) =>
    isolation === 'semantic_lock' ? { count: 4 * services, formula: '4n' } : { count: 2 * services, formula: '2n' },
});
