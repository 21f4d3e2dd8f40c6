/** The readers of the products' status output. */

import type { StatusFormat } from '../../engines/audit/status/status-format.ts';
import { TOPOLOGY_SIGNATURE } from '../../engines/audit/status/topology.ts';
import { status as cassandra } from './cassandra/status.ts';
import { status as ceph } from './ceph-mon/status.ts';
import { status as cephOsd } from './ceph-osd/status.ts';
import { status as dockerSwarm } from './docker-swarm/status.ts';
import { status as elasticsearch } from './elasticsearch/status.ts';
import { status as etcd } from './etcd/status.ts';
import { consulStatus, nomadStatus, vaultStatus } from './hashicorp-raft/status.ts';
import { status as kafka } from './kafka/status.ts';
import { status as mongodb } from './mongodb/status.ts';
import { status as nats } from './nats/status.ts';
import { status as patroni } from './patroni/status.ts';
import { status as rabbitmq } from './rabbitmq/status.ts';
import { status as redisCluster } from './redis-cluster/status.ts';
import { status as repmgr } from './repmgr/status.ts';

/** Patroni follows etcd, because it checks whether its DCS was read. */
export const STATUS_FORMATS: readonly StatusFormat[] = [
  kafka,
  elasticsearch,
  redisCluster,
  etcd,
  patroni,
  mongodb,
  vaultStatus,
  consulStatus,
  nomadStatus,
  ceph,
  cephOsd,
  cassandra,
  rabbitmq,
  dockerSwarm,
  repmgr,
  nats,
];

/** Returns the command whose output the text appears to be, if the audit reads it. */
export function statusCommandOf(text: string): string | undefined {
  const format = STATUS_FORMATS.find(({ signature }) => signature.test(text));
  return format?.commands ?? (TOPOLOGY_SIGNATURE.test(text) ? 'kubectl get' : undefined);
}
