/** Counts a connection's pending requests, so that it can be closed after the last response. */
import type { JSONRPCMessage, Transport } from '@modelcontextprotocol/server';
import { type InFlight, inFlight } from './in-flight.ts';

/** Intercepts the messages of a transport that is already connected. */
export function trackPendingRequests(transport: Transport): Pick<InFlight, 'count' | 'idle'> {
  const requests = inFlight();
  const open = new Map<unknown, () => void>();
  const end = (id: unknown): void => {
    open.get(id)?.();
    open.delete(id);
  };
  const { onmessage } = transport;
  transport.onmessage = (message: JSONRPCMessage, extra): void => {
    // A subscription gets no response until it is ended.
    if ('method' in message && 'id' in message && message.method !== 'subscriptions/listen') {
      end(message.id);
      open.set(message.id, requests.enter());
    }
    if ('method' in message && message.method === 'notifications/cancelled') end(message.params?.requestId);
    onmessage?.(message, extra);
  };
  const send = transport.send.bind(transport);
  transport.send = async (message, options): Promise<void> => {
    try {
      await send(message, options);
    } finally {
      if (!('method' in message)) end(message.id);
    }
  };
  return requests;
}
