/**
 * Redis and Valkey 2.8 to 8: process lifecycle, replication and persistence. Messages use "slave" before version 5 and
 * "replica" since.
 */
import type { FormatRow } from '../../../engines/logs/model/log-format.ts';
import { ALLOCATION_FAILED, failedStart, INVALID_SETTING } from '../log-causes.ts';
import type { Product } from '../product.ts';
import * as explained from './log-explanations.ts';

const SAVE_FAILED = { kind: 'save_failed', explanation: explained.SAVE_FAILED } as const;
const AOF_TAIL = { explanation: explained.INCOMPLETE_AOF_TAIL } as const;

// https://redis.io/docs/latest/develop/reference/errors/common/noreplicas/
const LIMIT_LOSS = 'Replay the missing writes from the clients, and set min-replicas-to-write to limit such a loss';

export const redis: Product = {
  title: 'Redis',
  aliases: ['valkey', 'redis-server'],
  log: {
    companions: ['redis-sentinel', 'redis-cluster'],
    lacksConsensus: true,
    needsOwnProcedure: ['node_crash', 'split_brain', 'output_buffer_exceeded'],
    failover: {
      with: 'redis-sentinel',
      except: ['redis-cluster'],
      takeover: 'promotion',
      incumbent: 'view_change:monitor_started',
      resumes: 'process_started:ready',
      timedOut: 'suspected_down:master',
      discards: ['resync:full_resync'],
    },
    remedies: {
      // https://github.com/redis/redis/issues/1297
      empty_restart: 'Restore a backup. Then enable persistence on the master, or delay its restart until a failover',
      lost_writes: LIMIT_LOSS,
      split_brain: LIMIT_LOSS,
      output_buffer_exceeded: 'Raise client-output-buffer-limit for replicas to hold the writes of one full resync',
    },
    rows: withValkeyWording([
      ['identity', 'Running mode=…, port={self}'],
      ['process_started', 'Redis is starting'],
      ['process_started', 'Valkey is starting'],
      ['process_started', 'Server started, Redis version'],
      ['process_started', '* Ready to accept connections', { kind: 'ready' }],
      ['process_started', 'The server is now ready to accept connections', { kind: 'ready' }],
      ['data_loaded', 'DB loaded from disk', { kind: 'snapshot' }],
      ['data_loaded', 'DB loaded from'],
      ['shutdown_requested', 'User requested shutdown'],
      ['shutdown_requested', 'is now ready to exit, bye bye', { kind: 'stopped' }],
      ['process_crashed', 'crashed by signal: {reason}', { kind: 'signal' }],
      ['process_crashed', '=== ASSERTION FAILED', { kind: 'assertion' }],
      ['process_crashed', 'Guru Meditation: {reason}', { kind: 'panic' }],
      ['process_crashed', 'Out Of Memory allocating', { kind: 'out_of_memory', explanation: ALLOCATION_FAILED }],
      ['process_crashed', 'FATAL CONFIG FILE ERROR', failedStart(INVALID_SETTING)],
      ['process_crashed', 'Bad file format reading the append only file', failedStart(explained.CORRUPT_AOF)],
      [
        'process_crashed',
        'Unexpected end of file reading the append only file',
        { ...failedStart(explained.TRUNCATED_AOF), setting: 'aof-load-truncated' },
      ],
      ['process_crashed', 'Fatal error: the truncated file is not the last file', failedStart(explained.CORRUPT_AOF)],
      ['log_truncated', 'short read while loading the AOF file', AOF_TAIL],
      ['log_truncated', 'loaded anyway because aof-load-truncated is enabled', AOF_TAIL],
      // A replica that receives such a file from its master may keep running.
      ['request_failed', "Can't handle RDB format version", { explanation: explained.RDB_VERSION }],
      ['request_failed', 'Short read or OOM loading DB', { explanation: explained.CORRUPT_RDB }],
      ['process_crashed', 'Fatal error loading the DB', { kind: 'startup_failed' }],
      ['process_crashed', "Can't open the append-only file: {reason}", { kind: 'startup_failed' }],
      ['process_crashed', 'Failed listening on port {reason}', { kind: 'bind_failed' }],
      // The default IPv6 address is optional.
      [
        'process_crashed',
        'Could not create server TCP listening socket {reason}',
        { kind: 'bind_failed', unless: 'socket ::' },
      ],

      // Role changes. A message caused by a client command includes the address at which the client reached this node.
      ['promotion', 'MASTER MODE enabled … laddr={self} '],
      ['promotion', 'MASTER MODE enabled'],
      ['promotion', 'Setting secondary replication ID to'],
      ['leader_stepped_down', 'Before turning into a …, using my', { kind: 'demotion' }],
      // Sentinel names its connections.
      ['became_follower', 'REPLICAOF {about} enabled … laddr={self} …name= age=', { kind: 'unnamed_client' }],
      ['became_follower', 'REPLICAOF {about} enabled … name= age=', { kind: 'unnamed_client' }],
      ['became_follower', 'SLAVE OF {about} enabled … name= age=', { kind: 'unnamed_client' }],
      ['became_follower', 'REPLICAOF {about} enabled … laddr={self} '],
      ['became_follower', 'REPLICAOF {about} enabled'],
      ['became_follower', 'SLAVE OF {about} enabled'],
      ['leadership_transfer', 'FAILOVER requested to {about}'],
      ['failover_aborted', 'FAILOVER to … aborted: {reason}'],

      // Logged by a replica about its master.
      ['replica_connected', 'MASTER <-> … sync started', { kind: 'replication_connecting' }],
      ['replica_connected', 'MASTER <-> … sync: Finished with success'],
      ['resync', 'Full resync from master', { kind: 'full_resync' }],
      ['resync', 'Successful partial resynchronization with master', { kind: 'partial_resync' }],
      ['leader_lost', 'Connection with master lost', { kind: 'replication_link_lost' }],
      ['leader_lost', 'MASTER timeout: no data nor PING received', { kind: 'timeout', setting: 'repl-timeout' }],
      [
        'replication_error',
        'Error condition on socket for SYNC: {error}',
        { explanation: explained.MASTER_UNREACHABLE },
      ],
      ['replication_error', 'Unable to connect to MASTER: {error}'],
      ['replication_error', 'Unable to AUTH to MASTER: -Reading from master: {error}'],
      [
        'replication_error',
        'Unable to AUTH to MASTER: {reason}',
        { kind: 'auth', explanation: explained.MASTER_AUTH, setting: 'masterauth' },
      ],
      ['replication_error', 'Timeout connecting to the MASTER', { kind: 'timeout', setting: 'repl-timeout' }],
      [
        'replication_error',
        'Timeout receiving bulk data from MASTER',
        { kind: 'timeout', explanation: explained.SYNC_TIMEOUT, setting: 'repl-timeout' },
      ],
      ['replication_error', "Error reply to PING from master: '{error}"],
      [
        'replication_error',
        'I/O error trying to sync with MASTER: {error}',
        { explanation: explained.SYNC_INTERRUPTED },
      ],
      ['replication_error', 'I/O error reading bulk count from MASTER: {error}'],
      ['replication_error', 'I/O error writing to MASTER: {error}'],
      ['replication_error', 'Sending command to master in replication handshake: {error}'],
      [
        'replication_error',
        'MASTER aborted replication with an error: {error}',
        { explanation: explained.MASTER_AUTH, setting: 'masterauth' },
      ],
      [
        'replication_error',
        'Master is currently unable to PSYNC but should be in the future: {reason}',
        { explanation: explained.MASTER_NOT_READY },
      ],
      ['replication_error', 'Master did not respond to command during SYNC handshake', { kind: 'timeout' }],
      [
        'replication_error',
        'Failed trying to load the MASTER synchronization DB {reason}',
        { explanation: explained.SNAPSHOT_UNREADABLE },
      ],
      [
        'replication_error',
        'Partial resynchronization not possible (no cached master)',
        { kind: 'partial_resync_refused' },
      ],

      // Logged by a master about its replicas.
      ['replica_connected', 'Synchronization with replica {about} succeeded'],
      ['replica_connected', 'Synchronization with slave {about} succeeded'],
      ['resync', 'Full resync requested by replica {about}', { kind: 'full_resync' }],
      ['resync', 'Full resync requested by slave {about}', { kind: 'full_resync' }],
      ['resync', 'Partial resynchronization request from {about} accepted', { kind: 'partial_resync' }],
      ['resync', 'Starting BGSAVE for SYNC', { kind: 'snapshot_started' }],
      ['replication_error', 'Partial resynchronization not accepted: {reason}', { kind: 'partial_resync_refused' }],
      [
        'replication_error',
        'Unable to partial resync with replica {about} for lack of backlog',
        { kind: 'partial_resync_refused', setting: 'repl-backlog-size' },
      ],
      [
        'replication_error',
        'Unable to partial resync with slave {about} for lack of backlog',
        { kind: 'partial_resync_refused', setting: 'repl-backlog-size' },
      ],
      ['replication_error', 'SYNC failed. {reason}'],
      ['replication_error', 'BGSAVE for replication failed'],
      [
        'replication_error',
        'Lagging replica {about} reported offset',
        { kind: 'catchup_stalled', explanation: explained.LAG_AT_SHUTDOWN },
      ],
      ['replica_disconnected', 'Connection with replica {about} lost'],
      ['replica_disconnected', 'Connection with replica client id'],
      ['replica_disconnected', 'Connection with slave {about} lost'],
      [
        'replica_disconnected',
        'Disconnecting timedout replica … sync): {about}',
        { kind: 'timeout', setting: 'repl-timeout' },
      ],
      ['replica_disconnected', 'Disconnecting timedout slave: {about}', { kind: 'timeout', setting: 'repl-timeout' }],
      [
        'replica_disconnected',
        'Client …addr={about}:… flags=S … overcoming of output buffer limits',
        { kind: 'output_buffer_exceeded', setting: 'client-output-buffer-limit replica' },
      ],
      // People often redact the address.
      [
        'replica_disconnected',
        'flags=S … overcoming of output buffer limits',
        { explanation: explained.REPLICA_BUFFER },
      ],
      [
        'overload',
        'Client …addr={about} … overcoming of output buffer limits',
        { kind: 'slow_consumer', explanation: explained.CLIENT_BUFFER },
      ],

      [
        'slow_disk',
        'Asynchronous AOF fsync is taking too long',
        { kind: 'disk_stall', explanation: explained.SLOW_AOF, setting: 'appendfsync' },
      ],
      ['process_pause', 'WATCHDOG TIMER EXPIRED'],
      ['alarm_raised', 'No space left on device', { kind: 'disk_full' }],
      [
        'alarm_raised',
        "Can't save in background: fork: Cannot allocate memory",
        { kind: 'memory', explanation: explained.FORK_FAILED, setting: 'vm.overcommit_memory' },
      ],
      ['request_failed', 'Failed saving the DB: {reason}', SAVE_FAILED],
      ['request_failed', 'Failed opening .rdb for saving: {reason}', SAVE_FAILED],
      ['request_failed', 'Failed opening the …RDB file … for saving: {reason}', SAVE_FAILED],
      ['request_failed', "Error trying to save the DB, can't exit", { kind: 'shutdown_failed' }],
      ['alarm_cleared', 'AOF write error looks solved', { kind: 'disk' }],
      [
        'overload',
        'Accepting client connection: accept: Too many open files',
        { kind: 'fd_exhausted', setting: 'ulimit -n' },
      ],
    ]),
  },
};

/** Valkey logs "primary" where Redis logs "master". */
function withValkeyWording(rows: readonly FormatRow[]): readonly FormatRow[] {
  return rows.flatMap((row): readonly FormatRow[] => {
    const [type, match, constants = {}] = row;
    const reworded = match.replace('MASTER', 'PRIMARY').replace('Master', 'Primary').replace('master', 'primary');
    return reworded === match ? [row] : [row, [type, reworded, constants]];
  });
}
