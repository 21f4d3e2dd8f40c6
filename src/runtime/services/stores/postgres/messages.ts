/** The framing of PostgreSQL's messages, and the requests that the proxy builds from them. */
import { serialize } from 'pg-protocol';
import { BufferReader } from 'pg-protocol/dist/buffer-reader.js';
import type { Execution, SqlRequest } from '../sql-statement.ts';

export const HEADER_BYTES = 5;
/** The codes of `SSLRequest` and `GSSENCRequest`. */
export const ENCRYPTION_REQUESTS = [80_877_103, 80_877_104];
/** The client is not idle while the proxy holds a part of its request, so it must not get the timeout for that. */
export const NO_IDLE_TIMEOUT = 'set local idle_in_transaction_session_timeout = 0';
export const COMMIT: PostgresRequest = query('commit');

export interface Execute extends Execution {
  /** The offset after the message. */
  readonly end: number;
  /** Its position among the `Execute` messages since the last `Sync`, from 1. */
  readonly ordinal: number;
}

export interface PostgresRequest extends SqlRequest {
  /** Present if the request uses only the extended protocol. */
  readonly executes?: readonly Execute[];
  /** No `ReadyForQuery` need follow, so the reply also ends with an error or with the last `Execute`. */
  readonly lacksSync?: boolean;
  /** The number of the client's commands, if the proxy has appended others. */
  readonly ownCommands?: number;
}

export interface Frame {
  readonly type: string;
  readonly end: number;
  readonly body: BufferReader;
}

export function query(sql: string): PostgresRequest {
  return { bytes: serialize.query(sql), expectsReply: true };
}

/** A `Query` commits before its last `CommandComplete`, so that message takes the place of the one for COMMIT. */
export function mergeQuery(executed: readonly Buffer[], committed: readonly Buffer[]): Buffer[] {
  const outcome = executed.findLast((message) => 'CE'.includes(typeAt(message, 0)));
  return [
    ...executed.slice(0, -1).filter((message) => message !== outcome),
    ...committed.map((message) => (typeAt(message, 0) === 'C' ? (outcome ?? message) : message)),
  ];
}

export function startupLength(bytes: Buffer): number | undefined {
  return bytes.length < 8 ? undefined : Math.max(8, bytes.readUInt32BE());
}

export function typeAt(bytes: Buffer, start: number): string {
  return String.fromCharCode(bytes[start] ?? 0);
}

export function frameAt(bytes: Buffer, start: number): Frame | undefined {
  if (bytes.length < start + HEADER_BYTES) return undefined;
  const end = start + 1 + bytes.readUInt32BE(start + 1);
  if (bytes.length < end) return undefined;
  const body = new BufferReader();
  body.setBuffer(start + HEADER_BYTES, bytes);
  return { type: typeAt(bytes, start), end, body };
}
