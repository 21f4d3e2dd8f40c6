/**
 * Limits the requests in progress: calls, for which a drain waits, and streams, which have their own limit. One client
 * can take only a part of the calls, so that the others find room.
 */
import { type InFlight, inFlight } from '../in-flight.ts';
import type { HttpLimits } from './http-limits.ts';
import { refuse } from './refusal.ts';

export interface CallsInFlight extends Pick<InFlight, 'count' | 'idle'> {
  /** Takes a slot, or refuses the request; the returned function frees the slot, and may be called twice. */
  enter(kind: 'call' | 'stream', client: string): () => void;
}

export function callsInFlight({ callsMax, callsPerClientMax, streamsMax }: HttpLimits): CallsInFlight {
  const calls = inFlight();
  const streams = inFlight();
  const byClient = new Map<string, InFlight>();

  function enterCall(client: string): () => void {
    const own = byClient.get(client) ?? inFlight();
    if (calls.count() >= callsMax) refuseBusy(`${callsMax} calls`, '1');
    if (own.count() >= callsPerClientMax) refuseBusy(`${callsPerClientMax} calls of one client`, '1');
    byClient.set(client, own);
    const leaveAll = calls.enter();
    const leaveOwn = own.enter();
    return () => {
      leaveAll();
      leaveOwn();
      if (own.count() === 0 && byClient.get(client) === own) byClient.delete(client);
    };
  }

  const enter = (kind: 'call' | 'stream', client: string): (() => void) => {
    if (kind === 'call') return enterCall(client);
    if (streams.count() >= streamsMax) refuseBusy(`${streamsMax} streams`, '30');
    return streams.enter();
  };
  return { enter, count: calls.count, idle: calls.idle };
}

function refuseBusy(limit: string, retryAfterSeconds: string): never {
  refuse(
    503,
    {
      code: 'http/busy',
      message: `the server is at its limit of ${limit} at a time`,
      nextStep: `Send the request again after ${retryAfterSeconds} s.`,
    },
    { 'retry-after': retryAfterSeconds },
  );
}
