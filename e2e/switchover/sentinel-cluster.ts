/** A primary, two replicas and three Sentinels on free loopback ports. The replicas can be made to lag. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createConnection, createServer } from 'node:net';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { freePort, listenOnFreePort } from '../redis-server.ts';
import { type Load, until } from './load.ts';

const HOST = '127.0.0.1';
export const MASTER_NAME = 'mymaster';

export interface SentinelSetup {
  readonly program: string;
  /** Lines of redis.conf. */
  readonly config: string;
  readonly downAfterMs?: number | undefined;
}

export interface Server {
  readonly port: number;
  readonly folder: string;
  readonly isSentinel: boolean;
}

export class SentinelCluster implements Disposable {
  /** The first one starts as the primary. */
  readonly servers: Server[] = [];
  readonly sentinels: Server[] = [];
  /** The delay of the first primary's replication stream. */
  lagMs = 0;
  private readonly processes = new Map<Server, ChildProcess>();
  private readonly resources = new DisposableStack();
  private readonly setup: SentinelSetup;

  constructor(setup: SentinelSetup) {
    this.setup = setup;
  }

  get primary(): Server {
    return this.servers[0] as Server;
  }

  async create(scratch: string): Promise<void> {
    const { config, downAfterMs } = this.setup;
    const common = `repl-diskless-sync-delay 0\n${config}`;
    this.servers.push(await this.add(scratch, common, false));
    const replicaOf = `replicaof ${HOST} ${await this.startDelayingProxy()}`;
    while (this.servers.length < 3) this.servers.push(await this.add(scratch, `${common}\n${replicaOf}`, false));
    await this.awaitReplicas(this.primary);
    const monitor = `sentinel monitor ${MASTER_NAME} ${HOST} ${this.primary.port} 2`;
    const timeout = downAfterMs === undefined ? '' : `sentinel down-after-milliseconds ${MASTER_NAME} ${downAfterMs}`;
    while (this.sentinels.length < 3) this.sentinels.push(await this.add(scratch, `${monitor}\n${timeout}`, true));
    for (const sentinel of this.sentinels) {
      const peers = async (kind: string): Promise<boolean> => {
        const list = (await send(sentinel, `SENTINEL ${kind} ${MASTER_NAME}`)) as string[][];
        return (
          list.filter((fields) => !/disconnected|_down/.test(fields[fields.indexOf('flags') + 1] ?? '')).length === 2
        );
      };
      await until('the Sentinels know all nodes', async () => (await peers('REPLICAS')) && peers('SENTINELS'));
    }
  }

  /** One client stays with its server until the connection closes, and the other follows the Sentinels' announcements. */
  load(): Load {
    const sentinels = this.sentinels.map(({ port }) => ({ host: HOST, port }));
    const clients = [false, true].map((failoverDetector) => {
      const client = new Redis({ sentinels, name: MASTER_NAME, failoverDetector, retryStrategy: () => 100 });
      this.resources.defer(() => client.disconnect());
      return client.on('error', () => {});
    });
    return {
      writers: clients.map((client) => (record) => client.sadd('records', record)),
      read: async () => ((await send(await this.namedPrimary(), 'SMEMBERS records')) as string[]).map(Number),
    };
  }

  async namedPrimary(sentinel = this.sentinels[0] as Server): Promise<Server> {
    const [, port] = (await send(sentinel, `SENTINEL GET-MASTER-ADDR-BY-NAME ${MASTER_NAME}`)) as string[];
    return this.servers.find((server) => server.port === Number(port)) as Server;
  }

  awaitReplicas(primary: Server): Promise<void> {
    return until('both replicas are online', async () => (await info(primary)).match(/state=online/g)?.length === 2);
  }

  async start(server: Server): Promise<void> {
    const args = [join(server.folder, 'redis.conf'), ...(server.isSentinel ? ['--sentinel'] : [])];
    this.processes.set(server, spawn(this.setup.program, args, { cwd: server.folder, stdio: 'ignore' }));
    await until(`the server on port ${server.port} answers`, async () => (await send(server, 'PING')) === 'PONG');
  }

  /** A clean shutdown, as systemd and Kubernetes request it. */
  async stop(server: Server): Promise<void> {
    const child = this.processes.get(server) as ChildProcess;
    child.kill('SIGTERM');
    await once(child, 'exit');
  }

  [Symbol.dispose](): void {
    this.resources.dispose();
    for (const child of this.processes.values()) child.kill('SIGKILL');
  }

  private async add(scratch: string, config: string, isSentinel: boolean): Promise<Server> {
    const server = { port: await freePort(), folder: mkdtempSync(join(scratch, 'redis-')), isSentinel };
    writeFileSync(join(server.folder, 'redis.conf'), `bind ${HOST}\nport ${server.port}\n${config}\n`);
    await this.start(server);
    return server;
  }

  private startDelayingProxy(): Promise<number> {
    const proxy = createServer((replica) => {
      const primary = createConnection(this.primary.port, HOST);
      replica.on('error', () => {}).on('close', () => primary.destroy());
      replica.pipe(primary);
      primary.on('error', () => {}).on('data', (data) => setTimeout(() => replica.write(data), this.lagMs));
      primary.on('close', () => setTimeout(() => replica.end(), this.lagMs));
    });
    this.resources.defer(() => proxy.close());
    return listenOnFreePort(proxy);
  }
}

/** Uses a new connection, because a failover closes the existing ones. */
export async function send({ port }: Server, command: string): Promise<unknown> {
  const options = { lazyConnect: true, enableReadyCheck: false, retryStrategy: () => null, protocol: 2 } as const;
  const client = new Redis(port, HOST, options).on('error', () => {});
  const [name = '', ...args] = command.split(' ');
  try {
    await client.connect();
    return await client.call(name, ...args);
  } finally {
    client.disconnect();
  }
}

export async function info(server: Server): Promise<string> {
  return String(await send(server, 'INFO'));
}

export async function infoField(server: Server, name: string): Promise<string | undefined> {
  return new RegExp(`^${name}:(\\S+)`, 'm').exec(await info(server))?.[1];
}
