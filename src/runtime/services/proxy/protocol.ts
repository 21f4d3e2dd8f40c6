/** The interface between a link and the codec of a store's wire protocol. */
import type { Duplex } from 'node:stream';
import type { Reply, Statement } from '../../../kernel/services/statement.ts';
import type { UnheldError } from '../../../kernel/services/testbed.ts';

export interface Request {
  readonly bytes: Buffer;
  /** The number of bytes that the client sent, if the codec has replaced them. */
  readonly length?: number;
  readonly expectsReply: boolean;
  /** Absent if the request cannot affect other actors, and is forwarded at once. */
  readonly statement?: Statement | undefined;
  /** Describes a request that is forwarded at once. Its errors are reported only if this is present. */
  readonly description?: string | undefined;
  /** Replaces the protocol's `failing` for this request. */
  readonly failing?: Request;
  /** Replaces the messages of the reply. */
  readonly rewrite?: (messages: readonly Buffer[]) => readonly Buffer[];
  /** Called when the request passes to the server. */
  readonly onForward?: () => void;
  /** A commit or a rollback. */
  readonly endsTransaction?: boolean;
  /** The request blocks without a timeout, so its sender does not expect an empty reply. */
  readonly waitsForever?: boolean;
  /** The timeout of any other blocking request. */
  readonly timeoutMs?: number;
}

/** The summary of the reply to one request. */
export interface Result extends Pick<Reply, 'content' | 'parents'> {
  readonly text: string;
  /** A checksum of the result, for a protocol whose messages differ between two equal results. */
  readonly digest?: number;
  readonly isError: boolean;
  /** For a commit, the link adds the effects of the transaction. */
  readonly hasEffect: boolean;
  readonly isDeadlock?: boolean;
  readonly isEmpty?: boolean;
  readonly writes?: readonly string[];
}

export interface ServerMessage {
  readonly length: number;
  /** The client gets these bytes instead. */
  readonly replacement?: Buffer | undefined;
  /** Present if the message ends a reply. */
  readonly result?: Result | undefined;
  /** The message must reach the client even if the reply is lost. */
  readonly isPrompt?: boolean;
  /** Holds an unsolicited message, such as a broker's delivery, as a round trip. Later messages wait behind it. */
  readonly statement?: Statement;
  /** The message does not wait behind held ones. */
  readonly overtakes?: boolean;
  /** An error that belongs to no held request. */
  readonly error?: Pick<UnheldError, 'text' | 'reply'>;
  /** Called when the message passes to the client. */
  readonly onReceived?: () => void;
}

/** An autocommit statement, split into its execution and its commit. */
export interface DeferredCommit<Own extends Request = Request> {
  /** Opens the transaction. Its reply is discarded. */
  readonly begin?: Own;
  readonly execute: Own;
  /** Also ends the transaction after a failed execution. */
  readonly commit: Own;
  /** The commit gets no network faults, because the server would not recognize a retry of the statement. */
  readonly isLocal?: true;
  /** Turns the messages of both replies into those that autocommit would have sent. */
  merge(executed: readonly Buffer[], committed: readonly Buffer[]): readonly Buffer[];
}

/** A request with several statements, between which the server lets other sessions run. */
export interface Batch<Own extends Request = Request> {
  /** The numbers of statements after which it can be split. */
  readonly points: readonly number[];
  split(count: number): SplitBatch<Own>;
}

export interface SplitBatch<Own extends Request = Request> {
  readonly head: Own;
  readonly tail: Own;
  /** Follows the tail, to end a transaction that the split has opened. */
  readonly commit?: Own;
  /** The reply to a failed head is the whole reply. */
  readonly skipsTailOnError?: true;
  /** Turns the messages of all replies into those that the whole batch would have received. */
  merge(head: readonly Buffer[], rest: readonly Buffer[]): readonly Buffer[];
}

/** Makes the server behave as a read-only standby on one connection, by translating the traffic behind the codec. */
export interface StandbyFilter<Own extends Request = Request> {
  /** Returns the bytes for the server. */
  send(request: Own): Buffer;
  /** Translates the first message of the server, or returns undefined if it is incomplete. */
  receive(
    bytes: Buffer,
  ): { readonly length: number; readonly toClient: Buffer; readonly toServer?: Buffer } | undefined;
}

/** `port` is the one to which the actor has connected. */
export type CreateProtocol = (client: { readonly actor: string; readonly port: number }) => Protocol;

/** The state of a wire protocol on one connection. The readers return undefined until they have enough bytes. */
export interface Protocol<Own extends Request = Request> {
  readRequest(bytes: Buffer): Own | undefined;
  /** `request` is the oldest one that the server has not answered. */
  readMessage(bytes: Buffer, request: Own | undefined): ServerMessage | undefined;
  /** The number of queued requests that form the next round trip. The default is one. */
  batchSize?(queue: readonly Own[]): number;
  /** Returns undefined unless the request, if sent now, may write and would commit implicitly. */
  deferCommit?(request: Own): DeferredCommit<Own> | undefined;
  /** Returns undefined unless the request, if sent now, can be split between all of its statements. */
  batchOf?(request: Own): Batch<Own> | undefined;
  /** Returns the filter for a connection that stays on the old primary after a failover. */
  demote?(): StandbyFilter<Own>;
  /** A request that the server answers with a transient error. */
  readonly failing?: Own;
  /** The client gets these bytes for the fate `admit-readers`. */
  readonly admitReaders?: Buffer;
  /** Replaces the TCP connection to the store's port. */
  readonly server?: Duplex;
  /** The client gets these bytes at each jump of the clock, or it would consider the server dead. */
  readonly heartbeat?: Buffer | undefined;
  /** If present when the server closes the connection, the client learns of that only through this round trip. */
  readonly heldClose?: Statement | undefined;
  /** A read causes no message on another connection, as the expiry of a key in Redis can. */
  readonly hasPassiveReads?: true;
  /** The server process of the connection. */
  readonly backend?: number | undefined;
  readonly isInTransaction?: boolean;
  readonly hasTableLocks?: boolean;
  /** The client asked for TLS, and has not continued without it. */
  readonly wantsTls?: boolean;
}
