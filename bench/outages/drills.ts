/** The clusters and faults of the outage benchmark. A fault lasts longer than the failover that it causes. */
import type { RecordedFault, RecordedProduct, Recording, RecordingSet } from './recordings.ts';

export interface DrillFault extends Pick<RecordedFault, 'kind' | 'role'> {
  readonly seconds: number;
}

export interface Drill extends Pick<Recording, 'id' | 'product' | 'settings' | 'seed'> {
  readonly nodes: number;
  readonly faults: readonly DrillFault[];
  /** The minimum time from the end of a fault to the next one. */
  readonly settleSeconds: number;
}

type Cluster = Pick<Drill, 'product' | 'nodes' | 'settings' | 'settleSeconds'>;
type Unseeded = Omit<Drill, 'seed'>;

const REPETITIONS = 3;
const RESTART_SECONDS = 3;
const NO_PERSISTENCE = { appendonly: 'no', save: '' };

export function drillsOf(set: RecordingSet): Drill[] {
  const [drills, firstSeed] = set === 'set1' ? [firstSet(), 1] : [secondSet(), 201];
  return drills.map((drill, index) => ({ ...drill, seed: firstSeed + index }));
}

function firstSet(): Unseeded[] {
  const etcd = cluster('etcd', 3, 12, { 'election-timeout': 2_000, 'heartbeat-interval': 200, 'pre-vote': false });
  const zookeeper = cluster('zookeeper', 3, 12, { tickTime: 1_000, initLimit: 10, syncLimit: 4 });
  const mongodb = cluster('mongodb', 3, 12, { electionTimeoutMillis: 4_000, write_concern: 'majority' });
  const valkey = cluster('valkey', 3, 14, { 'down-after-milliseconds': 3_000, 'failover-timeout': 10_000 });
  const patroni = cluster('patroni', 2, 25, {
    ttl: 20,
    loop_wait: 2,
    retry_timeout: 5,
    synchronous_mode: 'on',
    synchronous_mode_strict: false,
  });
  const kafka = cluster('kafka', 3, 12, {
    acks: 'all',
    'min.insync.replicas': 2,
    'broker.session.timeout.ms': 5_000,
    'broker.heartbeat.interval.ms': 1_000,
    'replica.lag.time.max.ms': 8_000,
  });
  const fenced = { 'min-replicas-to-write': 1, 'min-replicas-max-lag': 2 };
  return [
    ...[etcd, zookeeper, valkey].map((each) => inOneRun('faults', each, commonFaults(12))),
    inOneRun('faults', mongodb, commonFaults(22)),
    inOneRun('faults', kafka, [...commonFaults(15), leader('coordinator_lost', 15)]),
    ...inSeparateRuns('faults', patroni, [...commonFaults(30), leader('coordinator_lost', 30), follower('crash', 10)]),
    inOneRun('async', patroni, [leader('partition', 30), leader('coordinator_lost', 13)], { synchronous_mode: 'off' }),
    inOneRun('pre-vote', etcd, networkFaults(12), { 'pre-vote': true, logger: 'zap' }),
    inOneRun('failsafe', patroni, [leader('coordinator_lost', 30)], { failsafe_mode: true }),
    inOneRun('w1', mongodb, [leader('partition', 22)], { write_concern: 1 }),
    inOneRun('acks1', kafka, [leader('partition', 15)], { acks: 1 }),
    inOneRun('min-replicas', valkey, [leader('partition', 12)], fenced),
    ...inSeparateRuns('empty', valkey, [leader('empty_restart', 1)], NO_PERSISTENCE),
    ...[etcd, zookeeper, valkey, mongodb, kafka, patroni].map((each) => inOneRun('healthy', each, [])),
    inOneRun('followers', valkey, followerFaults(12)),
    ...[kafka, mongodb, etcd, zookeeper, valkey].map((each) =>
      inOneRun('follower-down', each, [follower('crash', 10), follower('pause', 10)]),
    ),
  ];
}

