/** Causes of specific messages of RabbitMQ. */
import type { Explanation } from '../../../engines/logs/model/event.ts';
import { PREVENTS_STARTUP } from '../log-causes.ts';

export const MEMORY_ALARM: Explanation = {
  mode: 'resource_alarm',
  cause: 'raised a memory alarm, which blocks publishers on all nodes',
  remedy: 'Drain the longest queues, or give the node more memory',
};

export const DISK_ALARM: Explanation = {
  mode: 'resource_alarm',
  cause: 'raised a disk alarm, which blocks publishers on all nodes',
  remedy: 'Free or add disk space on that node',
};

export const WAITING_FOR_TABLES: Explanation = {
  mode: 'quorum_loss',
  cause: 'waited at startup for the nodes that were still running when it stopped',
  remedy: 'Start all other nodes without waiting for this one to be ready, and check that it can reach them',
  isAmbiguous: true,
};

export const INCONSISTENT_CLUSTER: Explanation = {
  mode: 'membership_mistake',
  cause: 'reported two nodes that disagree on whether they are clustered: one was reset, removed or lost its data',
};

export const NO_SYNCHRONIZED_MIRROR: Explanation = {
  mode: 'data_loss_risk',
  cause: 'stopped a mirrored queue, because its leader shut down and no mirror was synchronized',
  remedy: "Restart the node of the queue's leader with its data",
};

export const WAL_CHECKSUM: Explanation = {
  mode: 'disk_error',
  replaces: 'data_divergence',
  cause: 'found a record with a bad checksum in its Raft write-ahead log',
  isAmbiguous: true,
};

export const PARTIAL_PARTITION: Explanation = {
  mode: 'partial_partition',
  cause: 'lost a node that another node still reached',
};

export const FEATURE_FLAG: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'configuration_mistake',
  cause: 'could not start, because a feature flag that this version requires was not enabled before the upgrade',
  remedy: 'Start the previous version, enable the feature flag, and upgrade again',
};

export const ACK_TIMEOUT: Explanation = {
  mode: 'configuration_mistake',
  isFinding: 'in_excerpt',
  cause: 'closed a channel, because a consumer did not acknowledge a delivery within consumer_timeout',
  remedy: 'Acknowledge deliveries sooner, or raise consumer_timeout above the longest processing time',
  isAmbiguous: true,
};

export const MISSED_HEARTBEATS: Explanation = {
  mode: 'symptom',
  isFinding: 'in_excerpt',
  cause: 'closed the connection of a client that sent no heartbeats',
  remedy: 'Check whether the client blocks its connection thread, or a proxy drops idle connections',
  isAmbiguous: true,
};
