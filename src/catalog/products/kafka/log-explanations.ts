/** Causes of specific messages of Kafka. */
import type { Explanation } from '../../../engines/logs/event.ts';
import { PREVENTS_STARTUP } from '../log-causes.ts';

export const MIN_ISR: Explanation = {
  mode: 'quorum_loss',
  cause:
    'reported that writes with acks=all were rejected, because a partition had fewer in-sync replicas than min.insync.replicas',
  isAmbiguous: true,
};

export const TOO_FEW_BROKERS: Explanation = {
  mode: 'configuration_mistake',
  isFinding: true,
  cause: 'could not create an internal topic, because fewer brokers were alive than its replication factor',
  isAmbiguous: true,
};

export const CLUSTER_ID: Explanation = {
  mode: 'membership_mistake',
  cause: 'refused to start, because the cluster id in its meta.properties differs from the one in ZooKeeper',
};

export const BROKER_ID: Explanation = {
  mode: 'membership_mistake',
  cause: 'refused to start, because its broker.id differs from the one in its meta.properties',
};

export const UNCLEAN_ELECTION: Explanation = {
  mode: 'data_loss_risk',
  cause: 'elected an out-of-sync replica as leader, so acknowledged records may be lost',
};

export const POLL_INTERVAL: Explanation = {
  mode: 'configuration_mistake',
  cause: 'left its consumer group because it did not poll within max.poll.interval.ms',
};

export const CLOSED_HANDSHAKE: Explanation = {
  mode: 'auth_failure',
  replaces: 'dns_failure',
  cause: 'had a connection closed during the TLS or SASL handshake',
  isAmbiguous: true,
};

export const CLIENT_CONNECTION: Explanation = {
  mode: 'network_partition',
  cause: 'could not connect to a broker as a client',
  isAmbiguous: true,
};

export const OFFLINE_PARTITION: Explanation = {
  mode: 'no_failover',
  replaces: 'quorum_loss',
  cause: 'could not elect a leader for a partition, because none of its eligible replicas was alive',
  isAmbiguous: true,
  safetyCheck: 'whether the last in-sync replicas can be restarted; an unclean election loses records',
};

export const KRAFT_CLUSTER_ID: Explanation = {
  mode: 'membership_mistake',
  cause: 'was rejected by a KRaft controller that has another cluster id',
};

export const NO_ZOOKEEPER: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'dcs_unavailable',
  cause: 'could not start, because its connection to ZooKeeper timed out',
  isAmbiguous: true,
};

export const INVALID_RECEIVE: Explanation = {
  mode: 'configuration_mistake',
  isFinding: 'in_excerpt',
  cause: 'closed a connection whose request size exceeded its limit',
  isAmbiguous: true,
};