function secondSet(): Unseeded[] {
  const etcd = cluster('etcd', 5, 15, { 'election-timeout': 3_000, 'heartbeat-interval': 150, 'pre-vote': false });
  const zookeeper = cluster('zookeeper', 5, 12, { tickTime: 2_000, initLimit: 6, syncLimit: 3 });
  const mongodb = cluster('mongodb', 5, 12, { electionTimeoutMillis: 7_000, write_concern: 'majority' });
  const valkey = cluster('valkey', 5, 14, { 'down-after-milliseconds': 5_000, 'failover-timeout': 11_000 });
  const patroni = cluster('patroni', 3, 22, {
    ttl: 24,
    loop_wait: 3,
    retry_timeout: 8,
    synchronous_mode: 'on',
    synchronous_mode_strict: false,
  });
  const kafka = cluster('kafka', 4, 16, {
    acks: 'all',
    'min.insync.replicas': 2,
    'broker.session.timeout.ms': 7_000,
    'broker.heartbeat.interval.ms': 1_400,
    'replica.lag.time.max.ms': 10_000,
  });
  const fenced = { 'min-replicas-to-write': 2, 'min-replicas-max-lag': 3 };
  return [
    inOneRun('faults', kafka, [...commonFaults(19), leader('coordinator_lost', 19)]),
    inOneRun('faults', mongodb, commonFaults(25)),
    ...[valkey, etcd, zookeeper].map((each) => inOneRun('faults', each, commonFaults(15))),
    ...inSeparateRuns('faults', patroni, [...commonFaults(36), leader('coordinator_lost', 36), follower('crash', 12)]),
    inOneRun('async', patroni, [leader('partition', 36), leader('coordinator_lost', 17)], { synchronous_mode: 'off' }),
    inOneRun('pre-vote', etcd, networkFaults(15), { 'pre-vote': true, logger: 'zap' }),
    inOneRun('w1', mongodb, [leader('partition', 25)], { write_concern: 1 }),
    inOneRun('acks1', kafka, [leader('partition', 19)], { acks: 1 }),
    inOneRun('min-replicas', valkey, [leader('partition', 15)], fenced),
    ...[kafka, patroni, mongodb, zookeeper, valkey, etcd].map((each) => inOneRun('healthy', each, [])),
    ...inSeparateRuns('empty', valkey, [leader('empty_restart', 2)], NO_PERSISTENCE),
  ];
}

function cluster(product: RecordedProduct, nodes: number, settleSeconds: number, settings: Drill['settings']): Cluster {
  return { product, nodes, settleSeconds, settings };
}

function inOneRun(
  name: string,
  base: Cluster,
  faults: readonly DrillFault[],
  settings: Drill['settings'] = {},
): Unseeded {
  return {
    ...base,
    id: `${base.product}-${name}`,
    settings: { ...base.settings, ...settings },
    faults: Array.from({ length: REPETITIONS }, () => faults).flat(),
  };
}

/** Separate runs are concurrent, and a fault that erases the data cannot hide the losses of an earlier one. */
function inSeparateRuns(
  name: string,
  base: Cluster,
  faults: readonly DrillFault[],
  settings: Drill['settings'] = {},
): Unseeded[] {
  return Array.from({ length: REPETITIONS }, (_, index) => ({
    ...inOneRun(`${name}-${index + 1}`, base, [], settings),
    faults,
  }));
}

function commonFaults(seconds: number): DrillFault[] {
  const restartAll = { kind: 'restart_all', role: 'all', seconds: RESTART_SECONDS } as const;
  return [leader('crash', seconds), leader('pause', seconds), ...networkFaults(seconds), restartAll];
}

function networkFaults(seconds: number): DrillFault[] {
  return [leader('partition', seconds), ...followerFaults(seconds)];
}

function followerFaults(seconds: number): DrillFault[] {
  return [follower('partition', seconds), leader('cut_link', seconds)];
}

function leader(kind: DrillFault['kind'], seconds: number): DrillFault {
  return { kind, role: 'leader', seconds };
}

function follower(kind: DrillFault['kind'], seconds: number): DrillFault {
  return { kind, role: 'follower', seconds };
}
