/**
 * HTTP servers that fail as told, and calls through whatever stands before them. Everything listens on sockets in a
 * folder, so no port is taken twice.
 */
import { createServer, request, type Server } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { PATIENCE_MS } from './program.ts';
import { failureOf, type SeenCall, type Situation } from './wish.ts';

/** Says which call an attempt belongs to. */
const CALL_HEADER = 'x-call';
const REFUSAL = 'refusal';

export interface HttpServers {
  /** As programs write it: `unix:/folder/1`. */
  readonly addresses: readonly string[];
  readonly call: (socket: string) => Promise<readonly SeenCall[]>;
  readonly stop: () => void;
}

export async function startHttpServers(folder: string, count: number, situation: Situation): Promise<HttpServers> {
  const attempts = new Map<string, number>();
  let allArrived = (): void => {};
  // Calls of one moment fail at one moment, however long a busy machine takes to send them.
  const arrival = new Promise<void>((resolve) => {
    allArrived = resolve;
  });
  const startedMs = new Map<string, number>();
  const next = (call: string): string | undefined => {
    const attempt = (attempts.get(call) ?? 0) + 1;
    attempts.set(call, attempt);
    if (attempts.size === situation.calls) allArrived();
    const failure = failureOf(situation, attempt, performance.now() - (startedMs.get(call) ?? 0));
    return failure === REFUSAL ? undefined : failure;
  };
  const sockets = Array.from({ length: count }, (_, index) => join(folder, `${index + 1}`));
  const servers = await Promise.all(
    sockets
      // Where nobody listens, the connection is refused.
      .slice(situation.fails_with === REFUSAL ? (situation.failures ?? count) : 0)
      .map((socket) => startServer(socket, situation.answer_ms, next, arrival)),
  );
  const callOnce = async (socket: string, call: string): Promise<SeenCall> => {
    const startMs = performance.now();
    startedMs.set(call, startMs);
    const status = await send(socket, situation.call, call);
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
      Promise.all(Array.from({ length: situation.calls }, (_, index) => callOnce(socket, String(index)))),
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
  return new Promise((done, refused) => {
    server.on('error', refused).listen(socket, () => done(server));
  });
}

/** The status; undefined if there is no answer. */
function send(socketPath: string, method: string, call: string): Promise<number | undefined> {
  return new Promise((resolve) => {
    const sent = request(
      { socketPath, method, path: '/', headers: { [CALL_HEADER]: call }, agent: false },
      (answer) => {
        answer.resume().on('close', () => resolve(answer.statusCode));
      },
    );
    sent.on('error', () => resolve(undefined));
    sent.setTimeout(PATIENCE_MS, () => sent.destroy()).end();
  });
}

/** Whether something accepts connections there before long. */
export async function isListening(socketPath: string, isOver: () => boolean): Promise<boolean> {
  const untilMs = performance.now() + PATIENCE_MS;
  while (performance.now() < untilMs && !isOver()) {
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
