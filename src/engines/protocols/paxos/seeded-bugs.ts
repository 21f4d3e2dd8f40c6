/** Seeded bugs shared by Paxos and Multi-Paxos, and the searches that find them in single-decree Paxos. */

import { ONE_MESSAGE_PER_LINK, UNRELIABLE_NETWORK } from '../kit/search-presets.ts';
import type { SeededBug, SettingStrings } from '../kit/seeded-bug.ts';
import type { Command } from '../protocol.ts';
import type { PaxosConfig, PaxosSwitches } from './paxos-state.ts';

/** The protocol as published. */
export const NO_BUGS = { takesAnyReported: false, countsStalePromises: false, acceptKeepsPromise: false } as const;

type SharedBug = Omit<SeededBug<PaxosSwitches>, 'violates' | 'search' | 'check'>;

export const ANY_REPORTED: Omit<SharedBug, 'statement'> = {
  name: 'paxos-any-reported-value',
  source: 'Lamport, Paxos Made Simple, 2001, P2c',
  overrides: () => ({ takesAnyReported: true }),
};

export const STALE_PROMISE: SharedBug = {
  name: 'paxos-stale-promise-counted',
  statement: 'A proposer counts a promise for one of its older ballots toward its current ballot.',
  source: 'github.com/luohaha/MyPaxos issue 18',
  overrides: () => ({ countsStalePromises: true }),
};

export const KEPT_PROMISE: SharedBug = {
  name: 'accept-keeps-promise',
  statement:
    'An acceptor that accepts a higher ballot does not raise its promise, so it keeps accepting lower ballots.',
  source: 'Lamport, Paxos Made Simple, 2001, P1a',
  overrides: () => ({ acceptKeepsPromise: true }),
};

export const DISJOINT_QUORUMS = 'disjoint-quorums';

/** Requires `nodes`, which both the Paxos and the Multi-Paxos config have. */
export const DISJOINT: Omit<SeededBug<PaxosSwitches & { readonly nodes: number }>, 'violates' | 'search'> = {
  name: DISJOINT_QUORUMS,
  statement:
    'Each phase completes after replies from half of the nodes, rounded down (at least one), so two quorums may not intersect.',
  source: 'Howard, Malkhi, Spiegelman, Flexible Paxos, OPODIS 2016',
  overrides: ({ nodes }) => {
    const half = Math.max(1, Math.floor(nodes / 2));
    return { quorums: { phase1: half, phase2: half } };
  },
};

/**
 * With phase-1 quorums of two and phase-2 quorums of four among five nodes, most acceptors get accepts for ballots that
 * they never promised.
 */
export const FEW_PROMISES: SettingStrings = { phase1_quorum: '2', phase2_quorum: '4' };

const PROPERTY = 'at most one value chosen';

const TWO_PROPOSALS: readonly (readonly Command[])[] = [
  [{ kind: 'propose', value: 1 }],
  [{ kind: 'propose', value: 2 }],
];

export const paxosBugs: readonly SeededBug<PaxosConfig>[] = [
  {
    ...ANY_REPORTED,
    statement: 'A proposer adopts the last value reported instead of the value with the highest ballot.',
    violates: PROPERTY,
    search: {
      nodes: 3,
      settings: { retry_min_ms: '20', retry_max_ms: '60' },
      network: UNRELIABLE_NETWORK,
      workload: { readFraction: 0, clients: 5 },
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 3, timeoutsMax: 1 },
      operations: TWO_PROPOSALS,
      steps: 13,
      isLarge: true,
    },
  },
  {
    ...STALE_PROMISE,
    violates: PROPERTY,
    search: { nodes: 3, network: UNRELIABLE_NETWORK, workload: { readFraction: 0 }, durationMs: 2000 },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 2, timeoutsMax: 1 },
      operations: TWO_PROPOSALS,
      steps: 10,
      isLarge: true,
    },
  },
  {
    ...KEPT_PROMISE,
    violates: PROPERTY,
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
    violates: PROPERTY,
    search: { nodes: 2, scenario: 'none', workload: { readFraction: 0 }, durationMs: 500 },
  },
];
