/** Primary-backup replication: settings, messages, and the state of the replicas and the coordination store. */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, flag, HOUR_MS, integer } from '../settings.ts';

export const SETTINGS = {
  mode: choice(
    'mode',
    ['asynchronous', 'synchronous', 'semi_synchronous'],
    'semi_synchronous',
  )(
    'selects when a write is acknowledged: once it is durable on the primary, on all replicas, or on the primary and acks backups',
  ),
  acks: integer('acks', 1, [1, 8])('is the number of backups that semi-synchronous mode waits for'),
  failover: choice('failover', ['store', 'manual', 'none'])(
    'selects how a failed primary is replaced: automatically by the store, by an operator through the store, or never',
  ),
  promotion: choice('promote', ['most_advanced', 'first', 'synchronous'])(
    'selects which responding replica is promoted; synchronous promotes no backup while the primary is running without backups',
  ),
  leaseMs: integer('lease_ms', 1000, [10, HOUR_MS])('is how long the primary may serve after it renewed its lease'),
  heartbeatMs: integer('heartbeat_ms', 100, [1, HOUR_MS])('is the interval between lease renewals'),
  pollMs: integer('poll_ms', 200, [1, HOUR_MS])(
    'is how long the store waits for replicas to report their progress before it promotes one',
  ),
  operatorMs: integer('operator_ms', 60_000, [1, HOUR_MS])(
    'is the time until the operator promotes a replica when failover is manual',
  ),
  shipIntervalMs: integer('ship_interval_ms', 100, [1, HOUR_MS])(
    'is the interval between log shipments in asynchronous mode, which determines the replication lag',
  ),
  retryMs: integer('retry_ms', 500, [1, HOUR_MS])('is the time before unacknowledged messages are resent'),
  fallbackMs: integer('fallback_ms', 0, [0, HOUR_MS])(
    'is how long semi-synchronous mode waits for acks before it falls back to asynchronous (10000 in MySQL); 0 disables the fallback',
  ),
  manager: choice('manager', ['store', 'patroni', 'sentinel'])(
    'selects the failover logic; lease_ms is the ttl of patroni and the down-after time of sentinel, and both replace failover, promote and fallback_ms',
  ),
  managerTimeoutMs: integer('manager_retry_ms', 400, [1, 24 * HOUR_MS])(
    'is the retry_timeout of patroni, or the failover-timeout of sentinel',
  ),
  backupTimeoutMs: integer('backup_silence_ms', 0, [0, 24 * HOUR_MS])(
    'is the silence after which patroni or sentinel counts a backup as disconnected; 0 disables the limit',
  ),
  minBackups: integer(
    'min_backups',
    0,
    [0, 50],
  )('is the number of connected backups that a write needs under patroni or sentinel'),
  isFailsafe: flag('failsafe', false)('keeps a patroni primary that has lost the store, but reaches all members'),
  sentinelQuorum: integer('down_quorum', 2, [1, 50])('is the number of Sentinels that must see the primary as down'),
  otherSentinels: integer(
    'other_sentinels',
    0,
    [0, 50],
  )('is the number of Sentinels on the store node; each replica also runs one'),
  isPersistent: flag('persistent', true)('keeps the data of a sentinel replica across a crash'),
  savesAtShutdown: flag('shutdown_snapshot', true)('saves the data of a sentinel replica in a clean shutdown'),
  shutdownWaitMs: integer('shutdown_wait_ms', 10_000, [0, HOUR_MS])(
    'is how long a sentinel primary waits for its backups in a clean shutdown',
  ),
  resyncMs: integer('resync_ms', 0, [0, HOUR_MS])(
    'is the time until backups reconnect to a restarted sentinel primary',
  ),
};

export interface PrimaryBackupConfig extends DeclaredValues<typeof SETTINGS> {
  /** Replicas have indices below this count; the store has this index. */
  readonly replicas: number;
  /** Seeded bug: a recovered replica keeps writes that the new primary lacks. */
  readonly keepsErrantTail: boolean;
}

