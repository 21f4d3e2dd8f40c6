/** MySQL 5.6 to 9, MariaDB and Percona Server: process lifecycle, asynchronous replication and InnoDB. */

import { HANDLED_CONFLICT_MARKER } from '../galera/log.ts';
import { CORRUPT_PAGE, DATA_LOCKED, failedStart, INVALID_SETTING } from '../log-causes.ts';
import { PRIMARY_REPLICA } from '../name-qualifiers.ts';
import type { Product } from '../product.ts';
import { configuration } from './configuration.ts';
import * as explained from './log-explanations.ts';
import { replication } from './replication.ts';

/** The conflicts of parallel workers have their own rows. */
const ROW_CONFLICT = { explanation: explained.ROW_CONFLICT, unless: HANDLED_CONFLICT_MARKER } as const;
const SEMAPHORE = { kind: 'semaphore', explanation: explained.SEMAPHORE_WAIT } as const;

export const mysql: Product = {
  title: 'MySQL',
  aliases: ['mysqld', 'percona-server'],
  configuration,
  replication,
  log: {
    companions: ['galera', 'mysql-group-replication'],
    lacksConsensus: true,
    needsOwnProcedure: ['deadlock'],
    rows: [
      ['process_started', 'Starting MariaDB … as process'],
      ['process_started', 'starting as process'],
      ['process_started', 'mysqld_safe Starting mysqld daemon'],
      ['process_started', ': ready for connections', { kind: 'ready' }],
      ['shutdown_requested', 'Normal shutdown'],
      ['shutdown_requested', 'Received SHUTDOWN from user'],
      ['shutdown_requested', ': Shutdown complete', { kind: 'stopped' }],
      ['process_crashed', 'got signal {reason}', { kind: 'signal', unless: 'got signal 15' }],
      [
        'process_crashed',
        'InnoDB…allocate memory for the buffer pool',
        { kind: 'out_of_memory', explanation: explained.BUFFER_POOL, setting: 'innodb_buffer_pool_size' },
      ],
      ['process_crashed', 'Missing MLOG_CHECKPOINT', failedStart(explained.REDO_LOG)],
      ['process_crashed', 'redo log due to missing MLOG_CHECKPOINT', failedStart(explained.REDO_LOG)],
      ['process_crashed', '--initialize specified but the data directory has files', failedStart(explained.NOT_EMPTY)],
      ['process_crashed', 'Bad magic header in tc log', failedStart(explained.TC_LOG)],
      ['process_crashed', 'Missing FILE_CHECKPOINT', failedStart(explained.REDO_LOG)],
      ['process_crashed', "[ERROR] …unknown variable '", failedStart(INVALID_SETTING)],
      // The server retries these locks before it exits. EAGAIN is 11 on Linux and 35 on macOS.
      ['request_failed', 'Unable to lock …ibdata1…error: 11', { explanation: DATA_LOCKED }],
      ['request_failed', 'Unable to lock …ibdata1…error: 35', { explanation: DATA_LOCKED }],
      ['request_failed', "Can't lock aria control file … error: 11", { explanation: DATA_LOCKED }],
      ['process_crashed', 'Invalid MySQL server downgrade', failedStart(explained.NEWER_DATA)],
      [
        'process_crashed',
        'Different lower_case_table_names settings for server',
        failedStart(explained.TABLE_NAME_CASE),
      ],
      ['process_crashed', '[ERROR] Aborting', { kind: 'startup_failed' }],
      ['process_crashed', '[Server] Aborting', { kind: 'startup_failed' }],
      ['process_crashed', 'InnoDB: Starting crash recovery', { kind: 'recovery' }],
      ['process_crashed', 'InnoDB: Database was not shutdown normally', { kind: 'recovery' }],
      ['process_crashed', "Can't start server: Bind on TCP/IP port: {reason}", { kind: 'bind_failed' }],

      ['replica_connected', "connected to master '…@{peer}'"],
      ['replica_connected', "connected to source '…@{peer}'"],
      ['member_unreachable', "connecting to master '…@{about}' … message: {error}"],
      ['member_unreachable', "connecting to source '…@{about}' … message: {error}"],
      ['replication_error', 'with the same server_uuid/server_id as this', { explanation: explained.SHARED_ID }],
      ['replication_error', 'I/O thread stops because … have equal MySQL server', { explanation: explained.SHARED_ID }],
      ['replication_error', 'to start replication from impossible position', { explanation: explained.POSITION_AHEAD }],
      [
        'replication_error',
        'to start replication from position > file size',
        { explanation: explained.POSITION_AHEAD },
      ],
      [
        'replication_error',
        'Got fatal error 1236 from … when reading data from binary log: …Could not find first log file name',
        { kind: 'binlog_unreadable', explanation: explained.BINLOG_NOT_FOUND, setting: 'binlog_expire_logs_seconds' },
      ],
      [
        'replication_error',
        'Got fatal error 1236 from … when reading data from binary log: …purged',
        { kind: 'binlog_unreadable', setting: 'binlog_expire_logs_seconds' },
      ],
      [
        'replication_error',
        'Got fatal error 1236 from … when reading data from binary log: …exceeded max_allowed_packet',
        { kind: 'binlog_unreadable', setting: 'max_allowed_packet' },
      ],
      [
        'replication_error',
        'Got fatal error 1236 from … when reading data from binary log: {reason}',
        { kind: 'binlog_unreadable' },
      ],
      ['replica_disconnected', 'I/O thread exiting, read up to log'],
      ['replica_disconnected', 'Failed reading log event, reconnecting to retry'],
      ['apply_failed', 'Could not execute … event on table … handler error HA_ERR_FOUND_DUPP_KEY', ROW_CONFLICT],
      ['apply_failed', 'Could not execute … event on table … handler error HA_ERR_KEY_NOT_FOUND', ROW_CONFLICT],
      [
        'apply_failed',
        'failed executing transaction … handler error HA_ERR_FOUND_DUPP_KEY',
        { explanation: explained.ROW_CONFLICT },
      ],
      [
        'apply_failed',
        'failed executing transaction … handler error HA_ERR_KEY_NOT_FOUND',
        { explanation: explained.ROW_CONFLICT },
      ],
      ['apply_failed', 'Slave SQL: … Error_code: {reason}'],
      ['apply_failed', 'Replica SQL … Error_code: {reason}'],
      ['apply_failed', 'Error running query, slave SQL thread aborted'],
      ['isr_change', 'Semi-sync replication switched ON', { kind: 'isr_expand' }],
      ['isr_change', 'Semi-sync replication switched OFF', { kind: 'isr_shrink' }],
      [
        'replication_error',
        'Timeout waiting for reply of binlog',
        { kind: 'timeout', setting: 'rpl_semi_sync_source_timeout or rpl_semi_sync_master_timeout' },
      ],

      ['deadlock', 'InnoDB: Transactions deadlock detected', { explanation: explained.DEADLOCK }],
      ['deadlock', 'Deadlock found when trying to get lock'],
      [
        'lock_wait',
        'Lock wait timeout exceeded',
        { kind: 'timeout', setting: 'innodb_lock_wait_timeout, or lock_wait_timeout for a metadata lock' },
      ],
      ['lock_wait', 'A long semaphore wait', SEMAPHORE],
      ['lock_wait', 'has waited at … for {durationMs:s} seconds the semaphore', SEMAPHORE],
      [
        'slow_disk',
        'page_cleaner: 1000ms intended loop took {durationMs}ms',
        { unless: 'flushed=0', explanation: explained.PAGE_CLEANER },
      ],
      ['slow_disk', 'InnoDB: Long wait ({durationMs:s} seconds) for double-write buffer flush'],
      ['overload', 'Too many connections', { kind: 'connections', setting: 'max_connections' }],
      ['alarm_raised', 'Disk is full writing', { kind: 'disk_full' }],
      ['alarm_raised', 'No space left on device', { kind: 'disk_full' }],
      // Crash recovery logs a similar message for a torn page that it restores from the doublewrite buffer.
      ['data_inconsistency', 'Database page corruption on disk', { kind: 'checksum', explanation: CORRUPT_PAGE }],
    ],
  },
  alsoFor: { log: ['mariadb'], replication: ['mariadb'] },
  qualifiers: { all: `${PRIMARY_REPLICA} source percona`, except: 'cluster clusters ha operator' },
};
