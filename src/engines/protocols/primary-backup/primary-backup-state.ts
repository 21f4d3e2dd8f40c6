/**
 * What replicas and the coordination store of a primary-backup group know and tell each other.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, HOUR_MS, integer } from '../settings.ts';

export const SETTINGS = {
  mode: choice(
    'mode',
    ['asynchronous', 'synchronous', 'semi_synchronous'],
    'semi_synchronous',
  )('says when a write is acknowledged: on the disk of the primary, of all replicas, or of acks backups too'),
  acks: integer('acks', 1, [1, 8])('is the number of backups that semi-synchronous mode waits for'),
  failover: choice('failover', ['store', 'manual', 'none'])(
    'says who replaces a primary that is gone: the store, an operator through the store, or nobody',
  ),
  promotion: choice('promote', ['most_advanced', 'first', 'synchronous'])(
    'says which of the replicas that answer is promoted; synchronous: none while the primary goes on without them',
  ),
  leaseMs: integer('lease_ms', 1000, [10, HOUR_MS])('is how long the primary may serve after it renewed its lease'),
  heartbeatMs: integer('heartbeat_ms', 100, [1, HOUR_MS])('is the time between two renewals'),
  pollMs: integer('poll_ms', 200, [1, HOUR_MS])(
    'is how long the store waits for replicas to report their progress before it promotes one',
  ),
  operatorMs: integer('operator_ms', 60_000, [1, HOUR_MS])(
    'is the time until the operator promotes a replica when failover is manual',
  ),
  shipIntervalMs: integer('ship_interval_ms', 100, [1, HOUR_MS])(
    'is the time between two shipments to backups in asynchronous mode: the lag',
  ),
  retryMs: integer('retry_ms', 500, [1, HOUR_MS])('is the time before unconfirmed messages are sent again'),
  fallbackMs: integer('fallback_ms', 0, [0, HOUR_MS])(
    'is how long semi-synchronous mode waits for acks before it falls back to asynchronous (10000 in MySQL); 0 for never',
  ),
};

export interface PrimaryBackupConfig extends DeclaredValues<typeof SETTINGS> {
  /** Replicas are the nodes below this; the store is the node of this index. */
  readonly replicas: number;
  /** A replica that returns with writes that the new primary lacks keeps them; a variant. */
  readonly keepsErrantTail: boolean;
}

/** A write in the log. Its index is its place, its epoch that of the primary that took it. */
export interface Entry {
  readonly epoch: number;
  readonly client: number;
  readonly number: number;
  readonly key: number;
  readonly value: number;
}

export type PrimaryBackupMessage = MessagesOf<{
  /**
   * Primary to backup: `entries` go behind the first `from`, the last of which is of `fromEpoch`; `start` is the length
   * of the primary's log when it was promoted.
   */
  append: { epoch: number; start: number; from: number; fromEpoch: number; entries: readonly Entry[] };
  /** The backup has the first `length` entries of the primary's log on disk. */
  appended: { epoch: number; length: number };
  /** The logs differ before `from`; they may agree up to `length`. */
  mismatch: { epoch: number; from: number; length: number };
  /** Somebody leads a later epoch. */
  superseded: { epoch: number };
  /** To itself: the first `length` entries are on disk. */
  durable: { epoch: number; length: number };
  renew: { epoch: number; tick: number };
  granted: { epoch: number; tick: number };
  /** A replica has restarted. */
  register: { incarnation: number };
  assigned: { epoch: number; primary: NodeIndex };
  /** From the primary: no backup has all of its writes, or one has again. From the store: it has noted that. */
  alone: { epoch: number; turn: number; isAlone: boolean };
  poll: { epoch: number };
  report: { epoch: number } & Standing;
  promote: { epoch: number; incarnation: number };
}>;

/** How far a replica is: what it reports to the store. */
export interface Standing {
  readonly incarnation: number;
  readonly joined: number;
  readonly length: number;
}

/** The last request of a client that is in the log, and its place. */
export interface Seen {
  readonly client: number;
  readonly number: number;
  readonly index: number;
}

