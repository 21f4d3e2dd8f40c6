/**
 * Known mistakes in Paxos and Multi-Paxos: what they are, and how each shows in Paxos.
 */

import type { Mistake, Texts } from '../kit/mistake.ts';
import { ONE_EACH, UNRULY } from '../kit/trouble.ts';
import type { Command } from '../protocol.ts';
import type { PaxosConfig, PaxosSwitches } from './paxos-state.ts';

/** The protocol as published. */
export const RIGHT = { takesAnyReported: false, countsStalePromises: false, acceptKeepsPromise: false } as const;

type Known = Omit<Mistake<PaxosSwitches>, 'breaks' | 'search' | 'check'>;

export const ANY_REPORTED: Omit<Known, 'statement'> = {
  name: 'paxos-any-reported-value',
  source: 'Lamport, Paxos Made Simple, 2001, P2c',
  changes: () => ({ takesAnyReported: true }),
};

export const STALE_PROMISE: Known = {
  name: 'paxos-stale-promise-counted',
  statement: 'A promise for an older ballot of the same proposer counts for its newer ballot.',
  source: 'github.com/luohaha/MyPaxos issue 18',
  changes: () => ({ countsStalePromises: true }),
};

export const KEPT_PROMISE: Known = {
  name: 'accept-keeps-promise',
  statement: 'An acceptor that accepts in a higher ballot goes on to heed lower ballots.',
  source: 'Lamport, Paxos Made Simple, 2001, P1a',
  changes: () => ({ acceptKeepsPromise: true }),
};

export const DISJOINT_QUORUMS = 'disjoint-quorums';

/** `nodes` is in both configs. */
export const DISJOINT: Omit<Mistake<PaxosSwitches & { readonly nodes: number }>, 'breaks' | 'search'> = {
  name: DISJOINT_QUORUMS,
  statement: 'Both phases end after half of the nodes, rounded down (at least one), so that two quorums need not meet.',
  source: 'Howard, Malkhi, Spiegelman, Flexible Paxos, OPODIS 2016',
  changes: ({ nodes }) => {
    const half = Math.max(1, Math.floor(nodes / 2));
    return { quorums: { phase1: half, phase2: half } };
  },
};

/**
 * Two of five promise and four accept, so that most acceptors are asked to accept what they have promised nothing
 * about.
 */
export const FEW_PROMISES: Texts = { phase1_quorum: '2', phase2_quorum: '4' };

const breaks = 'at most one value chosen';

const TWO_PROPOSALS: readonly (readonly Command[])[] = [
  [{ kind: 'propose', value: 1 }],
  [{ kind: 'propose', value: 2 }],
];

export const paxosMistakes: readonly Mistake<PaxosConfig>[] = [
  {
    ...ANY_REPORTED,
    statement: 'A proposer adopts the value reported last, not the one of the highest ballot.',
    breaks,
    search: {
      nodes: 3,
      settings: { retry_min_ms: '20', retry_max_ms: '60' },
      network: UNRULY,
      workload: { readFraction: 0, clients: 5 },
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, termMax: 3, timeoutsMax: 1 },
      operations: TWO_PROPOSALS,
      steps: 13,
      isLarge: true,
    },
  },
  {
    ...STALE_PROMISE,
    breaks,
    search: { nodes: 3, network: UNRULY, workload: { readFraction: 0 }, durationMs: 2000 },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, termMax: 2, timeoutsMax: 1 },
      operations: TWO_PROPOSALS,
      steps: 10,
      isLarge: true,
    },
  },
  {
    ...KEPT_PROMISE,
    breaks,
    search: {
      nodes: 5,
      runsMax: 1000,
      settings: { retry_min_ms: '10', retry_max_ms: '30', ...FEW_PROMISES },
      scenario: 'none',
      network: { lossProbability: 0.4, reorderingProbability: 0.3, reorderingMs: 60 },
      workload: { readFraction: 0, clients: 5 },
      durationMs: 200,
    },
  },
  {
    ...DISJOINT,
    breaks,
    search: { nodes: 2, scenario: 'none', workload: { readFraction: 0 }, durationMs: 500 },
  },
];
