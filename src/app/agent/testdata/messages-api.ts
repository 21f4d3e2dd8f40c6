/** A fake Messages API on loopback. It sends the given replies in order and then repeats the last. */
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

export type Reply = (response: ServerResponse) => void;

export interface MessagesApi {
  readonly url: string;
  /** Number of turns requested. */
  readonly requests: () => number;
}

export async function startMessagesApi(...replies: readonly Reply[]): Promise<MessagesApi> {
  let requests = 0;
  const server = createServer((request, response) => {
    request.resume();
    // The model info endpoint is optional.
    if (request.url?.includes('/models/') === true) return errorReply(404, 'not_found_error', 'no model')(response);
    const reply = replies[Math.min(requests, replies.length - 1)];
    requests += 1;
    return reply?.(response);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests: () => requests };
}

export function errorReply(status: number, type: string, message: string, headers: Record<string, string> = {}): Reply {
  return (response) => {
    response.writeHead(status, { 'content-type': 'application/json', ...headers });
    response.end(JSON.stringify({ type: 'error', error: { type, message } }));
  };
}

/** A stream whose connection is closed after its first event. */
export const dropped: Reply = (response) => {
  response.writeHead(200, { 'content-type': 'text/event-stream' });
  response.write('event: ping\ndata: {"type":"ping"}\n\n', () => response.socket?.end());
};

/** An empty turn that ends with the given stop fields or with an error event. */
export function streamed(end: { readonly stop_reason: string; readonly stop_details?: object } | { error: object }): Reply {
  const usage = { input_tokens: 10, output_tokens: 1 };
  const events = [
    { type: 'message_start', message: { model: 'claude-opus-5-6', role: 'assistant', content: [], usage } },
    ...('error' in end
      ? [{ type: 'error', error: end.error }]
      : [{ type: 'message_delta', delta: { stop_details: null, ...end }, usage }, { type: 'message_stop' }]),
  ];
  return (response) => {
    response.writeHead(200, { 'content-type': 'text/event-stream' });
    response.end(events.map((event) => `event: ${event.type}\ndata: ${JSON.stringify(event)}\n\n`).join(''));
  };
}
