/**
 * Adapts the SDK's MCP handler to Node's HTTP requests and responses. Unlike the SDK's adapter, it can cancel a call by
 * signal while the client stays connected, flushes the headers of a stream immediately, and leaves keep-alive to Node.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { type NodeIncomingMessageLike, toNodeHandler } from '@modelcontextprotocol/node';
import { createMcpHandler, type McpHttpHandler, type McpServerFactory } from '@modelcontextprotocol/server';
import type { Logger } from 'pino';
import { CLIENT_HEADER, CREDENTIAL_HEADER } from '../tool-requests.ts';
import type { HttpLimits } from './http-limits.ts';

/** See `CallOptions`. */
export interface Sender {
  readonly client: string;
  readonly credential: string;
}

export interface McpHandler {
  /** Handles one message in its protocol version. The call is canceled if the client disconnects or `signal` aborts. */
  serve(
    request: IncomingMessage,
    response: ServerResponse,
    message: unknown,
    sender: Sender,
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
    sender: Sender,
    signal?: AbortSignal,
  ): Promise<void> {
    const fetch: McpHttpHandler['fetch'] = async (webRequest, options) => {
      const ended = signal === undefined ? webRequest.signal : AbortSignal.any([webRequest.signal, signal]);
      const headers = new Headers(webRequest.headers);
      headers.set(CLIENT_HEADER, sender.client);
      headers.set(CREDENTIAL_HEADER, sender.credential);
      const webResponse = await handler.fetch(new Request(webRequest, { headers, signal: ended }), options);
      // The SDK sets `keep-alive` on streams, but that must be left to Node, which has the request and drain state.
      webResponse.headers.delete('connection');
      flushHeadersSoon(response);
      return webResponse;
    };
    // The adapter's type omits `undefined` where Node's own has it.
    await toNodeHandler({ fetch }, { onerror })(request as NodeIncomingMessageLike, response, message);
  }

  return { serve, close: () => handler.close() };
}

/** Node sends headers only with the first body byte, which a stream may not produce until the call ends. */
function flushHeadersSoon(response: ServerResponse): void {
  setImmediate(() => {
    if (response.headersSent && !response.writableEnded) response.flushHeaders();
  });
}