/** A write in the log, with the epoch of the primary that accepted it. */
export interface Entry {
  readonly epoch: number;
  readonly client: number;
  readonly number: number;
  readonly key: number;
  readonly value: number;
}

export type PrimaryBackupMessage = ReplicationMessage | ManagerMessage;

type ReplicationMessage = MessagesOf<{
  /**
   * Primary to backup: `entries` start at index `from`, and the preceding entry has epoch `fromEpoch`. `start` is the
   * length of the primary's log at its promotion.
   */
  append: { epoch: number; start: number; from: number; fromEpoch: number; entries: readonly Entry[] };
  /** The backup has the first `length` entries of the primary's log on disk. */
  appended: { epoch: number; length: number };
  /** The logs differ before `from`, and may match up to `length`. */
  mismatch: { epoch: number; from: number; length: number };
  /** A later epoch exists. */
  superseded: { epoch: number };
  /** A self-message: the first `length` entries are on disk. */
  durable: { epoch: number; length: number };
  renew: { epoch: number; tick: number };
  granted: { epoch: number; tick: number };
  /** A replica has restarted. */
  register: { incarnation: number };
  assigned: { epoch: number; primary: NodeIndex };
  /**
   * From the primary: whether it is acknowledging writes that no backup has. The store echoes it once it is recorded.
   */
  alone: { epoch: number; turn: number; isAlone: boolean };
  poll: { epoch: number };
  report: { epoch: number } & LogPosition;
  promote: { epoch: number; incarnation: number };
}>;

/** The messages of the Patroni and Sentinel managers. */
type ManagerMessage = MessagesOf<{
  closed: object;
  get_status: { epoch: number };
  status: Status;
  /** Patroni renews its keys, and reads the cluster. A leader that cannot lead gives up the leader key. */
  touch: { epoch: number; canLead: boolean; isLeaving: boolean };
  cluster: Pick<Store, 'epoch' | 'primary' | 'incarnation'> & DcsKeys;
  acquire: { epoch: number; incarnation: number };
  /** Patroni writes the /sync key. The store echoes the message. */
  sync: { epoch: number; turn: number; standbys: readonly NodeIndex[] };
  ping: { epoch: number };
  pong: { epoch: number };
  request_vote: { epoch: number; round: number };
  vote: { epoch: number; round: number };
}>;

export interface DcsKeys {
  readonly members: readonly NodeIndex[];
  /** The /sync key: the last leader and its synchronous standbys. */
  readonly synchronous: readonly NodeIndex[];
}

export interface Status extends LogPosition {
  readonly epoch: number;
  readonly isPrimary: boolean;
  /** Sentinel only: whether it sees the primary as down, and the last round in which it voted. */
  readonly isDown?: boolean;
  readonly round?: number;
}

/** A replica's log position, as reported to the store. */
export interface LogPosition {
  readonly incarnation: number;
  readonly joined: number;
  readonly length: number;
}

/** A client's latest request in the log, and its index. */
export interface LatestRequest {
  readonly client: number;
  readonly number: number;
  readonly index: number;
}

export interface Replica extends NodeState<PrimaryBackupConfig> {
  readonly role: 'replica';
  readonly incarnation: number;
  /** The latest epoch seen. Messages from earlier epochs are rejected. Durable. */
  readonly epoch: number;
  /** The latest epoch for which this replica has every entry that the primary had at its promotion. Durable. */
  readonly joined: number;
  readonly log: readonly Entry[];
  /** The number of local entries that no primary has. Nonzero only with the seeded bug. Durable. */
  readonly errant: number;
  readonly primary: NodeIndex | null;
  /** Null on a backup. */
  readonly lead: PrimaryState | null;
}

