/** Causes and next steps for specific messages of Kafka. */
import type { Explanation } from '../../../engines/logs/event.ts';
import { PREVENTS_STARTUP } from '../log-causes.ts';

export const MIN_ISR: Explanation = {
  mode: 'quorum_loss',
  cause:
    'reported that writes with acks=all were rejected, because a partition had fewer in-sync replicas than min.insync.replicas',
  confirmWith:
    'that partition in `kafka-topics --describe`: either its replication factor is below min.insync.replicas, or replicas are down or behind',
};

export const TOO_FEW_BROKERS: Explanation = {
  mode: 'configuration_mistake',
  isFinding: true,
  cause: 'could not create an internal topic, because fewer brokers were alive than its replication factor',
  confirmWith:
    'whether brokers are down or still starting; a smaller cluster needs a lower value of the setting that the line names',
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
  confirmWith:
    "the broker's log, and whether security.protocol matches the listener; a proxy or a network error has the same effect",
};

export const CLIENT_CONNECTION: Explanation = {
  mode: 'network_partition',
  cause: 'could not connect to a broker as a client',
  confirmWith:
    'whether the broker is running, and whether the client can reach the address in the line, which comes from bootstrap.servers for a negative node id and otherwise from advertised.listeners',
};

export const OFFLINE_PARTITION: Explanation = {
  mode: 'no_failover',
  replaces: 'quorum_loss',
  cause: 'could not elect a leader for a partition, because none of its eligible replicas was alive',
  confirmWith:
    'the ISR in `kafka-topics --describe`, and whether those brokers can be restarted; an unclean election loses records',
};

export const KRAFT_CLUSTER_ID: Explanation = {
  mode: 'membership_mistake',
  cause: 'was rejected by a KRaft controller that has another cluster id',
};

export const NO_ZOOKEEPER: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'dcs_unavailable',
  cause: 'could not start, because its connection to ZooKeeper timed out',
  confirmWith: 'zookeeper.connect, name resolution and the firewall, and whether ZooKeeper is running and has a quorum',
};

export const INVALID_RECEIVE: Explanation = {
  mode: 'configuration_mistake',
  isFinding: 'in_excerpt',
  cause: 'closed a connection whose request size exceeded its limit, usually because the client uses another protocol',
  confirmWith:
    "the client's security.protocol before you raise socket.request.max.bytes: a size near 369295616 is a TLS handshake on a plaintext listener, and 1195725856 is an HTTP GET",
};
