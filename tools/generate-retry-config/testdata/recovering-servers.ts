/** Loopback servers whose faults are temporary, so that a client with suitable retries completes every request. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Outcome {
  arrivals: number;
  /** A server sent 200 to a client that was still connected. */
  isCompleted: boolean;
  /** A retry arrived before the time that Retry-After asked for. */
  isEarly: boolean;
}

export interface RecoveringServers {
  /** `host:port` */
  readonly addresses: readonly string[];
  /** Keyed by `METHOD /path`. The servers share this state, so a fault hits whichever server is tried first. */
  readonly outcomes: ReadonlyMap<string, Outcome>;
  readonly stop: () => void;
}

interface State extends Outcome {
  readonly firstMs: number;
}

/** Timers may fire this much too early. */
const CLOCK_MS = 20;
const SLOW_MS = 1000;
const OUTAGE_MS = 2000;

/** Each fault handles a request to `/NAME/...`, or returns false once the server has recovered. */
const FAULTS: Readonly<Record<string, (state: State, response: ServerResponse) => unknown>> = {
  'limited-seconds': (state, response) => limitUntil(state.firstMs + 1000, '1', state, response),
  'limited-date': (state, response) => {
    const untilMs = 1000 * Math.ceil(state.firstMs / 1000 + 1);
    return limitUntil(untilMs, new Date(untilMs).toUTCString(), state, response);
  },
  'limited-long': (state, response) => limitUntil(Infinity, '3600', state, response),
  'limited-invalid': ({ arrivals }, response) => arrivals === 1 && response.writeHead(429, { 'retry-after': 'soon' }).end(),
  unavailable: ({ arrivals }, response) => arrivals === 1 && response.writeHead(503).end(),
  'bad-gateway': ({ arrivals }, response) => arrivals === 1 && response.writeHead(502).end(),
  outage: ({ firstMs }, response) => Date.now() < firstMs + OUTAGE_MS && response.writeHead(503).end(),
  overloaded: (_, response) => response.writeHead(503).end(),
  reset: ({ arrivals }, response) => arrivals === 1 && response.destroy(),
  slow: (state, response) => setTimeout(() => complete(state, response), SLOW_MS),
  hang: ({ arrivals }) => arrivals === 1,
  stuck: () => true,
  // The server has executed the request, and then the target of its redirect fails.
  'redirect-limited': (_, response) => response.writeHead(303, { location: '/always-limited' }).end(),
  'redirect-refused': (_, response) => response.writeHead(303, { location: `http://${refusingAddress(response.req.headers.host ?? '')}/` }).end(),
  'always-limited': (_, response) => response.writeHead(429).end(),
};

export async function startRecoveringServers(count: number): Promise<RecoveringServers> {
  const outcomes = new Map<string, State>();
  const servers = Array.from({ length: count }, () =>
    createServer((request, response) => {
      const key = `${request.method} ${request.url}`;
      const state = outcomes.get(key) ?? { arrivals: 0, isCompleted: false, isEarly: false, firstMs: Date.now() };
      outcomes.set(key, state);
      state.arrivals++;
      const fault = FAULTS[request.url?.split('/')[1] ?? ''];
      request.resume().on('end', () => {
        if (!fault?.(state, response)) complete(state, response);
      });
    }).listen(0, '127.0.0.1'),
  );
  await Promise.all(servers.map((server) => once(server, 'listening')));
  return {
    addresses: servers.map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`),
    outcomes,
    stop: () => {
      for (const server of servers) server.close().closeAllConnections();
    },
  };
}

/** Refuses connections: the running server at `address` holds the port, but listens on another loopback address. */
export function refusingAddress(address: string): string {
  return address.replace('127.0.0.1', '127.0.0.2');
}

/** Accepts requests, and never answers. */
export async function startHangingServer(): Promise<{ readonly address: string; readonly stop: () => void }> {
  const server = createServer(() => undefined).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, stop: () => server.close().closeAllConnections() };
}

function limitUntil(untilMs: number, retryAfter: string, state: State, response: ServerResponse): boolean {
  if (state.arrivals > 1 && Date.now() >= untilMs - CLOCK_MS) return false;
  state.isEarly ||= state.arrivals > 1;
  response.writeHead(429, { 'retry-after': retryAfter }).end();
  return true;
}

function complete(state: State, response: ServerResponse): void {
  state.isCompleted ||= !response.destroyed;
  response.end();
}
