/** Causes of specific messages of Redis. */
import type { Explanation } from '../../../engines/logs/event.ts';
import { PREVENTS_STARTUP } from '../log-causes.ts';

export const MASTER_AUTH: Explanation = {
  mode: 'auth_failure',
  cause: 'could not authenticate to its master',
};

export const FORK_FAILED: Explanation = {
  mode: 'resource_alarm',
  cause: 'could not fork for a background save, because the kernel refused the memory',
};

export const MASTER_UNREACHABLE: Explanation = {
  mode: 'replica_lost',
  cause: 'could not connect to its master',
  isAmbiguous: true,
  resolvedBy: 'replicating',
};

export const SYNC_TIMEOUT: Explanation = {
  mode: 'replica_lost',
  cause: 'timed out while it waited for a full resync from its master',
  isAmbiguous: true,
};

export const SLOW_AOF: Explanation = {
  mode: 'disk_stall',
  cause: 'waited more than 2 s for an fsync of its append-only file',
  isAmbiguous: true,
};

export const CLIENT_BUFFER: Explanation = {
  mode: 'overload',
  cause: 'disconnected a client whose unread replies exceeded client-output-buffer-limit',
  isAmbiguous: true,
};

export const MASTER_NOT_READY: Explanation = {
  mode: 'replica_lost',
  cause: 'could not sync, because its master is loading its data or is itself a disconnected replica',
  isAmbiguous: true,
  resolvedBy: 'replicating',
};

export const SNAPSHOT_UNREADABLE: Explanation = {
  mode: 'state_transfer_failure',
  replaces: 'replica_lost',
  cause: 'could not load the snapshot that its master sent',
  isAmbiguous: true,
};

export const SYNC_INTERRUPTED: Explanation = {
  mode: 'replica_lost',
  cause: 'lost the connection to its master during a full resync',
  isAmbiguous: true,
};

export const SAVE_FAILED: Explanation = {
  mode: 'data_loss_risk',
  isFinding: true,
  cause: 'could not save its RDB snapshot',
  isAmbiguous: true,
  safetyCheck: 'the error in that line; without AOF, a restart loses the writes since the last successful save',
};

export const RDB_VERSION: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'configuration_mistake',
  cause: 'could not load an RDB file in a format that its version does not support',
};

export const CORRUPT_AOF: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'disk_error',
  cause: 'could not start, because its append-only file is corrupt',
};

export const TRUNCATED_AOF: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'disk_error',
  cause: 'could not start, because its append-only file ends in an incomplete command or transaction',
};

export const INCOMPLETE_AOF_TAIL: Explanation = {
  mode: 'data_loss_risk',
  isFinding: true,
  cause: 'found an incomplete command at the end of its append-only file',
  isAmbiguous: true,
};

export const CORRUPT_RDB: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'disk_error',
  cause: 'could not load an RDB file, which is probably truncated or corrupt',
  isAmbiguous: true,
  safetyCheck: 'the file before you remove it: a master that starts without the file also empties its replicas',
};

export const REPLICA_BUFFER: Explanation = {
  mode: 'replication_lag',
  isFinding: true,
  cause: 'disconnected a replica whose output buffer exceeded client-output-buffer-limit',
  isAmbiguous: true,
};

export const LAG_AT_SHUTDOWN: Explanation = {
  mode: 'data_loss_risk',
  replaces: 'replication_lag',
  cause: 'shut down before a replica had acknowledged all its writes',
  isAmbiguous: true,
  safetyCheck: 'whether that replica was then promoted, which loses the writes that it lacks',
};
