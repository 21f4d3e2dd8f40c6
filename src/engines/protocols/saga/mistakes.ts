/**
 * Known mistakes in sagas.
 */
import type { Mistake } from '../kit/mistake.ts';
import { UNRULY } from '../kit/trouble.ts';
import { ALL_OR_COMPENSATED, BALANCES_SUM } from './saga-properties.ts';
import type { SagaConfig } from './saga-types.ts';

export const sagaMistakes: readonly Mistake<SagaConfig>[] = [
  {
    name: 'saga-dirty-read-lost-update',
    statement:
      'A compensation puts back the balance that its step had found, and with that overwrites what other sagas did since.',
    breaks: BALANCES_SUM,
    source: 'Garcia-Molina, Salem 1987; Richardson, Microservices Patterns, section 4.3: countermeasures',
    changes: () => ({ isolation: 'commutative', restoresBalance: true }),
    search: {
      nodes: 2,
      scenario: 'none',
      durationMs: 300,
    },
    check: {
      nodes: 2,
      bounds: { timeoutsMax: 0 },
      operations: [[{ kind: 'saga', key: 0, value: 2 }], [{ kind: 'saga', key: 0, value: 0 }]],
      steps: 12,
    },
  },
  {
    name: 'saga-compensation-overtakes-step',
    statement:
      'A compensation that arrives before its step leaves no mark, so the step is done afterwards and stays (a step is given up at the first retry).',
    breaks: ALL_OR_COMPENSATED,
    source: 'apache/incubator-seata: empty rollback and suspension',
    changes: () => ({ stepRounds: 0, leavesMarks: false }),
    search: {
      nodes: 2,
      scenario: 'none',
      network: UNRULY,
      durationMs: 500,
    },
  },
  {
    name: 'saga-step-not-idempotent',
    statement: 'A step that is requested again is done again.',
    breaks: BALANCES_SUM,
    source: 'Garcia-Molina, Salem 1987, section 4: restarted sagas repeat steps',
    changes: () => ({ isIdempotent: false }),
    search: {
      nodes: 2,
      scenario: 'none',
      network: UNRULY,
      durationMs: 500,
    },
  },
];
