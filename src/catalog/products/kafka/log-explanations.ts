/** Causes of specific messages of Kafka. */
import type { Explanation } from '../../../engines/logs/model/event.ts';
import { PREVENTS_STARTUP } from '../log-causes.ts';

export const MIN_ISR: Explanation = {
  mode: 'quorum_loss',
  cause:
    'reported that writes with acks=all were rejected, because a partition had fewer in-sync replicas than min.insync.replicas',
  remedy: 'Restore the replicas that are out of sync, and check that the replication factor reaches that minimum',
  isAmbiguous: true,
};

export const TOO_FEW_BROKERS: Explanation = {
  mode: 'configuration_mistake',
  isFinding: true,
  cause: 'could not create an internal topic, because fewer brokers were alive than its replication factor',
  remedy: 'Start the missing brokers, or lower that replication factor if the cluster is meant to be this small',
  isAmbiguous: true,
};

export const CLUSTER_ID: Explanation = {
  mode: 'membership_mistake',
  cause: 'refused to start, because the cluster id in its meta.properties differs from the one in ZooKeeper',
  remedy: 'Check that it uses the right ZooKeeper path and that ZooKeeper kept its data, before you edit that file',
};

export const BROKER_ID: Explanation = {
  mode: 'membership_mistake',
  cause: 'refused to start, because its broker.id differs from the one in its meta.properties',
  remedy: "Set broker.id back to the stored id, or mount this broker's own log directory",
};

export const UNCLEAN_ELECTION: Explanation = {
  mode: 'data_loss_risk',
  cause: 'elected an out-of-sync replica as leader, so acknowledged records may be lost',
};

export const POLL_INTERVAL: Explanation = {
  mode: 'configuration_mistake',
  cause: 'left its consumer group because it did not poll within max.poll.interval.ms',
  remedy: 'Process fewer records per poll, or raise max.poll.interval.ms above the longest processing time',
};

export const CLOSED_HANDSHAKE: Explanation = {
  mode: 'auth_failure',
  replaces: 'dns_failure',
  cause: 'had a connection closed during the TLS or SASL handshake',
  remedy: "Check that the client's security protocol and credentials match those of the listener",
  isAmbiguous: true,
};

export const CLIENT_CONNECTION: Explanation = {
  mode: 'symptom',
  cause: 'could not connect to a broker as a client',
  remedy: 'Check that the broker is running, and that the client can reach the address that it advertises',
  isAmbiguous: true,
};

export const OFFLINE_PARTITION: Explanation = {
  mode: 'no_failover',
  replaces: 'quorum_loss',
  cause: 'could not elect a leader for a partition, because none of its eligible replicas was alive',
  isAmbiguous: true,
  safetyCheck: 'whether the last in-sync replicas can be restarted. An unclean election loses records',
};

export const KRAFT_CLUSTER_ID: Explanation = {
  mode: 'membership_mistake',
  cause: 'was rejected by a KRaft controller that has another cluster id',
  remedy: 'Check the controller addresses, and that all nodes were formatted with the same cluster id',
};

export const NO_ZOOKEEPER: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'dcs_unavailable',
  cause: 'could not start, because its connection to ZooKeeper timed out',
  remedy: 'Check that ZooKeeper has a quorum, and that the broker can reach the configured address',
  isAmbiguous: true,
};

export const INVALID_RECEIVE: Explanation = {
  mode: 'configuration_mistake',
  isFinding: 'in_excerpt',
  cause: 'closed a connection whose request size exceeded its limit',
  remedy: 'Check whether a client sends TLS or HTTP to a plaintext listener, before you raise the limit',
  isAmbiguous: true,
};
