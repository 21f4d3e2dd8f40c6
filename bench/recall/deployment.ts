/** Runs an application without quorate: two replicas and its workers, behind a slow link to PostgreSQL. */
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort, listenOnFreePort } from '../../e2e/redis-server.ts';
import { type Client, substitute } from '../services/stress-client.ts';
import { startProcess } from '../services/stress-process.ts';
import type { Stores } from '../services/stress-stores.ts';

/** The latency of a database on another host, which keeps two simultaneous requests in step. */
const LATENCY_MS = 2;
const QUIET_MS = 60;
/** A write, followed by the status of a connection outside any transaction. */
const COMMITTED = /(?:COMMIT|(?:INSERT 0|UPDATE|DELETE) [1-9]\d*).Z.{4}I$/s;

export interface Environment {
  readonly service: string;
  readonly postgres: string;
  readonly workers?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
}

export class Link {
  /** After this many further commits, the link closes all connections until it is set to Infinity. That stands for a kill. */
  commitsLeft = Infinity;
  private lastMs = 0;
  private readonly sockets = new Set<Socket>();
  readonly server = createServer();

  constructor(port: number) {
    this.server.on('connection', (client) => {
      if (this.commitsLeft === 0) return void client.destroy();
      const database = connect({ port, host: '127.0.0.1', noDelay: true });
      for (const [socket, peer] of [
        [client, database],
        [database, client],
      ] as const) {
        this.sockets.add(socket.setNoDelay());
        socket
          .on('error', () => {})
          .on('close', () => {
            this.sockets.delete(socket);
            setTimeout(() => peer.destroy(), 2 * LATENCY_MS);
          });
      }
      client.on('data', (bytes) => setTimeout(() => database.write(bytes), LATENCY_MS));
      database.on('data', (bytes) => {
        this.lastMs = performance.now();
        if (COMMITTED.test(bytes.toString('latin1')) && --this.commitsLeft === 0) this.disconnect();
        else client.write(bytes);
      });
    });
  }

  disconnect(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  async quiet(): Promise<void> {
    while (performance.now() - this.lastMs < QUIET_MS) await sleep(QUIET_MS / 2);
  }
}

export interface Deployment {
  readonly stores: Stores;
  readonly link: Link;
  readonly replicas: readonly Client['server'][];
}

export function variablesOf(file: Environment, stores: Stores, port = stores.db.port): NodeJS.ProcessEnv {
  const addresses = { PGPORT: `${port}`, DATABASE_URL: `postgresql://postgres@127.0.0.1:${port}/postgres` };
  const env = { ...process.env, ...stores.env, ...addresses, PGSSLMODE: 'disable' };
  return { ...env, ...substitute(file.env ?? {}, env) };
}

export async function withDeployment<Result>(
  { cwd, file, stores }: { readonly cwd: string; readonly file: Environment; readonly stores: Stores },
  variables: NodeJS.ProcessEnv,
  use: (deployment: Deployment) => Promise<Result>,
): Promise<Result> {
  const link = new Link(stores.db.port);
  const env = { ...variablesOf(file, stores, await listenOnFreePort(link.server)), ...variables };
  const workers = Object.values(file.workers ?? {}).map((command) => startProcess(command, { cwd, env }));
  const replicas = [await freePort(), await freePort()].map((port) => ({
    // One process per replica saves the startup of the others.
    ...startProcess(file.service.replace(/ -w \d+/, ''), { cwd, env: { ...env, PORT: `${port}` } }),
    port,
  }));
  try {
    for (const { listening, port } of replicas) await listening(port);
    return await use({ stores, link, replicas });
  } finally {
    await Promise.all([...workers, ...replicas].map(({ stop }) => stop()));
    link.disconnect();
    link.server.close();
  }
}
