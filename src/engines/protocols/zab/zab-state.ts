/**
 * Zab: what a server holds and what it sends.
 *
 * A transaction is named by its zxid, the epoch of the leader that broadcast it and a counter from 1 in that epoch. Of
 * the history the oldest part is a snapshot: the state after its first `index` transactions. Places in a history are
 * counted from its beginning, so that they stay when the snapshot moves on.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, integer, MINUTE_MS, TEN_MINUTES_MS } from '../settings.ts';
import type { Database, History, Sync, Transaction, Zxid } from './zab-history.ts';

export const SETTINGS = {
  tickMs: integer('tick_ms', 100, [2, MINUTE_MS])(
    "is ZooKeeper's tickTime, the unit of both limits; the leader pings twice a tick (ZooKeeper: 2000)",
  ),
  initLimit: integer(
    'init_limit',
    10,
    [1, 1000],
  )('is the number of ticks that servers have to establish an epoch, or to join one'),
  syncLimit: integer(
    'sync_limit',
    5,
    [1, 1000],
  )('is the number of ticks that the leader, or a quorum of followers, may be silent'),
  finalizeWaitMs: integer('finalize_wait_ms', 200, [1, MINUTE_MS])(
    'is how long an election waits for a better vote once a quorum agrees, and the time before votes are sent again, which doubles',
  ),
  maxNotificationMs: integer('max_notification_ms', 1000, [1, TEN_MINUTES_MS])(
    'is the longest time before votes are sent again (ZooKeeper: 60000)',
  ),
  committedLogTxns: integer(
    'committed_log_txns',
    500,
    [1, 100_000],
  )("is ZooKeeper's commitLogCount: delivered transactions that are kept for a DIFF; who lacks older ones gets a SNAP"),
  reads: choice('reads', ['log', 'sync', 'local'])(
    'says how reads are served: log broadcasts them as writes are; sync and local answer from the server that is asked, as ZooKeeper does: after it has caught up with its leader, or at once; neither is linearizable',
  ),
};

export interface ZabConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** Servers that establish an epoch and commit a transaction. */
  readonly quorum: number;
  /** Known mistake: what is logged and not delivered is left on disk and left out of votes and of synchronisation. */
  readonly retainsDatabase: boolean;
  /** Known mistake: the history that comes with NEWLEADER is acknowledged, and written with UPTODATE. */
  readonly logsAfterUpToDate: boolean;
  /** Known mistake: the new current epoch is written before the history that belongs to it. */
  readonly writesEpochFirst: boolean;
}

/** A read that waits until a counter of the current epoch is delivered; null until the leader has told which. */
export interface PendingRead {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  readonly counter: number | null;
}

/** The server it votes for, with the current epoch and last zxid of that server. */
export interface Vote {
  readonly leader: NodeIndex;
  readonly epoch: number;
  readonly zxid: Zxid;
}

export type Role = 'looking' | 'following' | 'leading';

/** What a server that has finished its election says about the leader. */
export interface Settled {
  readonly leader: NodeIndex;
  readonly isLeading: boolean;
}

export interface Election {
  /** The logical clock: votes of one round are counted together. Kept when the election is over. */
  readonly round: number;
  readonly vote: Vote;
  /** Votes of this round, by server. */
  readonly ballots: readonly (Vote | null)[];
  /** Votes of servers that are in no election, by server. */
  readonly settled: readonly (Settled | null)[];
  /** A quorum agrees with the vote, and the wait for a better one has begun. */
  readonly isFinal: boolean;
  /** Notifications sent again in this election: they back off. */
  readonly resends: number;
}

/** How up to date a server was when it accepted the new epoch. */
export interface EpochAck {
  readonly currentEpoch: number;
  readonly last: Zxid;
  /** Not so when the epoch was accepted from another leader, or before a restart. */
  readonly isCounted: boolean;
}

/** What a leader knows of its followers, itself among them. */
export interface Leadership {
  /** The epoch that it has proposed; 0 before a quorum has connected. */
  readonly epoch: number;
  /** Accepted epochs of those that have connected. */
  readonly connected: readonly (number | null)[];
  readonly epochAcks: readonly (EpochAck | null)[];
  /** Last counter of this epoch that each has logged; -1 before it has acknowledged NEWLEADER. */
  readonly acked: readonly number[];
  /** Place of the last transaction of the initial history. */
  readonly initial: number;
  /** Half ticks since the election, and when each follower was heard last. */
  readonly halfTicks: number;
  readonly heard: readonly number[];
  /** Counters up to this one had been proposed by the last ping. */
  readonly retryBelow: number;
}

