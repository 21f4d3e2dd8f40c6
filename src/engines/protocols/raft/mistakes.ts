/**
 * Known mistakes in Raft: each replaces one of the rules (`rules.ts`), or sets what no cluster should have.
 */
import type { Fault } from '../kit/fault.ts';
import type { Mistake, SearchWorkload } from '../kit/mistake.ts';
import { crash, cut, every, HASTY, ONE_EACH, READ, TWO_WRITES, UNRULY, WRITE } from '../kit/trouble.ts';
import { changeTo, withVoters } from './membership.ts';
import { emptyLog } from './raft.ts';
import { lastIndexOf, type RaftLog, termAt } from './raft-log.ts';
import type { AppendEntries, RaftConfig, RaftRules } from './raft-state.ts';
import { isStored, replaceFrom } from './replication.ts';
import { RULES } from './rules.ts';

/** The right protocol with other rules, and perhaps other settings. */
const replacing =
  (rules: Partial<RaftRules>, settings: Partial<RaftConfig> = {}) =>
  (): Partial<RaftConfig> => ({ ...settings, rules: { ...RULES, ...rules } });

/** Whatever follows `prevLogIndex` is thrown away, although the message may be an old one. */
function appendCarelessly(log: RaftLog, { prevLogIndex, entries }: AppendEntries): RaftLog {
  const skip = Math.max(0, log.snapshotIndex - prevLogIndex);
  if (lastIndexOf(log) === prevLogIndex && entries.length === 0) return log;
  return replaceFrom(log, prevLogIndex + 1 + skip, entries.slice(skip));
}

/** Those that write give up a silent leader soon; those that read stay with one that answers. */
const STALE_READERS: SearchWorkload = {
  clients: 6,
  thinkMs: 15,
  readFraction: 0.92,
  keys: 1,
  retry: { timeoutMs: 100, initialDelayMs: 5, maxDelayMs: 50 },
};

