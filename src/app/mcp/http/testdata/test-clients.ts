/** Test clients: raw JSON requests, full MCP clients of both generations, and a raw socket for malformed requests. */
import { connect, type Socket } from 'node:net';
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { StreamableHTTPClientTransport as LegacyTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import { type Capabilities, type ContractClient, connectLegacy, connectModern } from '../../testdata/contract-client.ts';

/** A client of the 2026-07-28 protocol. */
export const currentClient = (url: string, headers: Record<string, string> = {}, capabilities: Capabilities = {}): Promise<ContractClient> =>
  connectModern(new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers } }), capabilities);

/** A client of the 2025 protocols. */
export const legacyClient = (url: string, headers: Record<string, string> = {}, capabilities: Capabilities = {}): Promise<ContractClient> =>
  connectLegacy(new LegacyTransport(new URL(url), { requestInit: { headers } }), capabilities);

export interface TestResponse {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  /** The `error.data` of a rejection. */
  readonly data: { readonly code?: string; readonly next_step?: string };
}

export const toolCall = (name: string, input: Record<string, unknown> = {}): string =>
  JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name, arguments: input } });

/** Headers that the transport requires on every request. */
export const HEADERS = { 'content-type': 'application/json', accept: 'application/json, text/event-stream' };

/** Posts `body`, by default a call of the 2025 protocol, which needs no handshake on a stateless server. */
export async function post(
  url: string,
  body: string = toolCall('echo', { text: 'hello' }),
  headers: Record<string, string> = {},
): Promise<TestResponse> {
  return readResponse(await fetch(url, { method: 'POST', body, headers: { ...HEADERS, ...headers } }));
}

/** Subscribes to list changes, which the server never sends. Resolves once the stream is open. */
export function openStream(url: string, signal: AbortSignal | null = null): Promise<Response> {
  const meta = 'io.modelcontextprotocol';
  const _meta = {
    [`${meta}/protocolVersion`]: '2026-07-28',
    [`${meta}/clientInfo`]: { name: 'test', version: '1.0.0' },
    [`${meta}/clientCapabilities`]: {},
  };
  const params = { notifications: { toolsListChanged: true }, _meta };
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'subscriptions/listen', params });
  const headers = { ...HEADERS, 'mcp-protocol-version': '2026-07-28', 'mcp-method': 'subscriptions/listen' };
  return fetch(url, { method: 'POST', body, headers, signal });
}

export async function readResponse(response: Response): Promise<TestResponse> {
  const text = await response.text();
  const json = response.headers.get('content-type')?.startsWith('application/json') ? JSON.parse(text) : {};
  return { status: response.status, headers: response.headers, text, data: json.error?.data ?? {} };
}

export interface RawClient {
  readonly socket: Socket;
  readonly send: (text: string) => void;
  /** Resolves to everything that the server sent, once it has closed the connection. */
  readonly received: Promise<string>;
}

/** A raw TCP connection to the server. */
export async function rawClient(url: string): Promise<RawClient> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  let text = '';
  socket.setEncoding('utf8');
  socket.on('data', (chunk: string) => {
    text += chunk;
  });
  // The server may close the connection with a reset.
  socket.on('error', () => undefined);
  const received = new Promise<string>((resolve) => socket.on('close', () => resolve(text)));
  await new Promise<void>((resolve) => socket.once('connect', resolve));
  return { socket, send: (line) => void socket.write(line), received };
}

export const head = (url: string, headers: Record<string, string>, method = 'POST', path = '/mcp'): string =>
  [
    `${method} ${path} HTTP/1.1`,
    `host: ${new URL(url).host}`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    '',
    '',
  ].join('\r\n');

/** Polls until `condition` holds; the test timeout bounds the wait. */
export async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await new Promise((resolve) => setTimeout(resolve, 5));
}
