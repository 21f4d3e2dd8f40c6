/** The prefixes that a setting has in manifests, configuration files and environment variables. */

const COMMON = 'spec config cfg settings parameters properties';
const POSTGRESQL = 'bootstrap dcs postgresql';
const KAFKA = 'spring kafka producer topic';

/** A prefix is listed per product, because `etcd.ttl` is not the `ttl` of Patroni. */
const OWN: Readonly<Record<string, string>> = {
  akka: 'cluster.failure-detector cluster.split-brain-resolver',
  cassandra: 'scylla',
  consul: 'performance',
  corosync: 'quorum',
  elasticsearch: 'persistent transient opensearch',
  galera: 'mysqld mariadb',
  'kubernetes-lease': 'leaderElection',
  nats: 'jetstream',
  nomad: 'server',
  rabbitmq: 'arguments definition clustering',
  'redis-cluster': 'valkey',
  'redis-sentinel': 'valkey',
  tikv: 'raftstore',
  vault: 'storage raft',
  zookeeper: 'zoo',
};

/** The `sections` for `findName` and `findNamed`. They include the words of the id, as in `ETCD_ELECTION_TIMEOUT`. */
export function settingSections(productId: string): string[] {
  return [...productId.split('-'), ...[COMMON, POSTGRESQL, KAFKA, OWN[productId] ?? []].flat().join(' ').split(' ')];
}
