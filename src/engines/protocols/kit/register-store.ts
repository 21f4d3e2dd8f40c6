/**
 * What logs of reads and writes are applied to: values by key, and the client table, so that a request that comes twice
 * is done once (B. Liskov, J. Cowling, Viewstamped Replication Revisited, section 4.1).
 */
import type { Output, Request, Response, ResponseValue } from '../protocol.ts';
import { respond } from './steps.ts';

/** A line of the client table: the last request of a client that was executed, and its result. */
export interface Session {
  readonly number: number;
  readonly value: ResponseValue | undefined;
}

export type Store = readonly (number | null)[];
export type Sessions = readonly (Session | null)[];

/** Copies that a run of requests is executed on. */
export interface OpenStore {
  readonly store: (number | null)[];
  readonly sessions: (Session | null)[];
}

export function openStore({ store, sessions }: { readonly store: Store; readonly sessions: Sessions }): OpenStore {
  return { store: store.slice(), sessions: sessions.slice() };
}

/** Does nothing where the table knows the request. */
export function execute({ store, sessions }: OpenStore, { client, number, command }: Request): void {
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

export function answerOf(client: number, { number, value }: Session): Output<never, never> {
  const response: Response = value === undefined ? { status: 'ok' } : { status: 'ok', value };
  return respond({ client, number }, response);
}

/** The answer to a request, where it is the last of its client that was executed. */
export function answerTo(
  sessions: Sessions,
  { client, number }: Pick<Request, 'client' | 'number'>,
): Output<never, never>[] {
  const session = sessions[client] ?? null;
  return session !== null && session.number === number ? [answerOf(client, session)] : [];
}

/** Whether the request is in the log and not executed yet. */
export function isUnderWay(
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
