/**
 * The MCP server over Streamable HTTP: `POST /mcp`, `GET /healthz`, and the resource metadata if an issuer is
 * configured.
 *
 * The SDK's handler serves both protocol generations statelessly, creating one server instance per request. A client
 * disconnect cancels the call through the request's abort signal. TLS and cross-process limits are left to a proxy.
 *
 * `drain` shuts down gracefully: it rejects new requests, gives running calls time to finish, then closes streams and
 * sockets. The composition root decides which signal triggers it.
 */
import { createServer, type Server } from 'node:http';
import type { Socket } from 'node:net';
import type { McpServerFactory } from '@modelcontextprotocol/server';
import { ENDPOINT_PATH, handleRequest } from './handle-request.ts';
import { isLoopback, urlHostname } from './host-guard.ts';
import { type HttpOptions, openService, type Service } from './http-service.ts';
import { respondOnSocket, unreadableRequest } from './unreadable-request.ts';

export interface HttpService {
  /** The endpoint, e.g. `http://127.0.0.1:3000/mcp`. */
  readonly url: string;
  /** Shuts down gracefully and resolves to the number of aborted calls. Repeated calls return the same promise. */
  drain(): Promise<DrainResult>;
  /** Shuts down immediately and cancels running calls. */
  close(): Promise<void>;
}

export interface DrainResult {
  readonly abandoned: number;
}

const LOOPBACK = '127.0.0.1';
/** Interval at which Node checks for request timeouts. */
const TIMEOUT_CHECK_MS = 500;
/** Time allowed for sending cancellation responses. */
const CANCEL_TIMEOUT_MS = 500;
/** Time to send the last messages of streams. */
const FLUSH_MS = 50;

export async function serveOverHttp(factory: McpServerFactory, options: HttpOptions): Promise<HttpService> {
  const host = options.host ?? LOOPBACK;
  const service = openService(factory, host, options);
  const server = createHttpServer(service);
  const url = await listen(server, host, options.port);
  service.logger.info({ url, limits: service.limits }, 'listening');
  // With port 0, the log is the only way to find the chosen port.
  if (options.port === 0 && !service.logger.isLevelEnabled('info')) service.logger.warn({ url }, 'listening');
  if (!isLoopback(host)) service.logger.warn('connections are not encrypted: put a TLS proxy in front');
  let drained: Promise<DrainResult> | undefined;
  const drain = (): Promise<DrainResult> => {
    drained ??= drainServer(server, service);
    return drained;
  };
  return { url, drain, close: () => closeServer(server, service) };
}

function createHttpServer(service: Service): Server {
  const { limits, logger } = service;
  const server = createServer(
    {
      headersTimeout: limits.headersTimeoutMs,
      requestTimeout: limits.requestTimeoutMs,
      keepAliveTimeout: limits.keepAliveTimeoutMs,
      connectionsCheckingInterval: Math.min(TIMEOUT_CHECK_MS, limits.headersTimeoutMs),
    },
    (request, response) => void handleRequest(service, request, response),
  );
  server.maxConnections = limits.connectionsMax;
  server.timeout = limits.idleTimeoutMs;
  server.on('clientError', (error: NodeJS.ErrnoException, socket: Socket) => {
    const rejection = unreadableRequest(error.code, limits);
    const { code, message } = rejection.failure;
    logger.info(
      { client: socket.remoteAddress, status: rejection.status, code, reason: message },
      'unreadable request',
    );
    respondOnSocket(socket, rejection);
  });
  server.on('drop', (connection) => {
    logger.warn({ client: connection?.remoteAddress, connectionsMax: limits.connectionsMax }, 'connection dropped');
  });
  return server;
}

function listen(server: Server, host: string, port: number): Promise<string> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      server.off('error', reject);
      const address = server.address();
      const boundPort = typeof address === 'object' && address !== null ? address.port : port;
      resolve(`http://${urlHostname(host)}:${boundPort}${ENDPOINT_PATH}`);
    });
  });
}

async function drainServer(server: Server, service: Service): Promise<DrainResult> {
  const { calls, limits, logger } = service;
  logger.info({ calls: calls.count(), drainTimeoutMs: limits.drainTimeoutMs }, 'draining');
  service.draining = true;
  const closed = stopListening(server);
  const abandoned = await calls.idle(limits.drainTimeoutMs);
  if (abandoned > 0) {
    logger.warn({ abandoned, drainTimeoutMs: limits.drainTimeoutMs }, 'calls aborted');
    await service.cancelCalls();
    await calls.idle(CANCEL_TIMEOUT_MS);
  }
  await service.handler.close();
  await new Promise((resolve) => setTimeout(resolve, FLUSH_MS));
  server.closeAllConnections();
  await closed;
  logger.info({ abandoned }, 'drained');
  return { abandoned };
}

async function closeServer(server: Server, service: Service): Promise<void> {
  service.draining = true;
  const closed = stopListening(server);
  await service.handler.close();
  server.closeAllConnections();
  await closed;
}

/** Also closes idle connections. Resolves when the last connection is closed, even on a repeated call. */
function stopListening(server: Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()));
}
