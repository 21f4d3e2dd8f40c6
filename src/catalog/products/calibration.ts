/**
 * These tables limit the claims of a simulation. A calibrated fault gets a verdict and a time, an unmodeled fault gets
 * neither, and any other fault gets only a verdict.
 * bench/outages/simulator-score.long.test.ts compares every calibration with both sets of measurements.
 */
import type { FaultTrait } from '../../engines/simulator/faults/fault-traits.ts';
import type { FaultClass } from '../../engines/simulator/outages/fault-class.ts';
import { type Fact, fact } from '../../kernel/fact.ts';
import type { OutageError } from '../../kernel/outage.ts';

export interface Calibration {
  readonly release: string;
  readonly faults: readonly FaultClass[];
  /** Faults under which the real cluster did harm that the model lacks. A loss withholds the verdict. */
  readonly deviation?: {
    readonly faults: readonly FaultClass[];
    readonly observed: string;
    readonly losesWrites?: true;
  };
  /** The protocol settings that select the product's mechanisms. */
  readonly requires: Readonly<Record<string, string>>;
  /** The source of those mechanisms. */
  readonly premise: Fact;
  /** How writes to any server failed during a real failover. `npm run e2e -- failover-retries` records them. */
  readonly clientErrors: Readonly<Record<'killed' | 'frozen', readonly OutageError[]>> & {
    readonly recordedOn: string;
  };
  /** How the product behaves in a planned failover. */
  readonly planned: PlannedFailover;
  /** The product also moves its leader without a fault, so no answer may say that the leader stays. */
  readonly rebalancing?: Fact;
  /** The product that has the failure detector, if it is a component. */
  readonly detector?: string;
  /** The most by which a recorded failover exceeded the timeouts, rounded up. It is the servers' processing time. */
  readonly overheadMs: number;
  /** The replicated service that times the leader. Its own failover restarts that timer, and extends it by `graceMs`. */
  readonly coordinator?: { readonly leader: string; readonly detector: string; readonly graceMs: number };
}

export interface PlannedFailover {
  readonly premise: Fact;
  /** The mechanism of each operation, as a clause. Without a switchover, operators restart the leader. */
  readonly shutdown: string;
  readonly switchover?: string;
  /** The leader waits until its successor has every write, so that even asynchronous replication loses none. */
  readonly waitsForSuccessor: boolean;
}

const CLOSED: readonly OutageError[] = ['connect_failure', 'connection_reset'];
const PLANNED: readonly FaultClass[] = ['leader_stopped', 'follower_stopped', 'switchover'];
const LEADER: readonly FaultClass[] = ['leader_killed', 'leader_paused', 'leader_isolated', ...PLANNED];
const FOLLOWER_DOWN: readonly FaultClass[] = ['follower_killed', 'follower_paused'];
const COMMON: readonly FaultClass[] = [...LEADER, ...FOLLOWER_DOWN, 'follower_isolated', 'cut_link', 'restart_all'];

