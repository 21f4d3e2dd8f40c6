/** Seeded bugs for atomic commit. */

import { crash, every } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import { AC1, AC3, AC5 } from './commit-properties.ts';
import type { CommitConfig } from './commit-types.ts';

export const twoPhaseCommitBugs: readonly SeededBug<CommitConfig>[] = [
  {
    name: '2pc-coordinator-crash-blocks',
    statement:
      'Inherent in 2PC: if the coordinator crashes after all voted yes and stays down, the participants block. The other two protocols do not.',
    violates: AC5,
    source:
      'Bernstein, Hadzilacos, Goodman 1987, section 7.4; Gray, Lamport, Consensus on Transaction Commit, TODS 2006',
    overrides: () => ({ coordinatorRecovers: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      correctSettings: { protocol: 'non_blocking' },
      scenario: 'none',
      // The coordinator is down until the end, with no time to recover. No transaction begins after the crash.
      faults: [crash(50, 2000, 2)],
      workload: { readFraction: 0, operationsMax: 8 },
      durationMs: 2000,
      settleMs: 1,
    },
    check: 'blocking violates a liveness property, which only the simulator checks',
  },
  {
    name: '2pc-decision-not-logged',
    statement:
      'The coordinator sends its commit decision without forcing it to the log, and presumes abort after a restart.',
    violates: AC1,
    source: 'Mohan, Lindsay, PODC 1983',
    overrides: () => ({ logsDecision: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      scenario: 'none',
      faults: every(100, 5, (atMs) => crash(atMs, atMs + 20, 2)),
      durationMs: 600,
    },
    check: {
      nodes: 2,
      bounds: { timeoutsMax: 1 },
      faults: { crashes: 1 },
      operations: [[{ kind: 'transaction', value: 0 }]],
      steps: 8,
    },
  },
  {
    name: 'acp-deliver-before-forward',
    statement:
      'Non-blocking commit in which a participant acts on the decision before forwarding it (sets protocol to non_blocking).',
    violates: AC1,
    source: 'tlaplus/Examples specifications/acp/ACP_NB_WRONG_TLC.tla',
    overrides: () => ({ kind: 'non_blocking', forwardsFirst: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      correctSettings: { protocol: 'non_blocking' },
      scenario: 'none',
      faults: [
        { kind: 'partition', atMs: 100, untilMs: 106, nodes: [2], direction: 'both', from: [1] },
        crash(105, 800, 2),
        // Crashes only after receiving the coordinator's message, because this protocol assumes reliable links between
        // running nodes.
        crash(109, 800, 0),
      ],
      durationMs: 800,
    },
    check:
      'this protocol treats a timeout as a crash; without a clock, timeouts fire at any time and the correct protocol fails too',
  },
  {
    name: '2pc-silence-means-yes',
    statement: 'The coordinator counts a missing vote as a yes.',
    violates: AC3,
    source: 'Bernstein, Hadzilacos, Goodman 1987, section 7.4',
    overrides: () => ({ silenceIsYes: true }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      scenario: 'none',
      network: { lossProbability: 0.1 },
      durationMs: 500,
    },
  },
];
