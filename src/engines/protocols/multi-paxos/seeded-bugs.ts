/** The seeded bugs of Paxos, applied to Multi-Paxos. */

import { FAST_RETRY_WRITERS, partition, SHORT_TIMEOUTS, UNRELIABLE_NETWORK } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import { ANY_REPORTED, DISJOINT, FEW_PROMISES, KEPT_PROMISE, STALE_PROMISE } from '../paxos/seeded-bugs.ts';
import type { MultiPaxosConfig } from './multi-paxos-state.ts';

const PROPERTY = 'at most one value chosen per slot';

export const multiPaxosBugs: readonly SeededBug<MultiPaxosConfig>[] = [
  {
    ...ANY_REPORTED,
    statement: 'A new leader proposes the last value reported for a slot instead of the value with the highest ballot.',
    violates: PROPERTY,
    search: {
      nodes: 3,
      settings: { election_timeout_min_ms: '40', election_timeout_max_ms: '48', heartbeat_ms: '30' },
      scenario: 'none',
      network: { lossProbability: 0.35, reorderingProbability: 0.6, reorderingMs: 40 },
      durationMs: 1500,
    },
  },
  {
    ...STALE_PROMISE,
    violates: PROPERTY,
    search: {
      nodes: 3,
      settings: { election_timeout_min_ms: '20', election_timeout_max_ms: '40', heartbeat_ms: '10' },
      scenario: 'none',
      network: { ...UNRELIABLE_NETWORK, reorderingProbability: 0.6, reorderingMs: 120 },
      durationMs: 1500,
    },
  },
  {
    ...KEPT_PROMISE,
    violates: PROPERTY,
    search: {
      nodes: 5,
      settings: { ...SHORT_TIMEOUTS, ...FEW_PROMISES },
      scenario: 'none',
      // A partitioned leader is replaced, reconnects, and keeps leading as long as it receives no messages.
      faults: [200, 400, 600, 800].flatMap((atMs) => [
        partition(atMs, atMs + 100, 'leader'),
        { ...partition(atMs + 100, atMs + 149, 0), direction: 'inbound' },
      ]),
      network: { lossProbability: 0.3 },
      workload: { ...FAST_RETRY_WRITERS, thinkMs: 10 },
      durationMs: 1000,
    },
  },
  {
    ...DISJOINT,
    violates: PROPERTY,
    search: { nodes: 2, settings: SHORT_TIMEOUTS, scenario: 'none', network: UNRELIABLE_NETWORK, durationMs: 500 },
  },
];
