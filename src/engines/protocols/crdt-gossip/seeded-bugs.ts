/** Seeded bugs for CRDT gossip. */

import { UNRELIABLE_NETWORK } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import type { CrdtConfig } from './crdt-gossip-state.ts';

export const crdtGossipBugs: readonly SeededBug<CrdtConfig>[] = [
  {
    name: 'crdt-op-counter-duplicate',
    statement: 'A replica applies duplicate increments (forces an operation-based g_counter).',
    violates: 'strong eventual consistency',
    source: 'sourcenetwork/defradb.rs#847',
    overrides: () => ({ dataType: 'g_counter', replication: 'operation_based', appliesDuplicates: true }),
    search: {
      nodes: 2,
      correctSettings: { data_type: 'g_counter', replication: 'operation_based' },
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      durationMs: 400,
    },
    check: {
      nodes: 2,
      correctSettings: { data_type: 'g_counter', replication: 'operation_based' },
      network: 'unordered_duplicating',
      bounds: { timeoutsMax: 1 },
      operations: [[{ kind: 'increment', key: 0, value: 5 }]],
      steps: 3,
    },
  },
  {
    name: 'crdt-needs-causal-delivery',
    statement:
      'A replica applies operations in arrival order, so a removal may precede its addition (forces an operation-based or_set).',
    violates: 'strong eventual consistency',
    source: 'elem-azar-unis/CRDT-Redis#1, #2',
    overrides: () => ({ dataType: 'or_set', replication: 'operation_based', appliesOnArrival: true }),
    search: {
      nodes: 3,
      correctSettings: { data_type: 'or_set', replication: 'operation_based' },
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      durationMs: 500,
    },
    check: {
      nodes: 3,
      correctSettings: { data_type: 'or_set', replication: 'operation_based' },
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
    statement: 'A replica merges counters by adding them, which is not idempotent (forces a state-based g_counter).',
    violates: 'increments are counted once',
    source: 'Shapiro et al. 2011, Definition 2.3: merge computes the least upper bound',
    overrides: () => ({ dataType: 'g_counter', replication: 'state_based', mergesByAdding: true }),
    search: {
      nodes: 2,
      correctSettings: { data_type: 'g_counter', replication: 'state_based' },
      scenario: 'none',
      durationMs: 400,
    },
  },
];
