/** Causes of specific messages of Cassandra and ScyllaDB. */
import type { Explanation } from '../../../engines/logs/event.ts';
import { PREVENTS_STARTUP } from '../log-causes.ts';

export const ADDRESS_EXISTS: Explanation = {
  mode: 'membership_mistake',
  cause: 'could not join as a new node, because the ring already has a node with its address',
};

export const CLUSTER_NAME: Explanation = {
  mode: 'membership_mistake',
  cause: 'received gossip from a node with another cluster_name',
};

export const UNAVAILABLE: Explanation = {
  mode: 'quorum_loss',
  cause: 'had too few live replicas for the consistency level of a request',
  isAmbiguous: true,
};

export const NO_SEED: Explanation = {
  mode: 'configuration_mistake',
  isFinding: true,
  cause: 'could not start, because no seed node answered its gossip',
  isAmbiguous: true,
};

export const OTHER_DATA_CENTER: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'configuration_mistake',
  cause: 'refused to start, because its snitch reports another data center than the one stored with its data',
};

export const SAVED_CLUSTER_NAME: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'configuration_mistake',
  cause: 'refused to start, because its cluster_name differs from the one stored with its data',
};

export const SOURCE_DOWN: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'membership_mistake',
  cause: 'could not bootstrap or move, because a replica from which it must stream is down',
};

export const CONCURRENT_JOIN: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'membership_mistake',
  cause: 'could not bootstrap, because another node was joining, leaving or moving',
};

export const LARGE_ALLOCATION: Explanation = {
  mode: 'overload',
  cause: 'made a large memory allocation',
  isAmbiguous: true,
};
