/**
 * HTTP servers with scripted failures, and a client that calls them through a proxy. Everything listens on Unix sockets
 * in one folder, which avoids port conflicts.
 */
import { createServer, request, type Server } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { CALL_TIMEOUT_MS } from './program.ts';
import { failureOf, type ObservedCall, type Scenario } from './requirement.ts';

/** Identifies the call to which an attempt belongs. */
const CALL_HEADER = 'x-call';
const CONNECTION_REFUSED = 'refusal';

export interface HttpServers {
  /** In the proxies' syntax: `unix:/folder/1`. */
  readonly addresses: readonly string[];
  readonly call: (socket: string) => Promise<readonly ObservedCall[]>;
  readonly stop: () => void;
}

export async function startHttpServers(folder: string, count: number, scenario: Scenario): Promise<HttpServers> {
  const attempts = new Map<string, number>();
  let allArrived = (): void => {};
  // Hold failures until all concurrent calls have arrived, so that they fail together even on a busy machine.
  const arrival = new Promise<void>((resolve) => {
    allArrived = resolve;
  });
  const startedMs = new Map<string, number>();
  const next = (call: string): string | undefined => {
    const attempt = (attempts.get(call) ?? 0) + 1;
    attempts.set(call, attempt);
    if (attempts.size === scenario.calls) allArrived();
    const failure = failureOf(scenario, attempt, performance.now() - (startedMs.get(call) ?? 0));
    return failure === CONNECTION_REFUSED ? undefined : failure;
  };
  const sockets = Array.from({ length: count }, (_, index) => join(folder, `${index + 1}`));
  const servers = await Promise.all(
    sockets
      // Leave these sockets without a listener so that connections fail.
      .slice(scenario.fails_with === CONNECTION_REFUSED ? (scenario.failures ?? count) : 0)
      .map((socket) => startServer(socket, scenario.answer_ms, next, arrival)),
  );
  const callOnce = async (socket: string, call: string): Promise<ObservedCall> => {
    const startMs = performance.now();
    startedMs.set(call, startMs);
    const status = await send(socket, scenario.call, call);
    return {
      succeeded: status === 200,
      status,
      attempts: attempts.get(call) ?? 0,
      endedAfterMs: performance.now() - startMs,
    };
  };
  return {
    addresses: sockets.map((socket) => `unix:${socket}`),
    call: (socket) =>
      Promise.all(Array.from({ length: scenario.calls }, (_, index) => callOnce(socket, String(index)))),
    stop: () => {
      for (const server of servers) server.close().closeAllConnections();
    },
  };
}

function startServer(
  socket: string,
  answerMs: number,
  next: (call: string) => string | undefined,
  arrival: Promise<void>,
): Promise<Server> {
  const server = createServer((incoming, response) => {
    const failure = next(String(incoming.headers[CALL_HEADER]));
    if (failure === undefined) setTimeout(() => response.writeHead(200).end(), answerMs);
    else if (failure !== 'silence') void arrival.then(() => response.writeHead(Number(failure)).end());
  });
  return new Promise((resolve, reject) => {
    server.on('error', reject).listen(socket, () => resolve(server));
  });
}

/** Resolves to the status code, or undefined if there is no response. */
function send(socketPath: string, method: string, call: string): Promise<number | undefined> {
  return new Promise((resolve) => {
    const sent = request(
      { socketPath, method, path: '/', headers: { [CALL_HEADER]: call }, agent: false },
      (response) => {
        response.resume().on('close', () => resolve(response.statusCode));
      },
    );
    sent.on('error', () => resolve(undefined));
    sent.setTimeout(CALL_TIMEOUT_MS, () => sent.destroy()).end();
  });
}

/** Polls until the socket accepts connections, `hasExited` returns true, or the timeout expires. */
export async function isListening(socketPath: string, hasExited: () => boolean): Promise<boolean> {
  const untilMs = performance.now() + CALL_TIMEOUT_MS;
  while (performance.now() < untilMs && !hasExited()) {
    const connected = await new Promise<boolean>((resolve) => {
      const probe = connect(socketPath, () => resolve(true)).on('error', () => resolve(false));
      probe.unref();
      setTimeout(() => probe.destroy(), 1000).unref();
    });
    if (connected) return true;
    await pause(20);
  }
  return false;
}
