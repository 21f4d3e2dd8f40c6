/**
 * Known mistakes in try-confirm-cancel.
 */
import type { Mistake } from '../kit/mistake.ts';
import { UNRULY } from '../kit/trouble.ts';
import { ALL_OR_NONE, EVERY_TRANSACTION_ENDS, OUTSIDE_CANCELLED } from './tcc-properties.ts';
import type { TccConfig } from './tcc-types.ts';

export const tryConfirmCancelMistakes: readonly Mistake<TccConfig>[] = [
  {
    name: 'tcc-fence-same-local-txn',
    statement:
      'The fence row is part of the local transaction of Try, so a Try that fails after an outside effect leaves no row, and Cancel takes it for an empty rollback.',
    breaks: OUTSIDE_CANCELLED,
    source: 'apache/incubator-seata#6374, #4530',
    changes: () => ({ fencesFirst: false }),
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
      'A Cancel that finds no row leaves none, so the Try that comes after it reserves for good (a Try is given up at the first retry).',
    breaks: ALL_OR_NONE,
    source: 'Apache Seata, fence status 4 (suspended)',
    changes: () => ({ tryRounds: 0, suspends: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      scenario: 'none',
      network: UNRULY,
      durationMs: 300,
    },
  },
  {
    name: 'tcc-no-empty-rollback',
    statement: 'A Cancel of a transaction that was never tried is an error, and is repeated forever.',
    breaks: EVERY_TRANSACTION_ENDS,
    source: 'apache/incubator-seata-go#685',
    changes: () => ({ allowsEmptyRollback: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      scenario: 'none',
      // A Try is lost until it is given up; its Cancel then arrives at a branch that has never heard of it.
      network: { lossProbability: 0.2 },
      durationMs: 300,
      settleMs: 1000,
    },
  },
];