export interface PrimaryState {
  /** Length of the log at the promotion. */
  readonly start: number;
  /** The number of heartbeats sent. The lease expires when it reaches `leaseEnd`. */
  readonly tick: number;
  readonly leaseEnd: number;
  /** The number of entries on the primary's own disk. */
  readonly confirmed: number;
  /** For each backup, the number of entries known to be on its disk, or -1 if unknown. */
  readonly acked: readonly number[];
  /** For each backup, the index at which the next append starts. */
  readonly next: readonly number[];
  /** The number of committed entries. `table` has the resulting values by key. */
  readonly committed: number;
  readonly table: readonly (number | null)[];
  readonly seen: readonly LatestRequest[];
  /** Whether semi-synchronous mode has fallen back to asynchronous. */
  readonly isDegraded: boolean;
  /** The sequence number of the latest `alone` message sent to the store. */
  readonly turn: number;
  /** Under a manager: the backups with an open replication connection. */
  readonly connected?: readonly NodeIndex[];
  /** Under Patroni: for each backup, the retry intervals that have passed without an acknowledgment. */
  readonly stalledTicks?: readonly number[];
  /** Under Patroni: synchronous_standby_names. A commit waits for all of them, instead of any `acks` backups. */
  readonly waitsFor?: readonly NodeIndex[];
}

export interface Store extends NodeState<PrimaryBackupConfig> {
  readonly role: 'store';
  readonly epoch: number;
  /** The primary of the epoch; null during failover. */
  readonly primary: NodeIndex | null;
  /**
   * `promoting` until the new primary's first renewal; `lapsed` if the lease has expired and no failover has started.
   */
  readonly phase: 'leased' | 'lapsed' | 'polling' | 'promoting';
  /** If set, the only replica that may be promoted. */
  readonly only: NodeIndex | null;
  /** The primary's incarnation at its promotion. A later incarnation is no longer the primary. */
  readonly incarnation: number;
  /** Whether the primary acknowledges writes that no backup has. If so, no other replica may be promoted. */
  readonly isAlone: boolean;
  /** The sequence number of the latest `alone` message. */
  readonly turn: number;
  readonly reports: readonly (LogPosition | null)[];
}

export type PrimaryBackupState = Replica | Store;

/** `isSaved` marks the snapshot that a Redis server takes at its shutdown. */
type ReplicaDurable = Pick<Replica, 'role' | 'epoch' | 'joined' | 'log' | 'errant'> & { readonly isSaved?: true };
export type StoreDurable = Pick<Store, 'role' | 'epoch' | 'primary' | 'incarnation' | 'only' | 'isAlone' | 'turn'>;
export type PrimaryBackupDurable = ReplicaDurable | StoreDurable;
export type MessageOf<Kind extends PrimaryBackupMessage['kind']> = PrimaryBackupMessage & { readonly kind: Kind };
export type PrimaryBackupOutput = Output<PrimaryBackupMessage, PrimaryBackupDurable>;
export type PrimaryBackupStep = Step<PrimaryBackupState, PrimaryBackupMessage, PrimaryBackupDurable>;

export function durableOf({ epoch, joined, log, errant }: Replica): PrimaryBackupOutput {
  return { kind: 'persist', durable: { role: 'replica', epoch, joined, log, errant } };
}

/** The epoch of the last entry in the prefix of length `length`, or 0 if the prefix is empty. */
export function epochAt(log: readonly Entry[], length: number): number {
  return log[length - 1]?.epoch ?? 0;
}

/** The lease duration in heartbeats. */
export function leaseTicks({ leaseMs, heartbeatMs }: PrimaryBackupConfig): number {
  return Math.max(1, Math.floor(leaseMs / heartbeatMs));
}

/**
 * The number of reports needed before a promotion, so that some reporting replica has every acknowledged write. In
 * synchronous mode any replica has them all. In asynchronous mode no number is safe, so one is used.
 */
export function reportsNeeded({ mode, replicas, acks }: PrimaryBackupConfig): number {
  return mode === 'semi_synchronous' ? replicas - acks : 1;
}
