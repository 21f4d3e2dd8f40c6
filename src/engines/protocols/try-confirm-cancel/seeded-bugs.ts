/** Seeded bugs for try-confirm-cancel. */

import { UNRELIABLE_NETWORK } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import { ALL_OR_NONE, EVERY_TRANSACTION_ENDS, SIDE_EFFECTS_CANCELLED } from './tcc-properties.ts';
import type { TccConfig } from './tcc-types.ts';

export const tryConfirmCancelBugs: readonly SeededBug<TccConfig>[] = [
  {
    name: 'tcc-fence-same-local-txn',
    statement:
      'The fence row is part of the local transaction of Try, so a Try that fails after an external side effect leaves no row, and Cancel treats it as an empty rollback.',
    violates: SIDE_EFFECTS_CANCELLED,
    source: 'apache/incubator-seata#6374, #4530',
    overrides: () => ({ fencesFirst: false }),
    search: {
      nodes: 2,
      scenario: 'none',
      durationMs: 300,
    },
    check: {
      nodes: 1,
      bounds: { timeoutsMax: 1 },
      operations: [[{ kind: 'reserve', key: 0, value: 1 }]],
      steps: 5,
    },
  },
  {
    name: 'tcc-no-suspension',
    statement:
      'A Cancel that finds no row does not write one, so a later Try makes a reservation that is never released (a Try times out at the first retry).',
    violates: ALL_OR_NONE,
    source: 'Apache Seata, fence status 4 (suspended)',
    overrides: () => ({ tryRounds: 0, suspends: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      durationMs: 300,
    },
  },
  {
    name: 'tcc-no-empty-rollback',
    statement: 'A Cancel for a transaction that was never tried fails, and is retried forever.',
    violates: EVERY_TRANSACTION_ENDS,
    source: 'apache/incubator-seata-go#685',
    overrides: () => ({ allowsEmptyRollback: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      scenario: 'none',
      // A Try is lost until it times out, so its Cancel reaches a branch that has no record of it.
      network: { lossProbability: 0.2 },
      durationMs: 300,
      settleMs: 1000,
    },
  },
];