export const raftMistakes: readonly Mistake<RaftConfig>[] = [
  {
    name: 'commits-earlier-terms',
    statement: 'The leader commits an entry of an earlier term by counting replicas.',
    breaks: 'leader completeness',
    source: 'raft-fig8-commit-old-term: Raft paper, section 5.4.2 and Figure 8; logcabin issue 44',
    changes: replacing({
      beginTerm: (log) => log,
      mayCommit: ({ membership }, matchIndex, index) => isStored(membership, matchIndex, index),
    }),
    search: {
      nodes: 3,
      // One entry at a time, or a leader's own entry travels with the older ones.
      settings: { ...HASTY, max_entries: '1' },
      network: { ...UNRULY, lossProbability: 0.2 },
      scenario: 'none',
      faults: every(120, 7, (atMs) => cut(atMs, atMs + 110, 'leader')),
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, termMax: 4, timeoutsMax: 5, lateStepsMax: 1 },
      operations: TWO_WRITES,
      // A leader has a write that nobody else has.
      firstSteps: [
        'the timer election of n1 fires',
        'n1 receives vote term 1 from n2; what it sends is late',
        `client 0 asks n1: ${JSON.stringify(WRITE)}`,
      ],
      breaks: 'no acknowledged write is lost',
      steps: 31,
    },
  },
  {
    name: 'forgets-vote',
    statement: 'A restarted server has forgotten whom it voted for, and votes again in the same term.',
    breaks: 'election safety',
    source: 'raft-vote-amnesia: cornerstone issue 65; tikv issue 1610',
    changes: replacing({ recall: (...start) => ({ ...RULES.recall(...start), votedFor: null }) }),
    search: {
      nodes: 3,
      settings: { ...HASTY, election_timeout_max_ms: '60' },
      scenario: 'none',
      faults: every(40, 24, (atMs) => crash(atMs, atMs + 1, (atMs / 40) % 3)),
      network: UNRULY,
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, termMax: 1, timeoutsMax: 2 },
      faults: { crashes: 1 },
      steps: 8,
    },
  },
  {
    name: 'forgets-log',
    statement: 'A restarted server has lost entries that it had acknowledged.',
    breaks: 'leader completeness',
    source: 'raft-log-lost-on-restart: Raft paper, Figure 2, persistent state',
    changes: replacing({
      recall: (config, durable, incarnation) => ({
        ...RULES.recall(config, durable, incarnation),
        log: emptyLog(config),
      }),
    }),
    search: {
      nodes: 3,
      settings: HASTY,
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, termMax: 2, timeoutsMax: 2 },
      faults: { crashes: 1 },
      steps: 10,
    },
  },
  {
    name: 'commit-index-regresses',
    statement: 'The commit index is set to what the leader says, even when that is less.',
    breaks: 'commit index is monotonic',
    source: 'raft-commit-index-regresses: SandTable, EuroSys 2024, Table 2',
    changes: replacing({ commitIndexOf: (_own, told) => told }),
    search: {
      nodes: 2,
      settings: HASTY,
      network: UNRULY,
      durationMs: 1000,
    },
    check: {
      nodes: 2,
      bounds: { ...ONE_EACH, termMax: 2 },
      operations: [[WRITE]],
      steps: 10,
    },
  },
  {
    name: 'truncates-matching-entries',
    statement: 'A delayed AppendEntries makes a follower remove entries that match.',
    breaks: 'committed entries stay',
    source: 'raft-stale-append-truncates: Raft paper, section 5.3; SandTable, EuroSys 2024, Table 2',
    changes: replacing({ append: appendCarelessly }),
    search: {
      nodes: 2,
      settings: HASTY,
      network: UNRULY,
      durationMs: 1000,
    },
    check: {
      nodes: 2,
      bounds: { termMax: 1, messagesPerLinkMax: 2 },
      operations: [[WRITE]],
      steps: 11,
    },
  },
  {
    name: 'no-pre-vote',
    statement: 'A server that was cut off comes back with a high term and deposes a healthy leader.',
    breaks: 'stable leader',
    source: 'raft-no-prevote-disruption: Ongaro dissertation, section 9.6',
    changes: () => ({ preVote: false, checkQuorum: false, claimsStableLeader: true }),
    search: {
      nodes: 3,
      settings: { ...HASTY, pre_vote: 'true', check_quorum: 'true' },
      scenario: 'none',
      faults: [cut(300, 800, 'follower')],
      durationMs: 1000,
    },
    check: 'availability: it is a matter of time, and the model has no clock',
  },
  {
    name: 'lease-trusts-clocks',
    statement: 'A leader serves reads under a lease as long as the election timeout, whatever its clock does.',
    breaks: 'linearizability',
    source: 'raft-lease-read-clock-drift: Ongaro dissertation, section 6.4.1',
    changes: replacing({ leaseMs: ({ electionTimeoutMinMs }) => electionTimeoutMinMs }, { reads: 'lease' }),
    search: {
      nodes: 3,
      // A leader keeps two leases, each renewed at a heartbeat: seldom heartbeats make them last.
      settings: { reads: 'lease', max_clock_drift: '0.8', heartbeat_ms: '70', election_timeout_max_ms: '180' },
      scenario: 'none',
      faults: [
        { kind: 'clock', atMs: 250, untilMs: 800, nodes: ['leader'], rate: 0.5, jumpMs: 0 },
        cut(350, 800, 'leader'),
      ],
      workload: STALE_READERS,
      durationMs: 800,
    },
    check: 'clocks: without any, a lease never protects, drift or not',
  },
  {
    name: 'local-reads',
    statement: 'A leader answers reads from its own state without asking whether it still leads.',
    breaks: 'linearizability',
    source: 'raft-local-read-stale: Raft paper, section 8',
    changes: () => ({ reads: 'local' }),
    search: {
      nodes: 3,
      settings: HASTY,
      scenario: 'none',
      faults: [cut(200, 600, 'leader')],
      workload: STALE_READERS,
      durationMs: 600,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, termMax: 2, timeoutsMax: 2 },
      operations: [[WRITE], [READ]],
      judgesHistory: true,
      steps: 12,
      isLarge: true,
    },
  },
  {
    name: 'reuses-identity',
    statement: 'A server that lost its disk comes back under its old identity and votes.',
    breaks: 'leader completeness',
    source: 'raft-identity-reuse-after-removal: Ongaro dissertation, chapter 4',
    changes: replacing({ recall: (...start) => ({ ...RULES.recall(...start), isWiped: false }) }),
    search: {
      nodes: 3,
      settings: HASTY,
      scenario: 'none',
      faults: [0, 1, 2].flatMap((node) => [
        crash(200 + 300 * node, 250 + 300 * node, node, true),
        cut(150 + 300 * node, 350 + 300 * node, 'follower'),
      ]),
      durationMs: 1100,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, termMax: 1, timeoutsMax: 2 },
      faults: { diskLosses: 1 },
      breaks: 'election safety',
      steps: 8,
    },
  },
  {
    name: 'swaps-configuration',
    statement: 'A new configuration takes effect at once, though its majorities need not meet those of the old one.',
    breaks: 'election safety',
    source: 'raft-naive-config-swap: Raft paper, section 6 and Figure 10',
    changes: replacing(
      { changeTo: ({ membership }, voters) => withVoters(membership, voters, null) },
      { membership: 'joint', membershipChangesPercent: 10 },
    ),
    search: {
      nodes: 4,
      settings: HASTY,
      right: { membership_changes_percent: '10' },
      scenario: 'none',
      // n1, when it leads, becomes the only member while the others do not hear of it: one vote against three of four.
      faults: [
        cut(250, 600, 'leader'),
        { kind: 'command', atMs: 255, nodes: ['leader'], command: { kind: 'reconfigure', nodes: [0] } },
        crash(260, 270, 'leader'),
      ],
      durationMs: 600,
    },
  },
  {
    name: 'changes-before-commit',
    statement: 'A leader changes a single server before it has committed an entry of its own term.',
    breaks: 'leader completeness',
    source: 'raft-dev, July 2015: bug in single-server membership changes',
    changes: replacing(
      { changeTo: (state, voters) => changeTo(state, voters, () => true) },
      { membership: 'single', membershipChangesPercent: 10 },
    ),
    search: {
      nodes: 4,
      settings: {
        election_timeout_min_ms: '60',
        election_timeout_max_ms: '160',
        heartbeat_ms: '20',
        membership: 'single',
        membership_changes_percent: '10',
      },
      scenario: 'none',
      // A leader that is cut off takes n4 out. Its successor is cut off from half of the nodes at once, if a seed elects
      // it just then, and takes n1 out: either change leaves a majority that needs nobody of the other's.
      faults: [
        cut(200, 300, 'leader'),
        { kind: 'command', atMs: 202, nodes: ['leader'], command: { kind: 'reconfigure', nodes: [0, 1, 2] } },
        { ...cut(300, 700, 0), nodes: [0, 1] },
        ...[305, 320, 350].map(
          (atMs): Fault => ({
            kind: 'command',
            atMs,
            nodes: [2, 3],
            command: { kind: 'reconfigure', nodes: [1, 2, 3] },
          }),
        ),
      ],
      network: { oneWayMs: 5, spreadMs: 10 },
      workload: { clients: 2, thinkMs: 60 },
      durationMs: 700,
    },
  },
  {
    name: 'acknowledges-alone',
    statement: 'The leader acknowledges a write that only it has stored.',
    breaks: 'no acknowledged write is lost',
    source: 'mongo-w1-rollback: MongoDB manual, write concern w: 1',
    changes: replacing({
      mayCommit: ({ log, term, self }, matchIndex, index) =>
        termAt(log, index) === term && (matchIndex[self] ?? 0) >= index,
    }),
    search: {
      nodes: 3,
      settings: HASTY,
      scenario: 'none',
      faults: [cut(200, 500, 'leader')],
      durationMs: 600,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, termMax: 2, timeoutsMax: 2 },
      operations: [[WRITE]],
      breaks: 'leader completeness',
      steps: 6,
    },
  },
  {
    name: 'election-below-majority',
    statement: 'One vote elects a leader.',
    breaks: 'election safety',
    source: 'elasticsearch-min-master-nodes: minimum_master_nodes below a majority',
    changes: replacing({ isElected: ({ votes }) => votes.includes(true) }),
    search: {
      nodes: 2,
      settings: HASTY,
      scenario: 'none',
      faults: [cut(100, 1000, 'leader')],
      durationMs: 1000,
    },
    check: {
      nodes: 2,
      bounds: { ...ONE_EACH, termMax: 2 },
      steps: 2,
    },
  },
];
