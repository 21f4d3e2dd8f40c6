/** Maps a replica group to a simulated cluster: the simulator's protocol, with the sizes and timeouts of the design. */
import { protocolOfCard } from '../../../src/engines/protocols/catalog.ts';
import { stringifySettings } from '../../../src/engines/protocols/settings.ts';
import type { ReplicaGroup } from './replica-group.ts';
import type { ClusterConfig } from './simulation-request.ts';
import { gossipMsOf } from './timeouts.ts';

/** Larger groups are not simulated, so that a call takes only seconds. */
const NODES_MAX = 10;

/** Undefined if the simulator does not support this protocol or size, or if the group is too large. */
export function groupClusterConfig(group: ReplicaGroup): ClusterConfig | undefined {
  const { candidate, replicas, noticeMs, oneWayMs } = group;
  const protocol = protocolOfCard(candidate.id);
  if (protocol === undefined || replicas > NODES_MAX) return undefined;
  const cluster = candidate.clusterConfig?.({ ...group, nodes: replicas, gossipMs: gossipMsOf(oneWayMs) });
  return (
    cluster && {
      ...cluster,
      protocol: protocol.name,
      settings: stringifySettings(cluster.settings),
      noticeMs,
      oneWayMs,
    }
  );
}
