/** The commands for the steps of a maintenance plan. Each wait uses output that the audit reads, or that a runbook checks. */

export interface Maintenance {
  /** The condition under which the restarted members are in sync, as a clause. */
  readonly inSync: string;
  /** True if each of the product's groups has one leader among its members. Otherwise, any node may lead some data. */
  readonly hasOneLeader?: true;
  /** Moves the leadership to a chosen member. */
  readonly moveLeader?: string;
  readonly addLearner?: string;
  readonly promote?: string;
  readonly remove?: string;
}

const autopilot = (program: string): string =>
  `\`${program} autopilot state\` shows every server as healthy and as a voter`;

export const MAINTENANCE: Readonly<Record<string, Maintenance>> = {
  kafka: {
    inSync:
      '`kafka-topics.sh --describe --under-replicated-partitions` prints nothing, and `kafka-metadata-quorum.sh describe --replication` shows a Lag near 0 for every voter',
  },
  etcd: {
    inSync: '`etcdctl endpoint status --cluster -w table` shows every member, with nearly the same RAFT APPLIED INDEX',
    hasOneLeader: true,
    moveLeader: '`etcdctl move-leader ID`, sent to the leader',
    addLearner:
      '`etcdctl member add NAME --learner --peer-urls URL`, and start it. Repeat the command while etcd answers "unhealthy cluster"',
    promote: '`etcdctl member promote ID`',
    remove: '`etcdctl member remove ID`. Repeat the command while etcd answers "unhealthy cluster"',
  },
  mongodb: {
    inSync: '`rs.status()` shows every member as PRIMARY, SECONDARY or ARBITER, with nearly the same optimeDate',
    hasOneLeader: true,
    moveLeader: '`rs.freeze(120)` on the other secondaries, and then `rs.stepDown()` on the primary',
    remove: '`rs.remove("HOST")`',
  },
  patroni: {
    inSync: '`patronictl list` shows every replica as streaming, with a lag near 0',
    hasOneLeader: true,
    moveLeader:
      '`patronictl switchover --candidate NAME`. In synchronous mode, the candidate must be a synchronous standby',
  },
  repmgr: {
    inSync:
      '`repmgr cluster show` shows every node as running, and `repmgr node check --replication-lag` reports OK on each standby',
    hasOneLeader: true,
    moveLeader: '`repmgr standby switchover --siblings-follow`, on that standby',
  },
  'redis-cluster': {
    inSync:
      '`redis-cli cluster nodes` shows no fail flag, and `INFO replication` shows master_link_status:up on each replica',
    hasOneLeader: true,
    moveLeader: '`CLUSTER FAILOVER` on that replica, repeated if it is not the master after 6 s',
  },
  consul: {
    inSync: autopilot('consul operator'),
    hasOneLeader: true,
    // https://github.com/hashicorp/consul/blob/v1.15.0/command/operator/raft/transferleader/transfer_leader.go
    moveLeader: '`consul operator raft transfer-leader -id=ID`',
    remove: '`consul leave`, on that server',
  },
  nomad: {
    inSync: '`nomad server members` shows every server as alive, and `nomad operator raft list-peers` as a voter',
    hasOneLeader: true,
    // https://developer.hashicorp.com/nomad/commands/operator/raft/transfer-leadership
    moveLeader: '`nomad operator raft transfer-leadership -peer-id=ID`',
    remove: '`nomad operator raft remove-peer -peer-id=ID`',
  },
  vault: {
    inSync: autopilot('vault operator raft'),
    hasOneLeader: true,
    remove: '`vault operator raft remove-peer ID`',
  },
  'docker-swarm': { inSync: '`docker node ls` shows every manager as Leader or Reachable', hasOneLeader: true },
  'ceph-mon': { inSync: '`ceph status` shows every monitor in the quorum', hasOneLeader: true },
  'ceph-osd': { inSync: '`ceph status` shows every OSD as up, and every PG as active+clean' },
  zookeeper: { inSync: '`zkServer.sh status` shows a Mode on every server', hasOneLeader: true },
  elasticsearch: { inSync: '`GET _cluster/health` shows the status green, and all nodes' },
  cassandra: { inSync: '`nodetool status` shows every node as UN' },
  rabbitmq: { inSync: '`rabbitmq-queues quorum_status QUEUE` shows every member, with nearly the same Last Log Index' },
  nats: {
    inSync:
      '`nats server report jetstream` shows every server as current, and `nats stream report` marks no replica with !',
  },
};
