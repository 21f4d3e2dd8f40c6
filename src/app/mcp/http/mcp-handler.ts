/**
 * Connects the SDK's handler of MCP over HTTP to Node's requests and responses. Unlike the SDK's own adapter, it can
 * end a call by a signal even if the client stays, sends the head of a stream at once, and leaves keep-alive to Node.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { type NodeIncomingMessageLike, toNodeHandler } from '@modelcontextprotocol/node';
import { createMcpHandler, type McpHttpHandler, type McpServerFactory } from '@modelcontextprotocol/server';
import type { Logger } from 'pino';
import { CLIENT_HEADER } from '../tool-requests.ts';
import type { HttpLimits } from './http-limits.ts';

export interface McpHandler {
  /**
   * Answers one message, in its own generation of the protocol. The call is cancelled if the client disconnects, or by
   * `signal`.
   */
  serve(
    request: IncomingMessage,
    response: ServerResponse,
    message: unknown,
    client: string,
    signal?: AbortSignal,
  ): Promise<void>;
  /** Ends streams, and calls of the current protocol. */
  close(): Promise<void>;
}

const REASON_LENGTH_MAX = 200;

export function mcpHandler(factory: McpServerFactory, limits: HttpLimits, logger: Logger): McpHandler {
  const handler = createMcpHandler(factory, {
    maxSubscriptions: limits.streamsMax,
    maxRequestBodySize: limits.bodyBytesMax,
    onerror: ({ message }) => logger.debug({ reason: message.slice(0, REASON_LENGTH_MAX) }, 'rejected by the protocol'),
  });
  const onerror = (err: Error): void => logger.error({ err }, 'request failed');

  async function serve(
    request: IncomingMessage,
    response: ServerResponse,
    message: unknown,
    client: string,
    signal?: AbortSignal,
  ): Promise<void> {
    const fetch: McpHttpHandler['fetch'] = async (webRequest, options) => {
      const ended = signal === undefined ? webRequest.signal : AbortSignal.any([webRequest.signal, signal]);
      const headers = new Headers(webRequest.headers);
      headers.set(CLIENT_HEADER, client);
      const answer = await handler.fetch(new Request(webRequest, { headers, signal: ended }), options);
      // The SDK asks for `keep-alive` on streams, but Node has to decide, since it knows the request and the drain.
      answer.headers.delete('connection');
      flushHeadSoon(response);
      return answer;
    };
    // The adapter's type omits `undefined` where Node's own has it.
    await toNodeHandler({ fetch }, { onerror })(request as NodeIncomingMessageLike, response, message);
  }

  return { serve, close: () => handler.close() };
}

/** Node sends the head only with the first byte of the body, which a stream may not have until the call ends. */
function flushHeadSoon(response: ServerResponse): void {
  setImmediate(() => {
    if (response.headersSent && !response.writableEnded) response.flushHeaders();
  });
}
