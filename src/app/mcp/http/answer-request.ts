/**
 * Handles one HTTP request, from its first check to its line in the log.
 *
 * The cheapest checks come first: rate of the address, Host and Origin, path, token, method, body, a free slot. Only
 * then does the SDK see the request. `/healthz` and the resource metadata reveal nothing that needs protection, and
 * health checks may have any Host.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { performance } from 'node:perf_hooks';
import { finished } from 'node:stream/promises';
import { sessionMark } from '../person-pages.ts';
import { newSession, SESSION_HEADER, SESSION_LENGTH } from './cancellations.ts';
import { answerPreflight, letPageRead } from './cors.ts';
import { checkHostAndOrigin } from './host-guard.ts';
import type { Service } from './http-service.ts';
import { RefusalError, refuse, sendRefusal } from './refusal.ts';
import { readJsonBody } from './request-body.ts';
import { METADATA_PATH } from './resource-metadata.ts';

export const ENDPOINT_PATH = '/mcp';
export const HEALTH_PATH = '/healthz';
/** Where agents of the A2A protocol describe themselves. */
const AGENT_CARD_PATH = '/.well-known/agent-card.json';

/**
 * How long the rest of a refused body is discarded, so that the client can read the refusal before the socket closes.
 */
const LINGER_MS = 1_000;

/** One request while it is answered. */
interface Exchange {
  readonly service: Service;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly notes: Notes;
}

/** What is known about a request for the log. */
interface Notes {
  readonly client: string | undefined;
  readonly method: string | undefined;
  rpcMethod?: string | undefined;
  code?: string;
  reason?: string;
}

export async function answerRequest(
  service: Service,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const startedMs = performance.now();
  const notes: Notes = { client: request.socket.remoteAddress, method: request.method };
  let lost = false;
  response.once('close', () => {
    lost = !response.writableFinished;
  });
  try {
    await route({ service, request, response, notes });
  } catch (error) {
    answerError({ service, request, response, notes }, error);
  }
  // Passed to the operating system, or lost with the connection.
  await finished(response).catch(() => undefined);
  const durationMs = Math.round(performance.now() - startedMs);
  if (lost) service.logger.info({ ...notes, durationMs }, 'connection lost');
  else service.logger.info({ ...notes, status: response.statusCode, durationMs }, 'answered');
}

async function route(exchange: Exchange): Promise<void> {
  const { service, request, response } = exchange;
  const [path = ''] = (request.url ?? '').split('?');
  if (service.draining) response.setHeader('connection', 'close');
  if (path === HEALTH_PATH) return answerHealth(exchange);
  letPageRead(service.guard, request, response);
  checkRate(service, request);
  checkHostAndOrigin(service.guard, request);
  if (answerPreflight(service.guard, request, response)) return;
  if (path === METADATA_PATH || path.startsWith(`${METADATA_PATH}/`)) return answerMetadata(exchange);
  if (path === AGENT_CARD_PATH) refuseAgentCard();
  if (path !== ENDPOINT_PATH) refuseUnknownPath();
  await service.authenticate(request.headers.authorization);
  requireMethod(request, ['POST']);
  await answerCall(exchange);
}

async function answerCall(exchange: Exchange): Promise<void> {
  const { service, request, notes } = exchange;
  const body = await readJsonBody(request, service.limits, service.bodies);
  try {
    // Checked only now, since a body may still have been arriving when the drain began.
    if (service.draining) refuseWhileDraining();
    notes.rpcMethod = methodOf(body.json);
    const client = clientOf(request);
    const leave = service.calls.enter(notes.rpcMethod === 'subscriptions/listen' ? 'stream' : 'call', client);
    try {
      await serveMessage(exchange, body.json, client);
    } finally {
      leave();
    }
  } finally {
    body.release();
  }
}

/** Resolves when the answer has left, or its connection is lost. */
async function serveMessage({ service, request, response }: Exchange, message: unknown, client: string): Promise<void> {
  const { handler, cancellations } = service;
  const session = request.headers[SESSION_HEADER];
  const cancellable = cancellations.begin(typeof session === 'string' ? session : undefined, message);
  if (methodOf(message) === 'initialize') response.setHeader(SESSION_HEADER, newSession() + sessionMark(message));
  try {
    await handler.serve(request, response, message, client, cancellable.signal);
    await finished(response).catch(() => undefined);
  } finally {
    cancellable.end();
  }
}

