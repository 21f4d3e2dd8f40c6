/** A private Redis or Valkey server without persistence. */

import { readFileSync, writeFileSync } from 'node:fs';
import { deserialize, serialize } from 'node:v8';
import type { Revert, Row } from '../../../../kernel/services/testbed.ts';
import type { Variables } from '../../host/launcher.ts';
import { ServerPort } from '../../host/server-port.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { Protocol } from '../../proxy/protocol.ts';
import type { Login } from '../login.ts';
import {
  installedProgram,
  programVersion,
  type Store,
  type StoreContext,
  startServer,
  withArguments,
} from '../store.ts';
import { RedisClient, stringsOf } from './client.ts';
import { readKeys } from './keys.ts';
import { redisLogin } from './login.ts';
import { createRedisCodec } from './protocol.ts';
import { Rewinder, type State } from './rewind.ts';

const INSTALLATION = {
  product: 'Redis or Valkey',
  folders: [],
  install: 'Debian: apt install redis-server; Fedora: dnf install valkey; conda install redis-server',
};

/** Deletes what the volatile-* policies may evict. They are the default of the managed services. */
const EVICT = `
  local count = 0
  for db = 0, 15 do
    redis.call('SELECT', db)
    for _, key in ipairs(redis.call('KEYS', '*')) do
      if redis.call('PTTL', key) >= 0 then count = count + redis.call('DEL', key) end
    end
  end
  return count`;

export class Redis implements Store {
  readonly name = 'redis';
  readonly port: number;
  readonly version: string;
  private readonly folder: string;
  private readonly client: RedisClient;
  private readonly rewinder: Rewinder;

  static async start(context: StoreContext): Promise<Redis> {
    const folder = context.launcher.host.folder('redis');
    const port = await ServerPort.choose('redis', context.activity);
    const pidFile = `${folder}/pid`;
    const program = installedProgram(context, INSTALLATION, ['redis-server', 'valkey-server'], folder);
    const args = ['--bind', LOOPBACK, '--save', '', '--hz', '1', '--pidfile', pidFile];
    const specOf = () => withArguments(program, ['--port', String(port.number), ...args]);
    const { client } = await startServer(context, 'redis', [port], specOf, async () => {
      const candidate = new RedisClient(port.number);
      // Another server may have taken the port, and its data must never be flushed.
      if (
        stringsOf(await candidate.attempt(['CONFIG', 'GET', 'pidfile']))[1] === Buffer.from(pidFile).toString('latin1')
      )
        return candidate;
      candidate.close();
      throw new Error('the port belongs to another server');
    });
    return new Redis(port.number, programVersion(program), folder, client);
  }

  private constructor(port: number, version: string, folder: string, client: RedisClient) {
    this.port = port;
    this.version = version;
    this.folder = folder;
    this.client = client;
    this.rewinder = new Rewinder(client);
  }

  variables(port: number): Variables {
    return { REDIS_URL: `redis://${LOOPBACK}:${port}`, REDIS_HOST: LOOPBACK, REDIS_PORT: String(port) };
  }

  async loadCodec(): Promise<() => Protocol> {
    return createRedisCodec(await this.client.call(['COMMAND']));
  }

  login(): Login {
    return redisLogin;
  }

  async time(): Promise<number> {
    return Number(stringsOf(await this.client.call(['TIME']))[0]);
  }

  async dumpText(): Promise<string> {
    const path = `${this.folder}/dump.json`;
    writeFileSync(path, (await readKeys(this.client)).map(({ key, value }) => JSON.stringify([key, value])).join('\n'));
    return path;
  }

  async seal(image: string): Promise<void> {
    writeFileSync(image, serialize(await this.rewinder.read()));
    // The proxies have not seen the scripts that a migration loaded.
    await this.client.call(['SCRIPT', 'FLUSH']);
  }

  recreate(image: string): Promise<void> {
    return this.rewinder.load(deserialize(readFileSync(image)) as State);
  }

  snapshot(): Promise<void> {
    return this.rewinder.snapshot();
  }

  async keepSnapshot(): Promise<Revert> {
    return this.rewinder.keepSnapshot();
  }

  restore(): Promise<string | undefined> {
    return this.rewinder.restore();
  }

  /** The server checks the timeouts of blocked clients whenever it wakes. */
  async checkTimeouts(): Promise<void> {
    await this.client.call(['PING']);
  }

  async unblock(): Promise<void> {
    const clients = ((await this.client.call(['CLIENT', 'LIST'])) as Buffer).toString();
    for (const [, id = ''] of clients.matchAll(/^(?:txt:)?id=(\d+) .* flags=\w*b/gm))
      await this.client.call(['CLIENT', 'UNBLOCK', id]);
  }

  async evict(): Promise<boolean> {
    return Number(await this.client.call(['EVAL', EVICT, '0'])) > 0;
  }

  readView(): Promise<Row[]> {
    return readKeys(this.client);
  }
}
