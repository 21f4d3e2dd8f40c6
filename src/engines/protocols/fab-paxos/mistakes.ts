/**
 * Known mistakes in FaB Paxos.
 */
import type { Mistake } from '../kit/mistake.ts';
import type { FabConfig } from './fab-paxos-state.ts';

export const fabPaxosMistakes: readonly Mistake<FabConfig>[] = [
  {
    name: 'vouches-by-paper-rule',
    statement:
      'A certificate vouches for a value only if no other is in ⌈(n - f + 1)/2⌉ of its reports or has a commit proof there; with one of each it vouches for none.',
    breaks: 'eventual decision',
    source: 'Abraham, Gueta, Malkhi, Alvisi, Kotla, Martin, arXiv:1712.01367, §3',
    changes: () => ({ vouching: 'no_other_value' }),
    search: {
      nodes: 4,
      // Two leaders after the one that equivocates: without the mistake the first of them decides within some ten
      // milliseconds.
      settings: { byzantine_nodes: '1', view_timeout_ms: '50' },
      scenario: 'none',
      workload: { readFraction: 0 },
      durationMs: 250,
      settleMs: 100,
    },
    check:
      'it decides once the network is timely; without a clock a leader is replaced for ever, in the right form too',
  },
  {
    name: 'vouches-without-commit-proofs',
    statement:
      'A certificate is read for its reports alone, as in FaB proper, where t = f; its commit proofs count for nothing.',
    breaks: 'at most one value chosen',
    source: 'Martin, Alvisi, TDSC 3(3), 2006, parameterized FaB Paxos: reports hold commit proofs',
    changes: () => ({ vouching: 'reports_alone' }),
    search: {
      nodes: 4,
      settings: { byzantine_nodes: '1', view_timeout_ms: '10' },
      scenario: 'none',
      workload: { readFraction: 0, clients: 5, thinkMs: 5 },
      durationMs: 200,
    },
  },
];
