/** A private Redis or Valkey server without persistence. */
import { connect, type Socket } from 'node:net';
import type { Json } from '../../../../kernel/canonical-json.ts';
import { jsonOrText } from '../../../../kernel/json-or-text.ts';
import { type RespValue, readResp, writeCommand } from '../../../../kernel/resp.ts';
import { Inconclusive, type Row } from '../../../../kernel/testbed.ts';
import { freePort } from '../../../processes/relay.ts';
import type { Variables } from '../../host/launcher.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { Protocol } from '../../proxy/protocol.ts';
import { installedProgram, type Store, type StoreContext, startServer, withArguments } from '../store.ts';
import { createRedisCodec } from './protocol.ts';

type Command = readonly (string | Buffer)[];

const INSTALLATION = {
  product: 'Redis or Valkey',
  folders: [],
  install: 'Debian: apt install redis-server; Fedora: dnf install valkey; conda install redis-server',
};

/** Returns the database, name, type, TTL and value of each key. With an argument, the value is its serialized form. */
const READ_KEYS = `
  local readers = {
    string = {'GET'}, list = {'LRANGE', 0, -1}, set = {'SMEMBERS'}, hash = {'HGETALL'},
    zset = {'ZRANGE', 0, -1, 'WITHSCORES'}, stream = {'XRANGE', '-', '+'} }
  local result = {}
  for db = 0, 15 do
    redis.call('SELECT', db)
    local keys = redis.call('KEYS', '*')
    table.sort(keys)
    for _, key in ipairs(keys) do
      local type = redis.call('TYPE', key).ok
      local reader = not ARGV[1] and readers[type] or {'DUMP'}
      local value = redis.call(reader[1], key, unpack(reader, 2))
      if reader[1] == 'SMEMBERS' then table.sort(value) end
      result[#result + 1] = {db, key, type, redis.call('PTTL', key), value}
    end
  end
  return result`;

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

type Entry<Value> = readonly [db: Buffer, key: Buffer, type: Buffer, ttlMs: Buffer, value: Value];

export class Redis implements Store {
  readonly name = 'redis';
  readonly port: number;
  private readonly socket: Socket;
  private readonly waiting: ((reply: RespValue) => void)[] = [];
  private migrated: readonly Command[] = [];
  private saved: readonly Command[] = [];

  static async start(context: StoreContext): Promise<Redis> {
    const folder = context.launcher.host.folder('redis');
    const port = await freePort();
    const pidFile = `${folder}/pid`;
    const program = installedProgram(context, INSTALLATION, ['redis-server', 'valkey-server'], folder);
    const args = ['--port', String(port), '--bind', LOOPBACK, '--save', '', '--hz', '1', '--pidfile', pidFile];
    return startServer(context, 'redis', withArguments(program, args), async () => {
      const redis = new Redis(port);
      // Another server may have taken the port, and its data must never be flushed.
      if (toJson(await redis.call(['CONFIG', 'GET', 'pidfile']))[1] === pidFile) return redis;
      redis.socket.destroy();
      throw new Error('the port belongs to another server');
    });
  }

  private constructor(port: number) {
    this.port = port;
    this.socket = connect(port, LOOPBACK)
      .setNoDelay()
      .on('error', () => {});
    let received: Buffer = Buffer.alloc(0);
    this.socket.on('data', (bytes: Buffer) => {
      received = Buffer.concat([received, bytes]);
      for (let reply = readResp(received); reply !== undefined; reply = readResp(received)) {
        received = received.subarray(reply.end);
        this.waiting.shift()?.(reply.value);
      }
    });
    this.socket.on('close', () => {
      for (const resolve of this.waiting.splice(0)) resolve(new Error('the connection was closed'));
    });
  }

  variables(port: number): Variables {
    return { REDIS_URL: `redis://${LOOPBACK}:${port}`, REDIS_HOST: LOOPBACK, REDIS_PORT: String(port) };
  }

  async loadCodec(): Promise<() => Protocol> {
    return createRedisCodec(await this.call(['COMMAND']));
  }

  async time(): Promise<number> {
    return Number(toJson(await this.call(['TIME']))[0]);
  }

  async seal(): Promise<void> {
    this.migrated = await this.dump();
    // The proxies have not seen the scripts that a migration loaded.
    await this.call(['SCRIPT', 'FLUSH']);
  }

  recreate(): Promise<void> {
    return this.load(this.migrated);
  }

  async snapshot(): Promise<void> {
    this.saved = await this.dump();
  }

  restore(): Promise<void> {
    return this.load(this.saved);
  }

  /** The server checks the timeouts of blocked clients whenever it wakes. */
  async checkTimeouts(): Promise<void> {
    await this.call(['PING']);
  }

  async unblock(): Promise<void> {
    const clients = ((await this.call(['CLIENT', 'LIST'])) as Buffer).toString();
    for (const [, id = ''] of clients.matchAll(/^id=(\d+) .* flags=\w*b/gm)) await this.call(['CLIENT', 'UNBLOCK', id]);
  }

  async evict(): Promise<boolean> {
    return Number(await this.call(['EVAL', EVICT, '0'])) > 0;
  }

  async readView(): Promise<Row[]> {
    const entries = (await this.call(['EVAL', READ_KEYS, '0'])) as readonly Entry<RespValue>[];
    return entries.map(([db, key, typeName, ttlMs, raw]) => {
      const type = String(typeName);
      const content = structure(type, toJson(raw));
      const value = typeof content === 'string' ? content : JSON.stringify(content);
      return {
        db: Number(db),
        key: String(key),
        type,
        value,
        json: jsonOrText(value),
        ttl_ms: Number(ttlMs) < 0 ? null : Number(ttlMs),
      };
    });
  }

  private async dump(): Promise<Command[]> {
    const entries = (await this.call(['EVAL', READ_KEYS, '0', 'serialized'])) as readonly Entry<Buffer>[];
    return entries.flatMap(([db, key, , ttlMs, value]) => [
      ['SELECT', db],
      ['RESTORE', key, Number(ttlMs) < 0 ? '0' : ttlMs, value],
    ]);
  }

  private async load(commands: readonly Command[]): Promise<void> {
    await Promise.all([['FLUSHALL'], ...commands].map((command) => this.call(command)));
  }

  private async call(command: Command): Promise<RespValue> {
    const reply = await new Promise<RespValue>((resolve) => {
      this.waiting.push(resolve);
      this.socket.write(writeCommand(command), (error) => error && resolve(error));
    });
    if (reply instanceof Error) throw new Inconclusive(`The private Redis server failed: ${reply.message}.`);
    return reply;
  }
}

function toJson(value: RespValue): string | Json[] {
  return Array.isArray(value) ? value.map(toJson) : Buffer.isBuffer(value) ? value.toString() : '';
}

/** Hashes and sorted sets become objects, and a stream becomes the list of its entries' fields. */
function structure(type: string, value: Json): Json {
  if (!Array.isArray(value)) return value;
  if (type === 'stream') return value.map(([, fields]) => structure('hash', fields));
  if (type !== 'hash' && type !== 'zset') return value;
  return Object.fromEntries(value.flatMap((name, index) => (index % 2 === 0 ? [[name, value[index + 1]]] : [])));
}
