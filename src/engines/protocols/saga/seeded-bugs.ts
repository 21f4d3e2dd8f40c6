/** Seeded bugs for sagas. */

import { UNRELIABLE_NETWORK } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import { ALL_OR_COMPENSATED, BALANCES_SUM } from './saga-properties.ts';
import type { SagaConfig } from './saga-types.ts';

export const sagaBugs: readonly SeededBug<SagaConfig>[] = [
  {
    name: 'saga-dirty-read-lost-update',
    statement:
      'A compensation restores the balance from before its step, overwriting the updates that other sagas have made since.',
    violates: BALANCES_SUM,
    source: 'Garcia-Molina, Salem 1987; Richardson, Microservices Patterns, section 4.3: countermeasures',
    overrides: () => ({ isolation: 'commutative', restoresBalance: true }),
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
      'A compensation that arrives before its step leaves no marker, so the step runs afterwards and is never undone (steps time out at the first retry).',
    violates: ALL_OR_COMPENSATED,
    source: 'apache/incubator-seata: empty rollback and suspension',
    overrides: () => ({ stepRounds: 0, leavesMarks: false }),
    search: {
      nodes: 2,
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      durationMs: 500,
    },
  },
  {
    name: 'saga-step-not-idempotent',
    statement: 'A retried step is executed again.',
    violates: BALANCES_SUM,
    source: 'Garcia-Molina, Salem 1987, section 4: restarted sagas repeat steps',
    overrides: () => ({ isIdempotent: false }),
    search: {
      nodes: 2,
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      durationMs: 500,
    },
  },
];
