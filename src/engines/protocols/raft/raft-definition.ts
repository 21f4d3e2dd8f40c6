/**
 * Raft for those who run it: sizes, settings, known mistakes.
 */

import { fail, renderReceived } from '../../../kernel/failure.ts';
import { type Draw, registerWorkload } from '../definition.ts';
import { ALIKE, defineProtocol, firstNodes } from '../kit/define-protocol.ts';
import { type GroupBed, type GroupShape, LEADER_LOG, LOGGED_WRITE } from '../kit/replica-design.ts';
import { WRITE } from '../kit/trouble.ts';
import { choice, decimal, flag, integer, valuesOf } from '../settings.ts';
import { raftMistakes } from './mistakes.ts';
import { raft } from './raft.ts';
import type { RaftConfig, RaftDurable, RaftMessage, RaftState } from './raft-state.ts';
import { RULES } from './rules.ts';

const SETTINGS = {
  electionTimeoutMinMs: decimal('election_timeout_min_ms', 150, [1, 600_000])('is the shortest election timeout'),
  electionTimeoutMaxMs: decimal('election_timeout_max_ms', 300, [1, 600_000])('is the longest election timeout'),
  heartbeatMs: decimal('heartbeat_ms', 50, [1, 600_000])('is the time between heartbeats'),
  preVote: flag('pre_vote', false)('asks whether an election could be won before the term is raised'),
  checkQuorum: flag(
    'check_quorum',
    false,
  )('makes a leader step down when it hears no majority, and voters stay loyal to a leader they hear'),
  reads: choice('reads', ['log', 'read_index', 'lease', 'local'])('says how reads are served; local is wrong'),
  maxClockDrift: decimal('max_clock_drift', 0.1, [0, 0.9])('is the clock drift that leases allow for'),
  membership: choice('membership', ['joint', 'single'])('says how members change'),
  members: integer('members', 0, [0, 50])('is the number of members at the start, 0 for all nodes'),
  snapshotEntries: integer(
    'snapshot_entries',
    64,
    [1, 100_000],
  )('is the number of entries after which the log is compacted'),
  maxEntries: integer('max_entries', 64, [1, 100_000])('is the largest number of entries in one message'),
  witnesses: integer(
    'witnesses',
    0,
    [0, 25],
  )('is how many of the nodes, the last ones, vote without storing commands and never lead'),
  membershipChangesPercent: integer(
    'membership_changes_percent',
    0,
    [0, 100],
  )('is how many of a hundred client operations change the membership'),
};

export const raftDefinition = defineProtocol<RaftConfig, RaftState, RaftMessage, RaftDurable>({
  name: 'raft',
  title: 'Raft',
  description: 'Consensus by an elected leader that replicates a log (Ongaro and Ousterhout, USENIX ATC 2014).',
  card: 'raft',
  nodes: { min: 1, max: 50, standard: 5 },
  firstBounds: { timeouts: 2 },
  smallCluster: { nodes: 3, bounds: { termMax: 2, timeoutsMax: 2 }, crashes: 1, operations: [[WRITE]] },
  design: {
    ...LEADER_LOG,
    serves: ['decisions', 'copies'],
    replication: 'consensus',
    argument:
      'No two nodes apply different entries at one index. Any two majorities share a node, |Q₁| + |Q₂| > n, and a node votes once a term, so a term has one leader. Nodes vote only for a log at least as up to date as their own, so every later leader holds every committed entry.',
    bed: ({ replicas, timeouts }) => ({
      nodes: replicas,
      settings: timeouts === undefined ? {} : settingsOf(timeouts),
    }),
    write: LOGGED_WRITE,
  },
  settings: Object.values(SETTINGS),
  variants: raftMistakes,
  protocol: raft,
  configure: ({ nodes, settings }) => {
    const chosen = valuesOf(SETTINGS, settings);
    const claimsStableLeader = chosen.preVote && chosen.checkQuorum;
    return { nodes, ...chosen, members: chosen.members || nodes, claimsStableLeader, rules: RULES };
  },
  check,
  ...ALIKE,
  workload: {
    command: (draw, sequence, options, config) =>
      config.membershipChangesPercent > 0 && draw.nextInt(100) < config.membershipChangesPercent
        ? { kind: 'reconfigure', nodes: votersDrawn(draw, config) }
        : registerWorkload.command(draw, sequence, options, config),
    isWrite: ({ kind }) => kind === 'write' || kind === 'cas',
  },
  nodeMembers: ({ nodes, members, witnesses }) =>
    members === nodes && witnesses === 0
      ? {
          node: ['self', 'votedFor', 'leader', 'transferee'],
          nodes: ['voters', 'outgoing', 'learners', 'nodes'],
          byNode: ['votes', 'nextIndex', 'matchIndex', 'active', 'answeredRound'],
        }
      : undefined,
  history: () => 'linearizable',
  messagesPerOperation: ({ members }) => ({ count: 2 * (members - 1), formula: '2(n - 1)' }),
});

/** One server at a time: all, or all but one. Else any few. */
function votersDrawn(draw: Draw, { nodes, membership }: RaftConfig): readonly number[] {
  const all = firstNodes(nodes);
  if (membership === 'single') {
    const left = draw.nextInt(nodes + 1);
    return all.filter((node) => node !== left || nodes === 1);
  }
  const chosen = all.filter(() => draw.nextInt(2) === 0);
  return chosen.length === 0 ? all : chosen;
}

function settingsOf({
  election_timeout_min_ms,
  election_timeout_max_ms,
  heartbeat_interval_ms = election_timeout_min_ms / 3,
}: NonNullable<GroupShape['timeouts']>): GroupBed['settings'] {
  return { election_timeout_min_ms, election_timeout_max_ms, heartbeat_ms: heartbeat_interval_ms };
}

function check(config: RaftConfig): void {
  checkTimers(config);
  const { nodes, members, witnesses } = config;
  if (witnesses * 2 >= members && witnesses > 0)
    refuse('witnesses would be half of the voters', 'settings.witnesses', witnesses, 'fewer than half');
  if (members > nodes) refuse('more members than nodes', 'settings.members', members, `at most ${nodes}`);
}

function checkTimers({ electionTimeoutMinMs: least, electionTimeoutMaxMs: most, heartbeatMs }: RaftConfig): void {
  if (least > most)
    refuse(
      'the shortest election timeout is above the longest',
      'settings.election_timeout_min_ms',
      least,
      `at most ${most}`,
    );
  if (heartbeatMs >= least) {
    refuse(
      'followers would time out between heartbeats',
      'settings.heartbeat_ms',
      heartbeatMs,
      `below election_timeout_min_ms, ${least}`,
    );
  }
}

function refuse(message: string, path: string, received: number, expected: string): never {
  return fail('input/conflict', {
    message,
    path,
    received: renderReceived(received),
    expected,
    nextStep:
      'Give e.g. "settings":{"election_timeout_min_ms":"150","election_timeout_max_ms":"300","heartbeat_ms":"50"}.',
  });
}
