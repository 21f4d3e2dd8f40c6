/** Causes and next steps for specific messages of Redis. */
import { type Explanation, isReplicating } from '../../../engines/logs/event.ts';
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
  confirmWith:
    "whether the master is running at the address that the replica uses, and the master's bind setting and firewall",
  isResolvedBy: isReplicating,
};

export const SYNC_TIMEOUT: Explanation = {
  mode: 'replica_lost',
  cause: 'timed out while it waited for a full resync from its master',
  confirmWith: "the master's log, and whether the snapshot or the network stalls for longer than repl-timeout",
};

export const SLOW_AOF: Explanation = {
  mode: 'disk_stall',
  cause: 'waited more than 2 s for an fsync of its append-only file, which can delay commands',
  confirmWith: 'the latency of that disk, and whether a snapshot or an AOF rewrite ran at that time',
};

export const CLIENT_BUFFER: Explanation = {
  mode: 'overload',
  cause: 'disconnected a client whose unread replies exceeded client-output-buffer-limit',
  confirmWith: "that client's command and flags in the line, and why it reads slowly",
};

export const MASTER_NOT_READY: Explanation = {
  mode: 'replica_lost',
  cause: 'could not sync, because its master is loading its data or is itself a disconnected replica',
  confirmWith: '`INFO replication` on that master',
  isResolvedBy: isReplicating,
};

export const SNAPSHOT_UNREADABLE: Explanation = {
  mode: 'state_transfer_failure',
  replaces: 'replica_lost',
  cause: 'could not load the snapshot that its master sent',
  confirmWith: 'the line before it, and whether the master runs a newer version with another RDB format',
};

export const SYNC_INTERRUPTED: Explanation = {
  mode: 'replica_lost',
  cause: 'lost the connection to its master during a full resync',
  confirmWith: "the master's log for an exceeded client-output-buffer-limit, a timeout or a restart",
};

export const SAVE_FAILED: Explanation = {
  mode: 'data_loss_risk',
  isFinding: true,
  cause: 'could not save its RDB snapshot; without AOF, a restart loses the writes since the last successful save',
  confirmWith:
    'the error in that line, and whether the directory is writable; if `CONFIG GET dir` or `dbfilename` is not your own setting, such as a cron directory, suspect an intrusion',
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
  cause:
    'found an incomplete command at the end of its append-only file; aof-load-truncated discards it and continues the startup',
  confirmWith:
    'the previous run for a crash, a power loss or a full disk; writes that had not reached the disk are lost, depending on appendfsync',
};

export const CORRUPT_RDB: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'disk_error',
  cause: 'could not load an RDB file, which is probably truncated or corrupt',
  confirmWith:
    'the file with `redis-check-rdb`, and the free memory; a master that starts without the file also empties its replicas',
};

export const REPLICA_BUFFER: Explanation = {
  mode: 'replication_lag',
  isFinding: true,
  cause: 'disconnected a replica whose output buffer exceeded client-output-buffer-limit',
  confirmWith: 'whether `client-output-buffer-limit replica` holds the writes of a whole full resync',
};

export const LAG_AT_SHUTDOWN: Explanation = {
  mode: 'data_loss_risk',
  replaces: 'replication_lag',
  cause: 'shut down before a replica had acknowledged all its writes',
  confirmWith: 'whether that replica was then promoted, which loses the writes that it lacks',
};
