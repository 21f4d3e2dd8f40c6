/**
 * Known mistakes in gossip of replicated data types.
 */
import type { Mistake } from '../kit/mistake.ts';
import { UNRULY } from '../kit/trouble.ts';
import type { CrdtConfig } from './crdt-gossip-state.ts';

export const crdtGossipMistakes: readonly Mistake<CrdtConfig>[] = [
  {
    name: 'crdt-op-counter-duplicate',
    statement: 'A replica adds an increment as often as it arrives (operation-based g_counter, whatever is set).',
    breaks: 'strong eventual consistency',
    source: 'sourcenetwork/defradb.rs#847',
    changes: () => ({ dataType: 'g_counter', replication: 'operation_based', appliesDuplicates: true }),
    search: {
      nodes: 2,
      right: { data_type: 'g_counter', replication: 'operation_based' },
      scenario: 'none',
      network: UNRULY,
      durationMs: 400,
    },
    check: {
      nodes: 2,
      right: { data_type: 'g_counter', replication: 'operation_based' },
      network: 'unordered_duplicating',
      bounds: { timeoutsMax: 1 },
      operations: [[{ kind: 'increment', key: 0, value: 5 }]],
      steps: 3,
    },
  },
  {
    name: 'crdt-needs-causal-delivery',
    statement:
      'A replica applies operations in the order they arrive: a removal may come before its addition (operation-based or_set, whatever is set).',
    breaks: 'strong eventual consistency',
    source: 'elem-azar-unis/CRDT-Redis#1, #2',
    changes: () => ({ dataType: 'or_set', replication: 'operation_based', appliesOnArrival: true }),
    search: {
      nodes: 3,
      right: { data_type: 'or_set', replication: 'operation_based' },
      scenario: 'none',
      network: UNRULY,
      durationMs: 500,
    },
    check: {
      nodes: 3,
      right: { data_type: 'or_set', replication: 'operation_based' },
      bounds: { timeoutsMax: 0 },
      operations: [
        [
          { kind: 'add', key: 0, value: 1 },
          { kind: 'remove', key: 0, value: 1 },
        ],
      ],
      steps: 4,
    },
  },
  {
    name: 'merge-adds',
    statement:
      'A replica adds the counters of the other to its own; a sum is not idempotent (state-based g_counter, whatever is set).',
    breaks: 'increments are counted once',
    source: 'Shapiro et al. 2011, Definition 2.3: merge computes the least upper bound',
    changes: () => ({ dataType: 'g_counter', replication: 'state_based', mergesByAdding: true }),
    search: {
      nodes: 2,
      right: { data_type: 'g_counter', replication: 'state_based' },
      scenario: 'none',
      durationMs: 400,
    },
  },
];
