/**
 * A port that passes connections on to another one, unless the link between the two programs is cut.
 *
 * A cut link is silent, as in a real network: nobody is told that it ends. When it heals, its connections end, because a
 * stream with a hole is no fault of any network. A close or half-close travels behind the data, as in TCP.
 */
import { randomInt } from 'node:crypto';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import type { Relay } from '../../kernel/programs.ts';

const HOST = '127.0.0.1';

interface Connection {
  readonly ends: readonly [Socket, Socket];
  readonly fromPort: number;
  isSilent: boolean;
}

export async function openRelay(
  toPort: number,
  isOpen: (fromPort: number) => boolean,
  latencyMs: () => number = () => 0,
): Promise<Relay> {
  const connections = new Set<Connection>();
  let accepted = 0;
  let silenced = 0;
  const answers = new Answers();
  const silence = (connection: Connection): void => {
    silenced += 1;
    connection.isSilent = true;
    for (const end of connection.ends) end.pause();
  };
  const abort = (connection: Connection): void => {
    connections.delete(connection);
    for (const end of connection.ends) end.destroy();
  };
  const server = createServer({ allowHalfOpen: true }, (from) => {
    accepted += 1;
    const to = connect({ port: toPort, host: HOST, allowHalfOpen: true });
    const connection: Connection = { ends: [from, to], fromPort: from.remotePort ?? 0, isSilent: false };
    connections.add(connection);
    const link = { connection, latencyMs, abort: () => abort(connection) };
    forward(from, to, link, ({ passOn }) => passOn());
    forward(to, from, link, (delivery) => answers.add(delivery));
    if (!isOpen(connection.fromPort)) silence(connection);
  });
  await new Promise<void>((resolve) => {
    server.listen(0, HOST, resolve);
  });
  const { port } = server.address() as AddressInfo;
  return {
    port,
    get accepted() {
      return accepted;
    },
    get silenced() {
      return silenced;
    },
    keepAnswersAfter: (pieces) => answers.keepAfter(pieces),
    endConnections: () => {
      answers.forget();
      for (const connection of connections) abort(connection);
    },
    refresh: () => {
      for (const connection of connections) {
        const mayPass = isOpen(connection.fromPort);
        if (mayPass && connection.isSilent) abort(connection);
        else if (!mayPass && !connection.isSilent) silence(connection);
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
  /** Destroys both ends, with the data in flight. */
  readonly abort: () => void;
}

/** Passes one direction of a connection to `deliver`: its data, and then its end. */
function forward(
  source: Socket,
  sink: Socket,
  { connection, latencyMs, abort }: Link,
  deliver: (delivery: Delivery) => void,
): void {
  const enqueue = delayedInOrder(latencyMs);
  const send = (pieces: number, passOn: () => void): void => enqueue(() => deliver({ pieces, passOn }));
  source.on('data', (chunk) => send(1, () => connection.isSilent || !sink.writable || sink.write(chunk)));
  source.on('end', () => send(0, () => (connection.isSilent ? abort() : sink.end())));
  // An error is followed by `close`.
  source.on('error', () => {});
  source.on('close', () => {
    if (sink.destroyed || connection.isSilent) abort();
    else send(0, () => (connection.isSilent ? abort() : sink.destroySoon()));
  });
}

interface Delivery {
  /** 1 for data, 0 for a close. */
  readonly pieces: number;
  readonly passOn: () => void;
}

/** The program's responses, which can be held back. */
class Answers {
  private piecesLeft = Number.POSITIVE_INFINITY;
  private kept: Delivery[] = [];

  add(delivery: Delivery): void {
    if (this.kept.length > 0 || this.piecesLeft < delivery.pieces) {
      this.kept.push(delivery);
      return;
    }
    this.piecesLeft -= delivery.pieces;
    delivery.passOn();
  }

  keepAfter(pieces: number): void {
    const waiting = this.kept;
    this.kept = [];
    this.piecesLeft = pieces;
    for (const delivery of waiting) this.add(delivery);
  }

  forget(): void {
    this.kept = [];
    this.piecesLeft = Number.POSITIVE_INFINITY;
  }
}

/** Runs each action after its latency, but none before an earlier one. */
function delayedInOrder(latencyMs: () => number): (act: () => void) => void {
  const waiting: { readonly act: () => void; readonly dueMs: number }[] = [];
  const runDue = (): void => {
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      const leftMs = next.dueMs - performance.now();
      if (leftMs > 0) {
        setTimeout(runDue, leftMs).unref();
        return;
      }
      waiting.shift();
      next.act();
    }
  };
  return (act) => {
    waiting.push({ act, dueMs: performance.now() + latencyMs() });
    if (waiting.length === 1) runDue();
  };
}

/** Below the ports that systems give to outgoing connections: one of those could take the port of a killed server. */
const PORTS = { first: 10_000, count: 22_000 };

/** A port on which nothing listens, at least now. */
export function freePort(): Promise<number> {
  const port = PORTS.first + randomInt(PORTS.count);
  return new Promise((resolve) => {
    const server = createServer();
    server.on('error', () => resolve(freePort()));
    server.listen(port, HOST, () => server.close(() => resolve(port)));
  });
}
