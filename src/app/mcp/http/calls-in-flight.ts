/**
 * Limits concurrent requests. Calls, which a drain waits for, and streams have separate limits. A per-client limit
 * keeps one client from taking all call slots.
 */
import { type InFlight, inFlight } from '../in-flight.ts';
import type { HttpLimits } from './http-limits.ts';
import { rejectRequest } from './rejection.ts';

export interface CallsInFlight extends Pick<InFlight, 'count' | 'idle'> {
  /** Acquires a slot or rejects the request. The returned function releases the slot and is idempotent. */
  enter(kind: 'call' | 'stream', client: string): () => void;
}

export function callsInFlight({ callsMax, callsPerClientMax, streamsMax }: HttpLimits): CallsInFlight {
  const calls = inFlight();
  const streams = inFlight();
  const byClient = new Map<string, InFlight>();

  function enterCall(client: string): () => void {
    const clientCalls = byClient.get(client) ?? inFlight();
    if (calls.count() >= callsMax) rejectBusy(`${callsMax} calls`, '1');
    if (clientCalls.count() >= callsPerClientMax) rejectBusy(`${callsPerClientMax} calls per client`, '1');
    byClient.set(client, clientCalls);
    const leaveAll = calls.enter();
    const leaveClient = clientCalls.enter();
    return () => {
      leaveAll();
      leaveClient();
      if (clientCalls.count() === 0 && byClient.get(client) === clientCalls) byClient.delete(client);
    };
  }

  const enter = (kind: 'call' | 'stream', client: string): (() => void) => {
    if (kind === 'call') return enterCall(client);
    if (streams.count() >= streamsMax) rejectBusy(`${streamsMax} streams`, '30');
    return streams.enter();
  };
  return { enter, count: calls.count, idle: calls.idle };
}

function rejectBusy(limit: string, retryAfterSeconds: string): never {
  rejectRequest(
    503,
    {
      code: 'http/busy',
      message: `the server is at its limit of ${limit} at a time`,
      nextStep: `Retry after ${retryAfterSeconds} s.`,
    },
    { 'retry-after': retryAfterSeconds },
  );
}
