/**
 * A TCP proxy that can simulate a network partition between two programs.
 *
 * A partition blackholes traffic, as in a real network: neither end is notified. When the partition heals, the affected
 * connections are closed, because no real network delivers a TCP stream with a gap. A close or half-close is delivered
 * after the preceding data, as in TCP.
 */
import { randomInt } from 'node:crypto';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import type { Relay } from '../../kernel/relay.ts';

const HOST = '127.0.0.1';

interface Connection {
  readonly ends: readonly [Socket, Socket];
  readonly fromPort: number;
  isBlackholed: boolean;
}

/** `target` is a loopback port, or the paths of two Unix sockets. */
export async function openRelay(
  target: number | { readonly listenPath: string; readonly targetPath: string },
  isOpen: (fromPort: number) => boolean,
  latencyMs: () => number = () => 0,
): Promise<Relay> {
  const [listenAt, connectTo] =
    typeof target === 'number'
      ? [
          { port: 0, host: HOST },
          { port: target, host: HOST },
        ]
      : [{ path: target.listenPath }, { path: target.targetPath }];
  const connections = new Set<Connection>();
  let accepted = 0;
  let blackholedCount = 0;
  const responses = new ResponseBuffer();
  const blackhole = (connection: Connection): void => {
    blackholedCount += 1;
    connection.isBlackholed = true;
    for (const end of connection.ends) end.pause();
  };
  const abort = (connection: Connection): void => {
    connections.delete(connection);
    for (const end of connection.ends) end.destroy();
  };
  const server = createServer({ allowHalfOpen: true }, (from) => {
    accepted += 1;
    const to = connect({ ...connectTo, allowHalfOpen: true });
    const connection: Connection = { ends: [from, to], fromPort: from.remotePort ?? 0, isBlackholed: false };
    connections.add(connection);
    const link = { connection, latencyMs, abort: () => abort(connection) };
    forward(from, to, link, (delivery) => delivery.send());
    forward(to, from, link, (delivery) => responses.add(delivery));
    if (!isOpen(connection.fromPort)) blackhole(connection);
  });
  await new Promise<void>((resolve) => {
    server.listen(listenAt, resolve);
  });
  const { port = 0 } = server.address() as Partial<AddressInfo>;
  return {
    port,
    get accepted() {
      return accepted;
    },
    get blackholed() {
      return blackholedCount;
    },
    holdResponsesAfter: (chunks) => responses.holdAfter(chunks),
    closeConnections: () => {
      responses.reset();
      for (const connection of connections) abort(connection);
    },
    refresh: () => {
      for (const connection of connections) {
        const mayPass = isOpen(connection.fromPort);
        if (mayPass && connection.isBlackholed) abort(connection);
        else if (!mayPass && !connection.isBlackholed) blackhole(connection);
      }
    },
    close: () => {
      server.close();
      for (const connection of connections) abort(connection);
    },
  };
}

interface Link {
  readonly connection: Connection;
  readonly latencyMs: () => number;
  /** Destroys both sockets and drops the data in flight. */
  readonly abort: () => void;
}

/** Forwards one direction of a connection to `deliver`: first the data, then the close. */
function forward(
  source: Socket,
  sink: Socket,
  { connection, latencyMs, abort }: Link,
  deliver: (delivery: Delivery) => void,
): void {
  const enqueue = delayedInOrder(latencyMs);
  const schedule = (chunks: number, send: () => void): void => enqueue(() => deliver({ chunks, send }));
  source.on('data', (chunk) => schedule(1, () => connection.isBlackholed || !sink.writable || sink.write(chunk)));
  source.on('end', () => schedule(0, () => (connection.isBlackholed ? abort() : sink.end())));
  // An error is followed by `close`.
  source.on('error', () => {});
  source.on('close', () => {
    if (sink.destroyed || connection.isBlackholed) abort();
    else schedule(0, () => (connection.isBlackholed ? abort() : sink.destroySoon()));
  });
}

interface Delivery {
  /** 1 for data, 0 for a close. */
  readonly chunks: number;
  readonly send: () => void;
}

/** The program's responses, which can be held back. */
class ResponseBuffer {
  private remainingChunks = Number.POSITIVE_INFINITY;
  private held: Delivery[] = [];

  add(delivery: Delivery): void {
    if (this.held.length > 0 || this.remainingChunks < delivery.chunks) {
      this.held.push(delivery);
      return;
    }
    this.remainingChunks -= delivery.chunks;
    delivery.send();
  }

  holdAfter(chunks: number): void {
    const waiting = this.held;
    this.held = [];
    this.remainingChunks = chunks;
    for (const delivery of waiting) this.add(delivery);
  }

  reset(): void {
    this.held = [];
    this.remainingChunks = Number.POSITIVE_INFINITY;
  }
}

/** Runs each callback after its latency, preserving submission order. */
function delayedInOrder(latencyMs: () => number): (callback: () => void) => void {
  const waiting: { readonly callback: () => void; readonly dueMs: number }[] = [];
  const runDue = (): void => {
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      const remainingMs = next.dueMs - performance.now();
      if (remainingMs > 0) {
        setTimeout(runDue, remainingMs).unref();
        return;
      }
      waiting.shift();
      next.callback();
    }
  };
  return (callback) => {
    waiting.push({ callback, dueMs: performance.now() + latencyMs() });
    if (waiting.length === 1) runDue();
  };
}

/** Below the ephemeral port range, so that an outgoing connection cannot take the port of a killed server. */
const PORTS = { first: 10_000, count: 22_000, remembered: 1_000 };

/** A server may bind its port seconds after another has asked for one. */
const recentPorts: number[] = [];

/** Finds a port that is currently unused. */
export async function freePort(): Promise<number> {
  const port = PORTS.first + randomInt(PORTS.count);
  if (recentPorts.includes(port)) return freePort();
  if (recentPorts.push(port) > PORTS.remembered) recentPorts.shift();
  return (await isPortFree(port)) && (await reservePort(port)) ? port : freePort();
}

/** Whether a server could bind the port now. A listener, an outgoing connection or its TIME_WAIT state prevents that. */
export function isPortFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.on('error', () => resolve(false));
    server.listen(port, HOST, () => server.close(() => resolve(true)));
  });
}

/** A server starts within this time, or its start has failed. */
const RESERVATION_MS = 300_000;
/** Each takes a file descriptor. */
const RESERVATIONS_MAX = 100;
const reservations: Server[] = [];

/**
 * Keeps other threads and runs of quorate from choosing the port before its server binds it. Linux allows one listener
 * per abstract socket name, and frees the name when its process ends.
 */
export function reservePort(port: number): Promise<boolean> {
  if (process.platform !== 'linux') return Promise.resolve(true);
  return new Promise((resolve) => {
    const lock = createServer((socket) => socket.destroy()).unref();
    lock.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code !== 'EADDRINUSE'));
    lock.listen(`\0quorate-port-${port}`, () => {
      setTimeout(() => lock.close(), RESERVATION_MS).unref();
      if (reservations.push(lock) > RESERVATIONS_MAX) reservations.shift()?.close();
      resolve(true);
    });
  });
}