/**
 * Who gets a share of the server: an address, or one session of it, since people behind a proxy have the same address.
 */
function clientOf({ socket, headers }: IncomingMessage): string {
  const session = headers[SESSION_HEADER];
  return `${socket.remoteAddress ?? ''} ${typeof session === 'string' ? session.slice(0, SESSION_LENGTH) : ''}`;
}

/** The JSON-RPC method for the log. The sender chose it, so it is logged only if it looks like one. */
function methodOf(message: unknown): string | undefined {
  if (Array.isArray(message)) return 'batch';
  if (typeof message !== 'object' || message === null || !('method' in message)) return undefined;
  const { method } = message;
  return typeof method === 'string' && /^[\w/]{1,64}$/.test(method) ? method : undefined;
}

function answerHealth({ service: { draining }, request, response }: Exchange): void {
  requireMethod(request, ['GET', 'HEAD']);
  sendJson(response, draining ? 503 : 200, JSON.stringify({ status: draining ? 'draining' : 'ok' }));
}

function answerMetadata({ service: { metadata }, request, response }: Exchange): void {
  if (metadata === undefined) refuseUnknownPath();
  requireMethod(request, ['GET', 'HEAD']);
  sendJson(response, 200, metadata.document);
}

function sendJson(response: ServerResponse, status: number, body: string): void {
  response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' });
  response.end(body);
}

function checkRate({ rate, limits }: Service, request: IncomingMessage): void {
  const waitMs = rate.take(request.socket.remoteAddress ?? '', performance.now());
  if (waitMs === 0) return;
  const { burstRequests, requestsPerSecond } = limits;
  refuse(
    429,
    {
      code: 'http/rate_limited',
      message: `more than ${burstRequests} requests at once, or ${requestsPerSecond} per second, from this address`,
      nextStep: `Send the request again after ${waitMs} ms.`,
    },
    { 'retry-after': String(Math.ceil(waitMs / 1000)) },
  );
}

function requireMethod({ method = '' }: IncomingMessage, allowed: readonly string[]): void {
  if (allowed.includes(method)) return;
  refuse(
    405,
    {
      code: 'http/method_not_allowed',
      message: 'this path does not support this HTTP method',
      received: method,
      expected: allowed.join(' or '),
      nextStep: 'Send each JSON-RPC message as its own POST: the server keeps no sessions and pushes nothing.',
    },
    { allow: allowed.join(', ') },
  );
}

function refuseUnknownPath(): never {
  refuse(404, {
    code: 'http/not_found',
    message: 'nothing is served at this path',
    expected: `POST ${ENDPOINT_PATH} or GET ${HEALTH_PATH}`,
    nextStep: `The MCP endpoint is ${ENDPOINT_PATH}.`,
  });
}

/** Earlier versions had a card here, which announced an agent that speaks no A2A. */
function refuseAgentCard(): never {
  refuse(410, {
    code: 'http/not_found',
    message: 'there is no A2A agent here; the tools are served over MCP',
    nextStep: `Connect an MCP client to ${ENDPOINT_PATH} on this server.`,
  });
}

function refuseWhileDraining(): never {
  refuse(
    503,
    {
      code: 'http/draining',
      message: 'the server is shutting down and accepts no new calls',
      nextStep: 'Connect again in a few seconds, when another server may have replaced it.',
    },
    { 'retry-after': '5' },
  );
}

function answerError({ service: { logger }, request, response, notes }: Exchange, error: unknown): void {
  if (request.destroyed && !request.complete) return;
  if (response.headersSent) {
    logger.error({ err: error }, 'request failed while it was answered');
    response.destroy();
    return;
  }
  if (error instanceof RefusalError) {
    notes.code = error.refusal.failure.code;
    notes.reason = error.refusal.failure.message;
    sendRefusal(response, error.refusal);
  } else {
    logger.error({ err: error }, 'request failed');
    sendRefusal(response, { status: 500, failure: INTERNAL });
  }
  if (!request.complete) lingerThenClose(request);
}

/** Meanwhile Node discards the rest of the body; if the request ends in time, the connection stays open. */
function lingerThenClose(request: IncomingMessage): void {
  const close = (): void => {
    if (!request.complete) request.socket.destroy();
  };
  setTimeout(close, LINGER_MS).unref();
}

const INTERNAL = {
  code: 'internal/invariant',
  message: 'the server failed; its log has the details',
  nextStep: 'Send the request again; if it fails again, report it with the line from the log.',
} as const;
