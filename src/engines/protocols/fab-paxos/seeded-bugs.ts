/** Seeded bugs for FaB Paxos. */
import type { SeededBug } from '../kit/seeded-bug.ts';
import type { FabConfig } from './fab-paxos-state.ts';

export const fabPaxosBugs: readonly SeededBug<FabConfig>[] = [
  {
    name: 'vouches-by-paper-rule',
    statement:
      'A certificate vouches for a value only if no other value appears in ⌈(n - f + 1)/2⌉ of its reports or has a commit proof. If two values qualify, it vouches for none.',
    violates: 'eventual decision',
    source: 'Abraham, Gueta, Malkhi, Alvisi, Kotla, Martin, arXiv:1712.01367, §3',
    overrides: () => ({ vouching: 'no_other_value' }),
    search: {
      nodes: 4,
      // Allows two leaders after the equivocating one. Without the bug, the first of them decides in tens of
      // milliseconds.
      settings: { byzantine_nodes: '1', view_timeout_ms: '50' },
      scenario: 'none',
      workload: { readFraction: 0 },
      durationMs: 250,
      settleMs: 100,
    },
    check: 'progress requires a timely network; without a clock, even the correct protocol can replace leaders forever',
  },
  {
    name: 'vouches-without-commit-proofs',
    statement: 'The commit proofs in a certificate are ignored, as in basic FaB, where t = f.',
    violates: 'at most one value chosen',
    source: 'Martin, Alvisi, TDSC 3(3), 2006, parameterized FaB Paxos: reports hold commit proofs',
    overrides: () => ({ vouching: 'reports_alone' }),
    search: {
      nodes: 4,
      settings: { byzantine_nodes: '1', view_timeout_ms: '10' },
      scenario: 'none',
      workload: { readFraction: 0, clients: 5, thinkMs: 5 },
      durationMs: 200,
    },
  },
];
