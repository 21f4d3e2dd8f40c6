/**
 * These tables limit the claims of a simulation. A calibrated fault gets a verdict and a time, an unmodeled fault gets
 * neither, and any other fault gets only a verdict.
 * bench/outages/simulator-score.long.test.ts compares every calibration with both sets of measurements.
 */
import type { FaultTrait } from '../../engines/simulator/faults/fault-traits.ts';
import type { FaultClass } from '../../engines/simulator/outages/fault-class.ts';
import { type Fact, fact } from '../../kernel/fact.ts';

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
  /** The product also moves its leader without a fault, so no answer may say that the leader stays. */
  readonly rebalancing?: Fact;
  /** The product that has the failure detector, if it is a component. */
  readonly detector?: string;
}

const LEADER: readonly FaultClass[] = ['leader_killed', 'leader_paused', 'leader_isolated'];
const FOLLOWER_DOWN: readonly FaultClass[] = ['follower_killed', 'follower_paused'];
const COMMON: readonly FaultClass[] = [...LEADER, ...FOLLOWER_DOWN, 'follower_isolated', 'cut_link', 'restart_all'];

export const CALIBRATIONS: Readonly<Record<string, Calibration>> = {
  etcd: {
    release: 'etcd 3.4',
    faults: COMMON,
    requires: { timers: 'etcd' },
    premise: fact(
      'https://github.com/etcd-io/raft/blob/main/raft.go',
      'A member waits one to two election timeouts, and restarts that wait on every higher term.',
    ),
  },
  patroni: {
    release: 'Patroni 4.1',
    faults: [...LEADER, 'follower_killed', 'follower_isolated', 'cut_link', 'coordinator_lost'],
    requires: { manager: 'patroni' },
    premise: fact(
      'https://github.com/patroni/patroni/blob/master/patroni/ha.py',
      'A DCS outage longer than retry_timeout demotes the primary, unless failsafe_mode is on and all members answer.',
    ),
  },
  mongodb: {
    release: 'MongoDB 8.3',
    faults: [...LEADER, ...FOLLOWER_DOWN, 'follower_isolated', 'restart_all'],
    deviation: {
      faults: ['cut_link'],
      observed:
        'when the other secondary replicated through the disconnected one, ' +
        'majority writes stalled and the primary stepped down',
    },
    requires: { timers: 'mongodb' },
    premise: fact(
      'https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/oplog_fetcher.cpp',
      'A secondary retries a silent sync source once before it chooses another.',
    ),
  },
  'redis-sentinel': {
    release: 'Valkey 9.1',
    faults: [...LEADER, ...FOLLOWER_DOWN, 'restart_all', 'empty_restart'],
    deviation: {
      faults: ['follower_isolated', 'cut_link'],
      losesWrites: true,
      observed:
        'after an earlier failover, the one Sentinel that had lost the ' +
        'primary sometimes failed over, which lost acknowledged writes',
    },
    requires: { manager: 'sentinel' },
    premise: fact(
      'https://github.com/valkey-io/valkey/blob/unstable/src/sentinel.c',
      'A primary counts as down only when a ping stays unanswered for down-after-milliseconds.',
    ),
  },
  zookeeper: {
    release: 'ZooKeeper 3.8',
    faults: COMMON,
    requires: { connections: 'true' },
    premise: fact(
      'https://github.com/apache/zookeeper/blob/master/zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Follower.java',
      'A follower abandons its leader as soon as a read from their connection fails.',
    ),
  },
  kafka: {
    release: 'Kafka 4.1',
    // After a leader loses its controller, the outage is the brokers' processing time, which the model lacks.
    faults: COMMON,
    requires: { timers: 'kraft' },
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
