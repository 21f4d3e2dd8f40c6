/** Seeded bugs for Raft. Each replaces one of the rules in `rules.ts`, or forces an unsafe setting. */
import type { Fault } from '../kit/fault.ts';
import {
  crash,
  every,
  ONE_MESSAGE_PER_LINK,
  partition,
  READ,
  SHORT_TIMEOUTS,
  TWO_WRITES,
  UNRELIABLE_NETWORK,
  WRITE,
} from '../kit/search-presets.ts';
import type { SearchWorkload, SeededBug } from '../kit/seeded-bug.ts';
import { changeTo, withVoters } from './membership.ts';
import { emptyLog } from './raft.ts';
import { lastIndexOf, type RaftLog, termAt } from './raft-log.ts';
import type { AppendEntries, RaftConfig, RaftRules } from './raft-state.ts';
import { isStored, replaceFrom } from './replication.ts';
import { RULES } from './rules.ts';

/** Builds the overrides that replace some rules and, optionally, settings. */
const withRules =
  (rules: Partial<RaftRules>, settings: Partial<RaftConfig> = {}) =>
  (): Partial<RaftConfig> => ({ ...settings, rules: { ...RULES, ...rules } });

/** Discards everything after `prevLogIndex`, even if the message is stale. */
function appendAlwaysTruncating(log: RaftLog, { prevLogIndex, entries }: AppendEntries): RaftLog {
  const skip = Math.max(0, log.snapshotIndex - prevLogIndex);
  if (lastIndexOf(log) === prevLogIndex && entries.length === 0) return log;
  return replaceFrom(log, prevLogIndex + 1 + skip, entries.slice(skip));
}

/** Writers quickly abandon an unresponsive leader, while readers stay with a leader that still responds. */
const STALE_READERS: SearchWorkload = {
  clients: 6,
  thinkMs: 15,
  readFraction: 0.92,
  keys: 1,
  retry: { timeoutMs: 100, initialDelayMs: 5, maxDelayMs: 50 },
};

