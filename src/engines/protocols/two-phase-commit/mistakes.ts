/**
 * Known mistakes in atomic commit.
 */
import type { Mistake } from '../kit/mistake.ts';
import { crash, every } from '../kit/trouble.ts';
import { AC1, AC3, AC5 } from './commit-properties.ts';
import type { CommitConfig } from './commit-types.ts';

export const twoPhaseCommitMistakes: readonly Mistake<CommitConfig>[] = [
  {
    name: '2pc-coordinator-crash-blocks',
    statement:
      'Inherent: a coordinator that crashes after all voted yes, and stays down, leaves the participants waiting; the other two protocols do not wait.',
    breaks: AC5,
    source:
      'Bernstein, Hadzilacos, Goodman 1987, section 7.4; Gray, Lamport, Consensus on Transaction Commit, TODS 2006',
    changes: () => ({ coordinatorRecovers: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      right: { protocol: 'non_blocking' },
      scenario: 'none',
      // Down to the end, and then there is no time to make up for it. No transaction begins afterwards.
      faults: [crash(50, 2000, 2)],
      workload: { readFraction: 0, operationsMax: 8 },
      durationMs: 2000,
      settleMs: 1,
    },
    check: 'blocking: a property of what comes true after faults, which the simulator judges',
  },
  {
    name: '2pc-decision-not-logged',
    statement: 'The coordinator tells its commit without forcing it to the log, and after a restart presumes abort.',
    breaks: AC1,
    source: 'Mohan, Lindsay, PODC 1983',
    changes: () => ({ logsDecision: false }),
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
      'Non-blocking commit in which a participant acts on the decision before it passes it on (sets protocol to non_blocking).',
    breaks: AC1,
    source: 'tlaplus/Examples specifications/acp/ACP_NB_WRONG_TLC.tla',
    changes: () => ({ kind: 'non_blocking', forwardsFirst: false }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      right: { protocol: 'non_blocking' },
      scenario: 'none',
      faults: [
        { kind: 'partition', atMs: 100, untilMs: 106, nodes: [2], direction: 'both', from: [1] },
        crash(105, 800, 2),
        // Late enough that it has received what the coordinator sent: a link that loses messages between nodes that are
        // up is not in this protocol's world.
        crash(109, 800, 0),
      ],
      durationMs: 800,
    },
    check:
      'timeouts mean a crash in this protocol; without a clock they come at any time, and the right form breaks too',
  },
  {
    name: '2pc-silence-means-yes',
    statement: 'The coordinator counts a missing vote as a yes.',
    breaks: AC3,
    source: 'Bernstein, Hadzilacos, Goodman 1987, section 7.4',
    changes: () => ({ silenceIsYes: true }),
    search: {
      nodes: 2,
      settings: { retry_ms: '50' },
      scenario: 'none',
      network: { lossProbability: 0.1 },
      durationMs: 500,
    },
  },
];
