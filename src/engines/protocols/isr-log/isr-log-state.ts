/**
 * What replicas and the controller of a log with in-sync replicas know and tell each other.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { type DeclaredValues, flag, HOUR_MS, integer } from '../settings.ts';

/**
 * How a follower makes its log equal to the leader's, as Kafka's history went:
 * `high_watermark` before KIP-101, then `kip_101`, `kip_279`, `kip_320_first_try`, and `kip_320`, which is right.
 */
export type Truncation = 'high_watermark' | 'kip_101' | 'kip_279' | 'kip_320_first_try' | 'kip_320';

/** Most replicas of a log; the controller has a timer for each. */
export const REPLICAS_MAX = 9;

export const SETTINGS = {
  minIsr: integer('min_isr', 1, [1, REPLICAS_MAX])(
    'is the number of replicas in sync without which the leader refuses writes (min.insync.replicas)',
  ),
  allowsUnclean: flag(
    'unclean_election',
    false,
  )('lets a replica that is not in sync lead when no other is alive (unclean.leader.election.enable)'),
  heartbeatMs: integer('heartbeat_ms', 200, [1, HOUR_MS])(
    'is the time between two heartbeats of a replica to the controller (2000 in Kafka)',
  ),
  sessionMs: integer('session_ms', 1000, [1, HOUR_MS])(
    'is the silence after which the controller considers a replica dead (9000 in Kafka)',
  ),
  lagMs: integer('lag_ms', 1000, [1, HOUR_MS])(
    'is how long a replica may lag before it is out of sync (replica.lag.time.max.ms, 30000 in Kafka)',
  ),
  rebalanceMs: integer('rebalance_ms', 0, [0, HOUR_MS])(
    'is the time between two changes of leader within the ISR, as a balancer makes them; 0 for never',
  ),
  retryMs: integer('retry_ms', 500, [1, HOUR_MS])(
    'is how long a follower waits for an answer to what it fetches; replica.fetch.wait.max.ms in Kafka',
  ),
};

export interface IsrLogConfig extends DeclaredValues<typeof SETTINGS> {
  /** Replicas are the nodes below this; the controller is the node of this index. */
  readonly replicas: number;
  readonly truncation: Truncation;
}

export interface LogRecord {
  readonly epoch: number;
  readonly client: number;
  readonly number: number;
  readonly key: number;
  readonly value: number;
}

/** What the controller decides. `version` counts the changes of the ISR. */
export interface Partition {
  readonly epoch: number;
  readonly version: number;
  readonly leader: NodeIndex | null;
  /** Incarnation of the leader that is meant: one that has restarted since leads in a new epoch only. */
  readonly incarnation: number;
  readonly isr: readonly NodeIndex[];
}

export type IsrLogMessage = MessagesOf<{
  heartbeat: { incarnation: number; epoch: number; version: number };
  leader_and_isr: Partition;
  alter_isr: { epoch: number; version: number; isr: readonly NodeIndex[] };
  /** OffsetsForLeaderEpoch: where does this epoch end in the leader's log? */
  epoch_query: { epoch: number; lastEpoch: number };
  /**
   * `found` is the largest epoch in the leader's log that is not above the one asked for, `end` the offset behind it.
   */
  epoch_end: { epoch: number; asked: number; found: number; end: number };
  /** The follower has everything below `offset` on disk; `lastEpoch` is the epoch of its last record. */
  fetch: { epoch: number; offset: number; lastEpoch: number };
  fetched: { epoch: number; offset: number; records: readonly LogRecord[]; hw: number };
  /** To itself: the records below `offset` are on disk. */
  durable: { epoch: number; offset: number };
}>;

export interface Seen {
  readonly client: number;
  readonly number: number;
  readonly offset: number;
}

export interface Replica extends NodeState<IsrLogConfig> {
  readonly role: 'replica';
  readonly incarnation: number;
  readonly epoch: number;
  readonly version: number;
  /** Null until the controller has said so. */
  readonly leader: NodeIndex | null;
  readonly log: readonly LogRecord[];
  /** High watermark: records below this offset are committed. */
  readonly hw: number;
  /** A follower that does not know yet how much of its log the leader has. */
  readonly isTruncating: boolean;
  readonly lead: Lead | null;
}

interface Lead {
  /** Offset at which the leader's epoch begins. */
  readonly start: number;
  readonly isr: readonly NodeIndex[];
  /** The ISR that the controller is asked for; null when none is. */
  readonly asked: readonly NodeIndex[] | null;
  readonly confirmed: number;
  /** By replica: the offset of its last fetch, -1 before the first. */
  readonly fetched: readonly number[];
  /** By replica: it waits for new records. */
  readonly parked: readonly boolean[];
  /** By replica: it was at the end of the log since the last check for laggards. */
  readonly caughtUp: readonly boolean[];
  readonly seen: readonly Seen[];
  readonly table: readonly (number | null)[];
}

export interface Controller extends NodeState<IsrLogConfig> {
  readonly role: 'controller';
  readonly partition: Partition;
  readonly incarnations: readonly number[];
  readonly alive: readonly boolean[];
}

export interface Leader extends Replica {
  readonly lead: Lead;
}

export type IsrLogState = Replica | Controller;
export type IsrLogDurable =
  | Pick<Replica, 'role' | 'epoch' | 'log' | 'hw'>
  | Pick<Controller, 'role' | 'partition' | 'incarnations'>;
export type MessageOf<Kind extends IsrLogMessage['kind']> = IsrLogMessage & { readonly kind: Kind };
export type IsrLogOutput = Output<IsrLogMessage, IsrLogDurable>;
export type IsrLogStep = Step<IsrLogState, IsrLogMessage, IsrLogDurable>;

export function durableOf({ epoch, log, hw }: Replica): IsrLogOutput {
  return { kind: 'persist', durable: { role: 'replica', epoch, log, hw } };
}

/** Epoch of the record before `offset`; 0 before the first. */
export function epochBefore(log: readonly LogRecord[], offset: number): number {
  return log[offset - 1]?.epoch ?? 0;
}

/** The offset behind the records of epochs up to `epoch`. */
export function endOfEpoch(log: readonly LogRecord[], epoch: number): number {
  let end = log.length;
  while (end > 0 && epochBefore(log, end) > epoch) end -= 1;
  return end;
}