export const raftBugs: readonly SeededBug<RaftConfig>[] = [
  {
    name: 'commits-earlier-terms',
    statement: 'The leader commits an entry of an earlier term by counting replicas.',
    violates: 'leader completeness',
    source: 'raft-fig8-commit-old-term: Raft paper, section 5.4.2 and Figure 8; logcabin issue 44',
    overrides: withRules({
      beginTerm: (log) => log,
      mayCommit: ({ membership }, matchIndex, index) => isStored(membership, matchIndex, index),
    }),
    search: {
      nodes: 3,
      // One entry per message; otherwise the leader's own entry would be replicated together with the older ones.
      settings: { ...SHORT_TIMEOUTS, max_entries: '1' },
      network: { ...UNRELIABLE_NETWORK, lossProbability: 0.2 },
      scenario: 'none',
      faults: every(120, 7, (atMs) => partition(atMs, atMs + 110, 'leader')),
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 4, timeoutsMax: 5, lateStepsMax: 1 },
      operations: TWO_WRITES,
      // Starts from a leader with an unreplicated write.
      firstSteps: [
        'election timer fires on n1',
        'n1 receives vote term 1 from n2; its messages are delayed',
        `client 0 sends a request to n1: ${JSON.stringify(WRITE)}`,
      ],
      violates: 'no acknowledged write is lost',
      steps: 31,
    },
  },
  {
    name: 'forgets-vote',
    statement: 'A server does not persist its vote, so after a restart it can vote again in the same term.',
    violates: 'election safety',
    source: 'raft-vote-amnesia: cornerstone issue 65; tikv issue 1610',
    overrides: withRules({ restore: (...start) => ({ ...RULES.restore(...start), votedFor: null }) }),
    search: {
      nodes: 3,
      settings: { ...SHORT_TIMEOUTS, election_timeout_max_ms: '60' },
      scenario: 'none',
      faults: every(40, 24, (atMs) => crash(atMs, atMs + 1, (atMs / 40) % 3)),
      network: UNRELIABLE_NETWORK,
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 1, timeoutsMax: 2 },
      faults: { crashes: 1 },
      steps: 8,
    },
  },
  {
    name: 'forgets-log',
    statement: 'A restarted server loses entries that it had acknowledged.',
    violates: 'leader completeness',
    source: 'raft-log-lost-on-restart: Raft paper, Figure 2, persistent state',
    overrides: withRules({
      restore: (config, durable, incarnation) => ({
        ...RULES.restore(config, durable, incarnation),
        log: emptyLog(config),
      }),
    }),
    search: {
      nodes: 3,
      settings: SHORT_TIMEOUTS,
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 2, timeoutsMax: 2 },
      faults: { crashes: 1 },
      steps: 10,
    },
  },
  {
    name: 'commit-index-regresses',
    statement: "A follower sets its commit index to the leader's value even if that is lower.",
    violates: 'commit index is monotonic',
    source: 'raft-commit-index-regresses: SandTable, EuroSys 2024, Table 2',
    overrides: withRules({ commitIndexOf: (_current, leaderCommit) => leaderCommit }),
    search: {
      nodes: 2,
      settings: SHORT_TIMEOUTS,
      network: UNRELIABLE_NETWORK,
      durationMs: 1000,
    },
    check: {
      nodes: 2,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 2 },
      operations: [[WRITE]],
      steps: 10,
    },
  },
  {
    name: 'truncates-matching-entries',
    statement: 'A delayed AppendEntries makes a follower remove matching entries.',
    violates: 'committed entries stay',
    source: 'raft-stale-append-truncates: Raft paper, section 5.3; SandTable, EuroSys 2024, Table 2',
    overrides: withRules({ append: appendAlwaysTruncating }),
    search: {
      nodes: 2,
      settings: SHORT_TIMEOUTS,
      network: UNRELIABLE_NETWORK,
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
    statement: 'A partitioned server rejoins with a high term and deposes a healthy leader.',
    violates: 'stable leader',
    source: 'raft-no-prevote-disruption: Ongaro dissertation, section 9.6',
    overrides: () => ({ preVote: false, checkQuorum: false, claimsStableLeader: true }),
    search: {
      nodes: 3,
      settings: { ...SHORT_TIMEOUTS, pre_vote: 'true', check_quorum: 'true' },
      scenario: 'none',
      faults: [partition(300, 800, 'follower')],
      durationMs: 1000,
    },
    check: 'this availability bug depends on timing, and the model has no clock',
  },
  {
    name: 'lease-trusts-clocks',
    statement:
      'A leader serves reads under a lease as long as the election timeout, with no allowance for clock drift.',
    violates: 'linearizability',
    source: 'raft-lease-read-clock-drift: Ongaro dissertation, section 6.4.1',
    overrides: withRules({ leaseMs: ({ electionTimeoutMinMs }) => electionTimeoutMinMs }, { reads: 'lease' }),
    search: {
      nodes: 3,
      // The leader's two leases are replaced at alternate heartbeats, so infrequent heartbeats let each run longer.
      settings: { reads: 'lease', max_clock_drift: '0.8', heartbeat_ms: '70', election_timeout_max_ms: '180' },
      scenario: 'none',
      faults: [
        { kind: 'clock', atMs: 250, untilMs: 800, nodes: ['leader'], rate: 0.5, jumpMs: 0 },
        partition(350, 800, 'leader'),
      ],
      workload: STALE_READERS,
      durationMs: 800,
    },
    check: 'the bug depends on clocks: without them, a lease gives no protection even if there is no drift',
  },
  {
    name: 'local-reads',
    statement: 'A leader serves reads from its local state without confirming that it is still the leader.',
    violates: 'linearizability',
    source: 'raft-local-read-stale: Raft paper, section 8',
    overrides: () => ({ reads: 'local' }),
    search: {
      nodes: 3,
      settings: SHORT_TIMEOUTS,
      scenario: 'none',
      faults: [partition(200, 600, 'leader')],
      workload: STALE_READERS,
      durationMs: 600,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 2, timeoutsMax: 2 },
      operations: [[WRITE], [READ]],
      checksHistory: true,
      steps: 12,
      isLarge: true,
    },
  },
  {
    name: 'reuses-identity',
    statement: 'A server that lost its disk rejoins under its old identity and votes.',
    violates: 'leader completeness',
    source: 'raft-identity-reuse-after-removal: Ongaro dissertation, chapter 4',
    overrides: withRules({ restore: (...start) => ({ ...RULES.restore(...start), isWiped: false }) }),
    search: {
      nodes: 3,
      settings: SHORT_TIMEOUTS,
      scenario: 'none',
      faults: [0, 1, 2].flatMap((node) => [
        crash(200 + 300 * node, 250 + 300 * node, node, true),
        partition(150 + 300 * node, 350 + 300 * node, 'follower'),
      ]),
      durationMs: 1100,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 1, timeoutsMax: 2 },
      faults: { diskLosses: 1 },
      violates: 'election safety',
      steps: 8,
    },
  },
  {
    name: 'swaps-configuration',
    statement:
      'A new configuration takes effect immediately, although its majorities may not intersect those of the old one.',
    violates: 'election safety',
    source: 'raft-naive-config-swap: Raft paper, section 6 and Figure 10',
    overrides: withRules(
      { changeTo: ({ membership }, voters) => withVoters(membership, voters, null) },
      { membership: 'joint', membershipChangesPercent: 10 },
    ),
    search: {
      nodes: 4,
      settings: SHORT_TIMEOUTS,
      correctSettings: { membership_changes_percent: '10' },
      scenario: 'none',
      // If n1 leads, it makes itself the only member while partitioned, so one vote competes with three of four.
      faults: [
        partition(250, 600, 'leader'),
        { kind: 'command', atMs: 255, nodes: ['leader'], command: { kind: 'reconfigure', nodes: [0] } },
        crash(260, 270, 'leader'),
      ],
      durationMs: 600,
    },
  },
  {
    name: 'changes-before-commit',
    statement: 'A leader starts a single-server change before it has committed an entry in its own term.',
    violates: 'leader completeness',
    source: 'raft-dev, July 2015: bug in single-server membership changes',
    overrides: withRules(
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
      // A partitioned leader removes n4. If the seed elects a successor at the right moment, that successor is
      // partitioned from half of the nodes and removes n1. The two new configurations then have disjoint majorities.
      faults: [
        partition(200, 300, 'leader'),
        { kind: 'command', atMs: 202, nodes: ['leader'], command: { kind: 'reconfigure', nodes: [0, 1, 2] } },
        { ...partition(300, 700, 0), nodes: [0, 1] },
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
    violates: 'no acknowledged write is lost',
    source: 'mongo-w1-rollback: MongoDB manual, write concern w: 1',
    overrides: withRules({
      mayCommit: ({ log, term, self }, matchIndex, index) =>
        termAt(log, index) === term && (matchIndex[self] ?? 0) >= index,
    }),
    search: {
      nodes: 3,
      settings: SHORT_TIMEOUTS,
      scenario: 'none',
      faults: [partition(200, 500, 'leader')],
      durationMs: 600,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 2, timeoutsMax: 2 },
      operations: [[WRITE]],
      violates: 'leader completeness',
      steps: 6,
    },
  },
  {
    name: 'election-below-majority',
    statement: 'A single vote is enough to elect a leader.',
    violates: 'election safety',
    source: 'elasticsearch-min-master-nodes: minimum_master_nodes below a majority',
    overrides: withRules({ isElected: ({ votes }) => votes.includes(true) }),
    search: {
      nodes: 2,
      settings: SHORT_TIMEOUTS,
      scenario: 'none',
      faults: [partition(100, 1000, 'leader')],
      durationMs: 1000,
    },
    check: {
      nodes: 2,
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 2 },
      steps: 2,
    },
  },
];
