/** A fake Messages API on loopback. It sends the given replies in order and then repeats the last. */
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import type { ModelBlock } from '../conversation.ts';

export interface TurnRequest {
  readonly model: string;
  readonly messages: readonly unknown[];
}

export type Reply = (response: ServerResponse, request?: TurnRequest) => void;

export interface MessagesApi {
  readonly url: string;
  /** Number of turns requested. */
  readonly requests: () => number;
  readonly bodies: readonly TurnRequest[];
}

export async function startMessagesApi(...replies: readonly Reply[]): Promise<MessagesApi> {
  const bodies: TurnRequest[] = [];
  const server = createServer((request, response) => {
    let body = '';
    request.setEncoding('utf8').on('data', (chunk: string) => (body += chunk));
    request.on('end', () => {
      // The model info endpoint is optional.
      if (request.url?.includes('/models/') === true) return errorReply(404, 'not_found_error', 'no model')(response);
      const reply = replies[Math.min(bodies.length, replies.length - 1)];
      bodies.push(JSON.parse(body) as TurnRequest);
      return reply?.(response, bodies.at(-1));
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests: () => bodies.length, bodies };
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

/** A turn of the requested model that has these blocks, and ends with the given stop fields or with an error event. */
export function streamed(
  end: { readonly stop_reason: string; readonly stop_details?: object } | { error: object },
  ...blocks: readonly ModelBlock[]
): Reply {
  const usage = { input_tokens: 10, output_tokens: 1 };
  return (response, request) => {
    const events = [
      { type: 'message_start', message: { model: request?.model, role: 'assistant', content: [], usage } },
      ...blocks.flatMap((content_block, index) => [
        { type: 'content_block_start', index, content_block },
        { type: 'content_block_stop', index },
      ]),
      ...('error' in end
        ? [{ type: 'error', error: end.error }]
        : [{ type: 'message_delta', delta: { stop_details: null, ...end }, usage }, { type: 'message_stop' }]),
    ];
    response.writeHead(200, { 'content-type': 'text/event-stream' });
    response.end(events.map((event) => `event: ${event.type}\ndata: ${JSON.stringify(event)}\n\n`).join(''));
  };
}

/** A turn that calls one tool after the `earlier` blocks. */
export function calling(name: string, input: object, ...earlier: readonly ModelBlock[]): Reply {
  return streamed({ stop_reason: 'tool_use' }, ...earlier, { type: 'tool_use', id: `call_${name}`, name, input });
}

/** A turn with only text. */
export function saying(prose: string): Reply {
  return streamed({ stop_reason: 'end_turn' }, { type: 'text', text: prose });
}
