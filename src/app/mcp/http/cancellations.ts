/**
 * Lets clients of the 2025 protocols cancel a call.
 *
 * They send `notifications/cancelled` as a separate request, which a stateless server could not match to its call,
 * because ids are unique only within one client. So `initialize` returns a random session id, which such clients repeat
 * on every request. Requests without one, or with one from another process, work as well. Clients of 2026-07-28 cancel
 * by closing the request.
 */
import { randomUUID } from 'node:crypto';

export const SESSION_HEADER = 'mcp-session-id';
/** Length of a UUID. */
export const SESSION_LENGTH = 36;

export interface Cancellations {
  /** Registers a new call, or applies a cancellation to a call with the same credential and session. */
  begin(credential: string, session: string | undefined, message: unknown): Cancellable;
}

export interface Cancellable {
  /** Aborted when the client cancels the call. */
  readonly signal: AbortSignal | undefined;
  /** Must be called once the response has been sent. */
  end(): void;
}

/** The parts of a JSON-RPC message that matter here. */
interface Message {
  readonly method?: unknown;
  readonly id?: unknown;
  readonly params?: { readonly requestId?: unknown };
}

const NOT_CANCELLABLE: Cancellable = { signal: undefined, end: () => {} };

export const newSession = (): string => randomUUID();

export function cancellations(): Cancellations {
  const running = new Map<string, AbortController>();

  function begin(credential: string, session: string | undefined, message: unknown): Cancellable {
    if (session === undefined || typeof message !== 'object' || message === null) return NOT_CANCELLABLE;
    const { method, id, params }: Message = message;
    if (method === 'notifications/cancelled') running.get(keyOf(credential, session, params?.requestId))?.abort();
    if (id === undefined) return NOT_CANCELLABLE;
    const key = keyOf(credential, session, id);
    const controller = new AbortController();
    running.set(key, controller);
    const end = (): void => {
      if (running.get(key) === controller) running.delete(key);
    };
    return { signal: controller.signal, end };
  }

  return { begin };
}

/** The ids 1 and "1" are different. */
function keyOf(credential: string, session: string, id: unknown): string {
  return JSON.stringify([credential, session, typeof id === 'number' || typeof id === 'string' ? id : null]);
}
