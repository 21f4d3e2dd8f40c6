/**
 * The state machine for logs of reads and writes: a key-value store, and a client table that deduplicates requests (B.
 * Liskov, J. Cowling, Viewstamped Replication Revisited, section 4.1).
 */
import type { Output, Request, Response, ResponseValue } from '../protocol.ts';
import { respond } from './steps.ts';

/** An entry in the client table: the client's last executed request and its result. */
export interface Session {
  readonly number: number;
  readonly value: ResponseValue | undefined;
}

export type Store = readonly (number | null)[];
export type Sessions = readonly (Session | null)[];

/** Mutable copies of the store and the client table, for executing a batch of requests. */
export interface MutableStore {
  readonly store: (number | null)[];
  readonly sessions: (Session | null)[];
}

export function mutableCopy({ store, sessions }: { readonly store: Store; readonly sessions: Sessions }): MutableStore {
  return { store: store.slice(), sessions: sessions.slice() };
}

/** Executes a request, unless the client table shows that it is a duplicate. */
export function execute({ store, sessions }: MutableStore, { client, number, command }: Request): void {
  while (sessions.length <= client) sessions.push(null);
  const last = sessions[client] ?? null;
  if (last !== null && last.number >= number) return;
  const { kind, key = 0, value = 0 } = command;
  if (kind === 'read') {
    sessions[client] = { number, value: store[key] ?? null };
    return;
  }
  while (store.length <= key) store.push(null);
  store[key] = value;
  sessions[client] = { number, value: undefined };
}

export function sessionResponse(client: number, { number, value }: Session): Output<never, never> {
  const response: Response = value === undefined ? { status: 'ok' } : { status: 'ok', value };
  return respond({ client, number }, response);
}

/** Returns the cached response if the request is its client's last executed request. */
export function cachedResponse(
  sessions: Sessions,
  { client, number }: Pick<Request, 'client' | 'number'>,
): Output<never, never>[] {
  const session = sessions[client] ?? null;
  return session !== null && session.number === number ? [sessionResponse(client, session)] : [];
}

/** Whether the request is in the log at or after index `from`, and so still awaits execution. */
export function isPending(
  log: readonly (Pick<Request, 'client' | 'number'> | null)[],
  from: number,
  { client, number }: Pick<Request, 'client' | 'number'>,
): boolean {
  for (let index = from; index < log.length; index++) {
    const entry = log[index];
    if (entry?.client === client && entry.number === number) return true;
  }
  return false;
}

/** The highest number that a quorum has acknowledged. */
export function quorumAcked(acked: readonly number[], quorum: number): number {
  return acked.toSorted((a, b) => b - a)[quorum - 1] ?? 0;
}