export const CALIBRATIONS: Readonly<Record<string, Calibration>> = {
  etcd: {
    release: 'etcd 3.4',
    clientErrors: {
      recordedOn: 'etcd 3.4.16',
      killed: [...CLOSED, 'timeout', 'unavailable'],
      frozen: ['timeout', 'unavailable'],
    },
    overheadMs: 0,
    faults: COMMON,
    requires: { timers: 'etcd' },
    planned: {
      premise: fact(
        'https://github.com/etcd-io/etcd/blob/main/server/etcdserver/server.go',
        'A leader that is stopped transfers its leadership to another voting member first.',
      ),
      shutdown: 'the leader transfers its leadership before it exits',
      switchover: 'etcdctl move-leader lets a follower catch up and start an election at once',
      waitsForSuccessor: true,
    },
    premise: fact(
      'https://github.com/etcd-io/raft/blob/main/raft.go',
      'A member waits one to two election timeouts, and restarts that wait on every higher term.',
    ),
  },
  patroni: {
    release: 'Patroni 4.1',
    clientErrors: { recordedOn: 'Patroni 5.0.0', killed: [...CLOSED, 'not_leader'], frozen: ['timeout', 'not_leader'] },
    overheadMs: 3500,
    // `Promote` in etcd's lease/lessor.go adds the election timeout to every lease.
    coordinator: { leader: 'the leader of the DCS', detector: 'etcd', graceMs: 1000 },
    faults: [...LEADER, 'follower_killed', 'follower_isolated', 'cut_link', 'coordinator_lost'],
    requires: { manager: 'patroni' },
    planned: {
      premise: fact(
        'https://github.com/patroni/patroni/blob/master/patroni/ha.py',
        'In a switchover or a shutdown, the primary stops PostgreSQL and then removes the leader key, so that no standby waits for ttl.',
      ),
      shutdown: 'the primary stops PostgreSQL and releases the leader key, and a standby is promoted',
      switchover: 'patronictl switchover stops the primary and releases the leader key, and a standby is promoted',
      waitsForSuccessor: true,
    },
    premise: fact(
      'https://github.com/patroni/patroni/blob/master/patroni/ha.py',
      'A DCS outage longer than retry_timeout demotes the primary, unless failsafe_mode is on and all members answer.',
    ),
  },
  mongodb: {
    release: 'MongoDB 8.3',
    clientErrors: {
      recordedOn: 'MongoDB 8.3.7',
      killed: [...CLOSED, 'timeout', 'not_leader'],
      frozen: ['timeout', 'not_leader'],
    },
    overheadMs: 4000,
    faults: [...LEADER, ...FOLLOWER_DOWN, 'follower_isolated', 'restart_all'],
    deviation: {
      faults: ['cut_link'],
      observed:
        'when the other secondary replicated through the disconnected one, ' +
        'majority writes stalled and the primary stepped down',
    },
    requires: { timers: 'mongodb' },
    planned: {
      premise: fact(
        'https://www.mongodb.com/docs/manual/reference/command/replSetStepDown/',
        'A primary that steps down blocks writes until an electable secondary has caught up, and then asks it to call an election at once.',
      ),
      shutdown: 'the primary steps down before it exits, and hands over to a secondary that has caught up',
      switchover: 'rs.stepDown() blocks writes until a secondary has caught up and is elected',
      waitsForSuccessor: true,
    },
    premise: fact(
      'https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/oplog_fetcher.cpp',
      'A secondary retries a silent sync source once before it chooses another.',
    ),
  },
  'redis-sentinel': {
    release: 'Valkey 9.1',
    clientErrors: { recordedOn: 'Valkey 9.1.0', killed: [...CLOSED, 'not_leader'], frozen: ['timeout', 'not_leader'] },
    overheadMs: 500,
    faults: [...LEADER, ...FOLLOWER_DOWN, 'restart_all', 'empty_restart'],
    deviation: {
      faults: ['follower_isolated', 'cut_link'],
      losesWrites: true,
      observed:
        'after an earlier failover, the one Sentinel that had lost the ' +
        'primary sometimes failed over, which lost acknowledged writes',
    },
    requires: { manager: 'sentinel' },
    planned: {
      premise: fact(
        'https://valkey.io/topics/sentinel/',
        'SENTINEL FAILOVER forces a failover as if the primary were unreachable, without the agreement of the other Sentinels.',
      ),
      shutdown: 'a shutdown starts no failover',
      switchover: 'SENTINEL FAILOVER promotes a replica while the old primary still accepts writes',
      waitsForSuccessor: false,
    },
    premise: fact(
      'https://github.com/valkey-io/valkey/blob/unstable/src/sentinel.c',
      'A primary counts as down only when a ping stays unanswered for down-after-milliseconds.',
    ),
  },
  zookeeper: {
    release: 'ZooKeeper 3.8',
    clientErrors: { recordedOn: 'ZooKeeper 3.8.0', killed: CLOSED, frozen: [...CLOSED, 'timeout'] },
    overheadMs: 1000,
    faults: COMMON,
    requires: { connections: 'true' },
    planned: {
      premise: fact(
        'https://github.com/apache/zookeeper/blob/master/bin/zkServer.sh',
        'zkServer.sh stops a server with a signal, and the other servers then elect a leader as after a crash.',
      ),
      shutdown: 'the leader hands nothing over: the followers see the connection close, and elect a leader',
      waitsForSuccessor: false,
    },
    premise: fact(
      'https://github.com/apache/zookeeper/blob/master/zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Follower.java',
      'A follower abandons its leader as soon as a read from their connection fails.',
    ),
  },
  kafka: {
    release: 'Kafka 4.1',
    clientErrors: { recordedOn: 'Kafka 4.4.0', killed: [...CLOSED, 'not_leader'], frozen: ['timeout', 'not_leader'] },
    overheadMs: 1000,
    // A voter can wait for controller.quorum.election.timeout.ms after the fetch timeout.
    coordinator: { leader: 'the active controller', detector: 'kafka-kraft', graceMs: 1000 },
    // After a leader loses its controller, the outage is the brokers' processing time, which the model lacks.
    faults: COMMON,
    requires: { timers: 'kraft' },
    planned: {
      premise: fact(
        'https://kafka.apache.org/41/documentation.html#basic_ops_restarting',
        'With controlled.shutdown.enable, a broker that is stopped moves the leadership of its partitions to other replicas first.',
      ),
      shutdown: 'a controlled shutdown moves the leadership to an in-sync replica first',
      switchover: 'after a preferred leader election, acks=all can wait for a follower’s replica.fetch.backoff.ms',
      waitsForSuccessor: false,
    },
    premise: fact(
      'https://github.com/apache/kafka/blob/trunk/metadata/src/main/java/org/apache/kafka/controller/ClusterControlManager.java',
      'A killed broker cannot register again until its old session has expired.',
    ),
    rebalancing: fact(
      'https://kafka.apache.org/36/configuration/broker-configs',
      'By default, a periodic check moves the leadership of a partition back to its preferred leader.',
    ),
    detector: 'kafka-broker',
  },
};

/** The calibrated product that uses this failure detector. */
export function calibratedProductOf(detector: string): string | undefined {
  return Object.keys(CALIBRATIONS).find((id) => (CALIBRATIONS[id]?.detector ?? id) === detector);
}

/** The products whose model lacks their reaction to a fault, unless that fault is calibrated. */
export const UNMODELED_FAULTS: readonly {
  readonly trait: FaultTrait;
  readonly products: readonly string[] | 'all';
  readonly subject: string;
}[] = [
  { trait: 'disk_loss', products: 'all', subject: 'a restart with an empty disk' },
  { trait: 'clock_skew', products: ['cassandra', 'redlock'], subject: 'clock skew' },
  { trait: 'leader_restart', products: ['redis-cluster'], subject: 'the loss of unsaved writes in a restart' },
  // The leader of a lock is the client that holds it, and the other nodes store the lock.
  { trait: 'other_restart', products: ['redlock'], subject: 'the loss of unsaved locks in a restart' },
  {
    trait: 'majority_restart',
    products: ['mysql-group-replication'],
    subject: 'the restart of a majority, which may need an operator',
  },
  {
    trait: 'slow_leader_disk',
    products: ['consul', 'etcd', 'kafka', 'mongodb', 'redis-cluster', 'redis-sentinel', 'redpanda'],
    subject: 'a slow disk on the leader, which may stall writes',
  },
];
