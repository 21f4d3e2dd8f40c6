/** Causes and next steps for specific messages of NATS. */
import type { Explanation } from '../../../engines/logs/event.ts';

export const RESOURCE_LIMIT: Explanation = {
  mode: 'disk_full_quota',
  cause: 'reached a configured JetStream limit on storage or memory; the disk need not be full',
};

export const ORPHANED_STREAM: Explanation = {
  mode: 'data_loss_risk',
  cause: "found a stream that the cluster's metadata does not assign to it, and deletes its copy",
};

export const SLOW_CONSUMER: Explanation = {
  mode: 'overload',
  cause: 'could not deliver messages to a connection as fast as they were published',
  confirmWith: 'the subscriber, route or network of the connection in the line',
};

export const DISABLED: Explanation = {
  mode: 'disk_error',
  cause:
    'disabled JetStream after a failed Raft write; since 2.9.16 that means a full disk, and before that any write error',
  confirmWith:
    'the "Critical write error" just before it, the server version, and the free space and inodes of store_dir',
};