export interface Replica extends NodeState<PrimaryBackupConfig> {
  readonly role: 'replica';
  readonly incarnation: number;
  /** The latest epoch heard of; nothing of an earlier one is taken any more. Durable. */
  readonly epoch: number;
  /** The latest epoch whose primary's log at its promotion this one holds in full. Durable. */
  readonly joined: number;
  readonly log: readonly Entry[];
  /** Own entries that no primary knows of, kept by a variant; 0 otherwise. Durable. */
  readonly errant: number;
  readonly primary: NodeIndex | null;
  /** What a primary keeps; null in a backup. */
  readonly lead: Lead | null;
}

export interface Lead {
  /** Length of the log at the promotion. */
  readonly start: number;
  /** Heartbeats sent, and the heartbeat at which the lease ends. */
  readonly tick: number;
  readonly leaseEnd: number;
  /** Entries on its own disk. */
  readonly confirmed: number;
  /** By replica: entries known to be on its disk, -1 where nothing is known. Own place unused. */
  readonly acked: readonly number[];
  /** By replica: where the next append begins. */
  readonly next: readonly number[];
  /** Entries that count as done, and their values by key. */
  readonly committed: number;
  readonly table: readonly (number | null)[];
  readonly seen: readonly Seen[];
  /** Semi-synchronous has fallen back to asynchronous. */
  readonly isDegraded: boolean;
  /** How often it has told the store that it is alone, or no more. */
  readonly turn: number;
}

export interface Store extends NodeState<PrimaryBackupConfig> {
  readonly role: 'store';
  readonly epoch: number;
  /** The primary of the epoch; null while one is sought. */
  readonly primary: NodeIndex | null;
  /**
   * `promoting` until the new primary renews for the first time; `lapsed` when nobody acts on the lease that ran out.
   */
  readonly phase: 'leased' | 'lapsed' | 'polling' | 'promoting';
  /** The only replica that may be promoted, where failover is not the store's to decide. */
  readonly only: NodeIndex | null;
  /** Incarnation of the primary when it was promoted: a later one has lost its lead. */
  readonly incarnation: number;
  /** Whether the primary acknowledges writes that no backup has: then nobody else may be promoted. */
  readonly isAlone: boolean;
  /** Of the last word on that. */
  readonly turn: number;
  readonly reports: readonly (Standing | null)[];
}

export type PrimaryBackupState = Replica | Store;

type ReplicaDurable = Pick<Replica, 'role' | 'epoch' | 'joined' | 'log' | 'errant'>;
export type StoreDurable = Pick<Store, 'role' | 'epoch' | 'primary' | 'incarnation' | 'only' | 'isAlone' | 'turn'>;
export type PrimaryBackupDurable = ReplicaDurable | StoreDurable;
export type MessageOf<Kind extends PrimaryBackupMessage['kind']> = PrimaryBackupMessage & { readonly kind: Kind };
export type PrimaryBackupOutput = Output<PrimaryBackupMessage, PrimaryBackupDurable>;
export type PrimaryBackupStep = Step<PrimaryBackupState, PrimaryBackupMessage, PrimaryBackupDurable>;

/** What a replica must have on disk. */
export function durableOf({ epoch, joined, log, errant }: Replica): PrimaryBackupOutput {
  return { kind: 'persist', durable: { role: 'replica', epoch, joined, log, errant } };
}

/** Epoch of the last of the first `length` entries; 0 before the first. */
export function epochAt(log: readonly Entry[], length: number): number {
  return log[length - 1]?.epoch ?? 0;
}

/** Heartbeats that a lease lasts. */
export function leaseTicks({ leaseMs, heartbeatMs }: PrimaryBackupConfig): number {
  return Math.max(1, Math.floor(leaseMs / heartbeatMs));
}

/**
 * Replicas that must report before one is promoted: so many that every acknowledged write is held by one of them. In
 * asynchronous mode no number would do, and one is enough; in synchronous mode any one holds everything.
 */
export function reportsNeeded({ mode, replicas, acks }: PrimaryBackupConfig): number {
  return mode === 'semi_synchronous' ? replicas - acks : 1;
}