export interface ZabState extends NodeState<ZabConfig> {
  readonly role: Role;
  readonly phase: 'election' | 'discovery' | 'synchronization' | 'broadcast';
  /** Epoch of the last NEWEPOCH accepted. */
  readonly acceptedEpoch: number;
  /** Epoch of the last NEWLEADER accepted. */
  readonly currentEpoch: number;
  readonly history: History;
  /** Place of the last transaction delivered. */
  readonly delivered: number;
  readonly database: Database;
  readonly election: Election;
  /** While following or leading. */
  readonly leader: NodeIndex | null;
  /** From whom the accepted epoch came; null after a restart. */
  readonly acceptedFrom: NodeIndex | null;
  /** As follower: NEWLEADER was acknowledged to this leader. */
  readonly isSynced: boolean;
  /** In the broadcast phase, of reads after a sync. */
  readonly pendingReads: readonly PendingRead[];
  /** While leading. */
  readonly leadership: Leadership | null;
  /** Place up to which memory was filled from disk at the start. */
  readonly loaded: number;
  /** Only by the mistake: what the disk holds and memory does not. */
  readonly retained: readonly Transaction[];
}

export type ZabDurable = Pick<ZabState, 'acceptedEpoch' | 'currentEpoch' | 'history'>;

export type ZabMessage = MessagesOf<{
  notification: { role: Role; round: number; vote: Vote };
  follower_info: { acceptedEpoch: number };
  new_epoch: { epoch: number };
  ack_epoch: { epoch: number; ack: EpochAck };
  /** `after` is the last zxid of the follower that `sync` was made for. */
  new_leader: { epoch: number; after: Zxid; sync: Sync };
  ack_new_leader: { epoch: number; counter: number };
  up_to_date: { epoch: number; committed: number };
  proposal: { epoch: number; txns: readonly Transaction[] };
  ack: { epoch: number; counter: number };
  commit: { epoch: number; counter: number };
  sync: { epoch: number; client: number; number: number };
  synced: { epoch: number; client: number; number: number; counter: number };
  ping: { epoch: number; committed: number };
  pong: { epoch: number; counter: number };
}>;

export type MessageOf<Kind extends ZabMessage['kind']> = ZabMessage & { readonly kind: Kind };
export type ZabOutput = Output<ZabMessage, ZabDurable>;
export type ZabStep = Step<ZabState, ZabMessage, ZabDurable>;

/** Notifications are sent again. */
export const ELECTION = 'election';
/** No better vote has come. */
export const FINALIZE = 'finalize';
/** The leader pings, a follower repeats what it waits for an answer to. */
export const TICK = 'tick';
/** The leader is silent, or synchronisation takes too long. */
export const LIMIT = 'limit';

export function persist(state: ZabState, outputs: ZabOutput[]): void {
  const { acceptedEpoch, currentEpoch, history, retained } = state;
  const onDisk = retained.length === 0 ? history : withRetained(history, retained);
  outputs.push({ kind: 'persist', durable: { acceptedEpoch, currentEpoch, history: onDisk } });
}

/** The log file as the mistake leaves it: in the order of zxids, with what memory has forgotten. */
function withRetained({ snapshot, log }: History, retained: readonly Transaction[]): History {
  const isLogged = (txn: Transaction): boolean =>
    log.some(({ epoch, counter }) => epoch === txn.epoch && counter === txn.counter);
  const all = [...log, ...retained.filter((txn) => !isLogged(txn))];
  return { snapshot, log: all.sort((a, b) => a.epoch - b.epoch || a.counter - b.counter) };
}

/** Whether a message is of the epoch that this follower is synchronised in, by its leader. */
export function isFromLeader(state: ZabState, from: NodeIndex, epoch: number): boolean {
  return state.role === 'following' && state.leader === from && state.isSynced && epoch === state.currentEpoch;
}

/** A leader that is established with a quorum of followers and accepts writes. */
export function isEstablished({ role, phase }: ZabState): boolean {
  return role === 'leading' && phase === 'broadcast';
}
