/**
 * The parts of a replication set-up that decide what clients can see.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';

/**
 * `leaderless`: every replica takes reads and writes, as in Dynamo, Cassandra and Riak. In the others a leader orders
 * the writes and acknowledges them before any follower has them (`asynchronous`), when some have them
 * (`semi_synchronous`), when all have applied them (`synchronous`), or when a majority has them and elects the leader
 * (`consensus`: Raft, Paxos, Zab).
 */
export const REPLICATIONS = ['leaderless', 'asynchronous', 'semi_synchronous', 'synchronous', 'consensus'] as const;
export type Replication = (typeof REPLICATIONS)[number];

/**
 * Where reads go if there is a leader: to `any` replica's own copy; to the `leader`'s own copy; to a leader with a
 * `lease`; or to a leader that has `confirmed` its leadership with a majority or reads through the log.
 */
export const READ_PATHS = ['any', 'leader', 'lease', 'confirmed'] as const;
export type ReadPath = (typeof READ_PATHS)[number];

/** `background` guarantees nothing; `before_answer` writes the value back to a write quorum before the read returns. */
export const READ_REPAIRS = ['none', 'background', 'before_answer'] as const;
export type ReadRepair = (typeof READ_REPAIRS)[number];

/** What orders leaderless writes: a `wall_clock`, or a version above the highest that a read `quorum` has. */
export const VERSION_SOURCES = ['wall_clock', 'quorum'] as const;
export type VersionSource = (typeof VERSION_SOURCES)[number];

export interface SetUp {
  readonly replication: Replication;
  readonly replicas: number;
  /** Responses that a read waits for; 1 if there is a leader. */
  readonly readQuorum: number;
  /** Copies, including the leader's, before a write is acknowledged. */
  readonly writeQuorum: number;
  readonly reads: ReadPath;
  readonly readRepair: ReadRepair;
  readonly versions: VersionSource;
  /** Whether other nodes may take writes for replicas that are down. */
  readonly sloppyQuorum: boolean;
  /** Whether a session only uses replicas that have everything it read and wrote, by staying with one or by a token. */
  readonly stickySessions: boolean;
}

export type GivenSetUp = Pick<SetUp, 'replication' | 'replicas'> & {
  readonly [Name in keyof SetUp]?: SetUp[Name] | undefined;
};

/** The default of systems of each kind. */
const USUAL_READS: Readonly<Record<Replication, ReadPath>> = {
  leaderless: 'any',
  asynchronous: 'leader',
  semi_synchronous: 'leader',
  synchronous: 'leader',
  consensus: 'confirmed',
};

export function majorityOf(replicas: number): number {
  return Math.floor(replicas / 2) + 1;
}

/** Fills in what the kind of replication implies, and refuses what contradicts it. */
export function completeSetUp(given: GivenSetUp): SetUp {
  const { replicas, replication } = given;
  const hasLeader = replication !== 'leaderless';
  const { readQuorum = hasLeader ? 1 : majorityOf(replicas), writeQuorum = usualWriteQuorum(replication, replicas) } =
    given;
  refuseLargerThan(replicas, 'read_quorum', readQuorum);
  refuseLargerThan(replicas, 'write_quorum', writeQuorum);
  const setUp: SetUp = {
    replication,
    replicas,
    readQuorum,
    writeQuorum,
    reads: given.reads ?? USUAL_READS[replication],
    readRepair: given.readRepair ?? 'none',
    versions: given.versions ?? 'wall_clock',
    sloppyQuorum: given.sloppyQuorum ?? false,
    stickySessions: given.stickySessions ?? false,
  };
  if (hasLeader) refuseContradictions(setUp);
  else if (setUp.reads !== 'any')
    conflict('reads', setUp.reads, '"any": there is no leader', 'Set replication to a kind that has a leader.');
  return setUp;
}

function usualWriteQuorum(replication: Replication, replicas: number): number {
  const quorums: Readonly<Record<Replication, number>> = {
    leaderless: majorityOf(replicas),
    asynchronous: 1,
    semi_synchronous: Math.min(2, replicas),
    synchronous: replicas,
    consensus: majorityOf(replicas),
  };
  return quorums[replication];
}

function refuseLargerThan(replicas: number, path: string, quorum: number): void {
  if (quorum <= replicas) return;
  fail('input/conflict', {
    message: 'the quorum is larger than the number of replicas',
    path,
    received: `${quorum} of ${replicas} replicas`,
    expected: `1 to ${replicas}`,
    nextStep: `Give ${path}=${majorityOf(replicas)}, a majority, or raise replicas to ${quorum}.`,
  });
}

function refuseContradictions(setUp: SetUp): void {
  const { replication, replicas, writeQuorum, readQuorum } = setUp;
  const [least, most] = writeQuorumsOf(replication, replicas);
  if (writeQuorum < least || writeQuorum > most) {
    const range = least === most ? `${least}` : `${least} to ${most}`;
    conflict('write_quorum', writeQuorum, `${range} with ${replication} replication`, 'Leave write_quorum out.');
  }
  if (readQuorum > 1)
    conflict(
      'read_quorum',
      readQuorum,
      '1: a single replica answers',
      'Set reads instead: any, leader, lease or confirmed.',
    );
  if (setUp.sloppyQuorum) conflict('sloppy_quorum', true, 'false, because there is a leader', 'Leave it out.');
  if (setUp.readRepair !== 'none') {
    conflict('read_repair', setUp.readRepair, '"none", because there is a leader', 'Leave it out.');
  }
}

/** Of a set-up with a leader, the leader included. */
export function writeQuorumsOf(replication: Replication, replicas: number): readonly [least: number, most: number] {
  if (replication === 'asynchronous') return [1, 1];
  if (replication === 'synchronous') return [replicas, replicas];
  if (replication === 'consensus') return [majorityOf(replicas), replicas];
  return [Math.min(2, replicas), replicas];
}

function conflict(path: string, received: unknown, expected: string, nextStep: string): never {
  return fail('input/conflict', {
    message: 'this value does not fit the kind of replication',
    path,
    received: renderReceived(received),
    expected,
    nextStep,
  });
}
