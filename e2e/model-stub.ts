/**
 * A loopback stub of the Messages API for Claude Code. It makes the given tool calls in one turn, records the results and
 * ends the conversation. A subagent makes its calls one per turn. It implements only streamed responses.
 */
import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { z } from 'zod';

export interface ModelStub {
  readonly url: string;
  /** The tool results that the host sent back, in the order of the calls; the subagent's come last. */
  readonly toolResults: () => readonly string[];
  /** The body of the subagent's first request. */
  readonly subagentRequest: () => string;
  readonly close: () => void;
}

const ID_PREFIX = 'toolu_';
/** A conversation that starts with this prompt is the subagent's. */
export const SUBAGENT_PROMPT = 'Make the scripted calls of the subagent.';

const requestBody = z.object({
  tools: z.array(z.unknown()).optional(),
  messages: z.array(z.object({ content: z.union([z.string(), z.array(z.looseObject({ type: z.string() }))]) })),
});

export type ToolCall = readonly [tool: string, input: unknown];

export async function startModelStub(
  calls: readonly ToolCall[],
  subagentCalls: readonly ToolCall[] = [],
): Promise<ModelStub> {
  const toolResults: string[] = [];
  let subagentRequest = '';
  const api = await serveMessagesApi(({ body, firstMessage, results }) => {
    const isSubagent = firstMessage.includes(SUBAGENT_PROMPT);
    if (isSubagent) subagentRequest ||= body;
    for (const { tool_use_id: id, content } of results)
      toolResults[Number(String(id).slice(ID_PREFIX.length))] = JSON.stringify(content);
    return {
      calls: isSubagent ? subagentCalls.slice(results.length, results.length + 1) : calls.slice(results.length),
      firstId: results.length + (isSubagent ? calls.length : 0),
      text: 'The tool has answered.',
    };
  });
  return { ...api, toolResults: () => toolResults, subagentRequest: () => subagentRequest };
}

export interface ModelRequest {
  readonly body: string;
  /** The first message of the conversation, as JSON. */
  readonly firstMessage: string;
  /** The `tool_result` blocks of the whole conversation. */
  readonly results: readonly Readonly<Record<string, unknown>>[];
}

export interface ModelTurn {
  readonly calls: readonly ToolCall[];
  /** The number in the id of the first call. */
  readonly firstId: number;
  /** The final answer, which is sent if there is no call. */
  readonly text: string;
}

export async function serveMessagesApi(
  reply: (request: ModelRequest) => ModelTurn,
): Promise<Pick<ModelStub, 'url' | 'close'>> {
  const server = createServer((request, response) => void handle(request, response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  // A TCP server's address is never a pipe name.
  const { port } = server.address() as AddressInfo;

  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const chunks = await request.toArray();
    if (request.method !== 'POST' || !request.url?.startsWith('/v1/messages?')) {
      response.writeHead(request.method === 'HEAD' ? 200 : 404).end();
      return;
    }
    const body = Buffer.concat(chunks).toString('utf8');
    const { tools = [], messages } = requestBody.parse(JSON.parse(body));
    const results = messages.flatMap(({ content }) =>
      typeof content === 'string' ? [] : content.filter(({ type }) => type === 'tool_result'),
    );
    const { calls, firstId, text } = reply({ body, firstMessage: JSON.stringify(messages[0]), results });
    // Requests without tools come from the host itself, e.g. to generate a title.
    const callTool = calls.length > 0 && tools.length > 0;
    const blocks = callTool
      ? calls.map(([name, input], index) => ({
          content: { type: 'tool_use', id: `${ID_PREFIX}${firstId + index}`, name, input: {} },
          delta: { type: 'input_json_delta', partial_json: JSON.stringify(input) },
        }))
      : [{ content: { type: 'text', text: '' }, delta: { type: 'text_delta', text } }];
    response.writeHead(200, { 'content-type': 'text/event-stream' });
    response.end(eventsOf(blocks, callTool ? 'tool_use' : 'end_turn'));
  }

  return {
    url: `http://127.0.0.1:${port}`,
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}

/** One message, as server-sent events. */
function eventsOf(blocks: readonly { content: object; delta: object }[], stopReason: string): string {
  const usage = { input_tokens: 1, output_tokens: 1 };
  const message = {
    id: `msg_${randomUUID()}`,
    type: 'message',
    role: 'assistant',
    model: 'stub',
    content: [],
    stop_reason: null,
    stop_sequence: null,
    usage,
  };
  const events = [
    { type: 'message_start', message },
    ...blocks.flatMap(({ content, delta }, index) => [
      { type: 'content_block_start', index, content_block: content },
      { type: 'content_block_delta', index, delta },
      { type: 'content_block_stop', index },
    ]),
    { type: 'message_delta', delta: { stop_reason: stopReason, stop_sequence: null }, usage },
    { type: 'message_stop' },
  ];
  return events.map((event) => `event: ${event.type}\ndata: ${JSON.stringify(event)}\n\n`).join('');
}
