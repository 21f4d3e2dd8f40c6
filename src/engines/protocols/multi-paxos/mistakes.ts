/**
 * How the known mistakes of Paxos show in Multi-Paxos.
 */
import type { Mistake } from '../kit/mistake.ts';
import { cut, HASTY, IMPATIENT_WRITERS, UNRULY } from '../kit/trouble.ts';
import { ANY_REPORTED, DISJOINT, FEW_PROMISES, KEPT_PROMISE, STALE_PROMISE } from '../paxos/mistakes.ts';
import type { MultiPaxosConfig } from './multi-paxos-state.ts';

const breaks = 'at most one value chosen per slot';

export const multiPaxosMistakes: readonly Mistake<MultiPaxosConfig>[] = [
  {
    ...ANY_REPORTED,
    statement: 'A new leader proposes the value reported last for a slot, not the one of the highest ballot.',
    breaks,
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
    breaks,
    search: {
      nodes: 3,
      settings: { election_timeout_min_ms: '20', election_timeout_max_ms: '40', heartbeat_ms: '10' },
      scenario: 'none',
      network: { ...UNRULY, reorderingProbability: 0.6, reorderingMs: 120 },
      durationMs: 1500,
    },
  },
  {
    ...KEPT_PROMISE,
    breaks,
    search: {
      nodes: 5,
      settings: { ...HASTY, ...FEW_PROMISES },
      scenario: 'none',
      // A leader that is cut off is replaced, comes back, and goes on for as long as it hears of nobody.
      faults: [200, 400, 600, 800].flatMap((atMs) => [
        cut(atMs, atMs + 100, 'leader'),
        { ...cut(atMs + 100, atMs + 149, 0), direction: 'inbound' },
      ]),
      network: { lossProbability: 0.3 },
      workload: { ...IMPATIENT_WRITERS, thinkMs: 10 },
      durationMs: 1000,
    },
  },
  {
    ...DISJOINT,
    breaks,
    search: { nodes: 2, settings: HASTY, scenario: 'none', network: UNRULY, durationMs: 500 },
  },
];
