/** The stress test's private PostgreSQL, Redis and HTTP stub, with the relations that the SQL checks read. */
import { exec } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { chown, mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { Redis } from 'ioredis';
import pg from 'pg';
import { freePort, listenOnFreePort } from '../../e2e/redis-server.ts';
import { startProcess } from './stress-process.ts';

const NOBODY = 65_534;
const DEBIAN_POSTGRES = '/usr/lib/postgresql';
/** Latency widens the window in which a kill interrupts a call. */
const STUB_LATENCY_MS_MAX = 20;
const CHECK_SCHEMA = `create schema quorate;
  create table quorate.calls (path text, key text, body jsonb, replayed boolean);
  create table quorate.responses (actor text, path text, ok boolean, body jsonb);
  create table quorate.redis (key text, value text, json jsonb, ttl_ms bigint)`;

/** Registers a cleanup, which runs before those registered earlier. */
export type Defer = (cleanup: () => unknown) => void;
export type Checks = Readonly<Record<string, string>>;

export interface Stores {
  readonly env: Readonly<Record<string, string>>;
  readonly db: pg.Client;
  /** Saves the rows that `reset` restores. */
  readonly snapshot: () => Promise<void>;
  readonly reset: () => Promise<void>;
  /** Returns the name of the first check that selects a row. */
  readonly violation: (checks: Checks, responses: readonly object[]) => Promise<string | undefined>;
}

interface Call {
  readonly path: string | undefined;
  readonly key: unknown;
  readonly body: unknown;
  readonly replayed: boolean;
}

export async function startStores(stubs: readonly string[], defer: Defer): Promise<Stores> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-stress-'));
  defer(() => rm(folder, { recursive: true, force: true }));
  const db = await startPostgres(folder, defer);
  await db.query(CHECK_SCHEMA);
  const redis = await startRedis(folder, defer);
  const calls: Call[] = [];
  const stub = createStub(calls);
  const stubUrl = `http://127.0.0.1:${await listenOnFreePort(stub)}`;
  defer(() => stub.close());
  const restores: string[] = [];
  return {
    db,
    env: {
      DATABASE_URL: `postgresql://postgres@127.0.0.1:${db.port}/postgres`,
      JDBC_DATABASE_URL: `jdbc:postgresql://127.0.0.1:${db.port}/postgres`,
      PGHOST: '127.0.0.1',
      PGPORT: `${db.port}`,
      PGDATABASE: 'postgres',
      PGUSER: 'postgres',
      PGPASSWORD: 'unused',
      REDIS_HOST: '127.0.0.1',
      REDIS_PORT: `${redis.options.port}`,
      REDIS_URL: `redis://127.0.0.1:${redis.options.port}`,
      ...Object.fromEntries(stubs.map((name) => [`${name.toUpperCase()}_URL`, stubUrl])),
    },
    async snapshot() {
      // The replica role disables foreign keys and triggers, so that tables can be restored in any order.
      await db.query('create schema snapshot; set session_replication_role = replica');
      const { rows } = await db.query<{ tablename: string }>("select * from pg_tables where schemaname = 'public'");
      for (const table of rows.map(({ tablename }) => db.escapeIdentifier(tablename))) {
        await db.query(`create table snapshot.${table} as table ${table}`);
        restores.push(`begin; delete from ${table}; insert into ${table} table snapshot.${table}; commit;`);
      }
    },
    async reset() {
      await db.query(restores.join(''));
      await redis.flushall();
      calls.length = 0;
    },
    async violation(checks, responses) {
      await replaceRows(db, 'quorate.responses', responses);
      await replaceRows(db, 'quorate.calls', calls);
      await replaceRows(db, 'quorate.redis', await redisRows(redis));
      for (const [name, query] of Object.entries(checks)) if ((await db.query(query)).rowCount !== 0) return name;
      return undefined;
    },
  };
}

async function startPostgres(folder: string, defer: Defer): Promise<pg.Client> {
  // PostgreSQL refuses to run as root, and Debian keeps its programs off the PATH.
  const isRoot = process.getuid?.() === 0;
  if (isRoot) await chown(folder, NOBODY, NOBODY);
  const versions = existsSync(DEBIAN_POSTGRES) ? readdirSync(DEBIAN_POSTGRES) : [];
  const PATH = [process.env.PATH, ...versions.map((version) => join(DEBIAN_POSTGRES, version, 'bin'))].join(':');
  const options = { cwd: folder, env: { PATH }, ...(isRoot ? { uid: NOBODY, gid: NOBODY } : {}) };
  const run = (command: string): Promise<unknown> => promisify(exec)(command, options);
  await run('initdb --no-sync --auth trust --username postgres --encoding UTF8 data');
  const port = await freePort();
  const server = startProcess(`postgres -D data -F -h 127.0.0.1 -k '' -p ${port}`, options);
  defer(() => server.stop('SIGQUIT'));
  await server.listening(port);
  await run(`while pg_isready -h 127.0.0.1 -p ${port}; [ $? = 1 ]; do sleep 0.05; done`);
  const db = new pg.Client({ host: '127.0.0.1', port, user: 'postgres', database: 'postgres' });
  await db.connect();
  defer(() => db.end());
  return db;
}

async function startRedis(folder: string, defer: Defer): Promise<Redis> {
  const port = await freePort();
  const server = startProcess(`redis-server --bind 127.0.0.1 --port ${port} --save ''`, { cwd: folder });
  defer(server.stop);
  await server.listening(port);
  const redis = new Redis(port, '127.0.0.1');
  defer(() => redis.disconnect());
  return redis;
}

function createStub(calls: Call[]): Server {
  return createServer((request, response) => {
    text(request)
      .then((body) => {
        const key = request.headers['idempotency-key'];
        const replayed = key !== undefined && calls.some((call) => call.key === key && call.path === request.url);
        calls.push({ path: request.url, key, replayed, body: JSON.parse(body || 'null') });
        setTimeout(() => response.end('{}'), Math.random() * STUB_LATENCY_MS_MAX);
      })
      .catch(() => response.destroy());
  });
}

async function replaceRows(db: pg.Client, table: string, rows: readonly object[]): Promise<void> {
  await db.query(
    `with deleted as (delete from ${table}) insert into ${table} select * from jsonb_populate_recordset(null::${table}, $1)`,
    // PostgreSQL rejects the NUL characters of binary Redis values.
    [JSON.stringify(rows, (_, value: unknown) => (typeof value === 'string' ? value.replaceAll('\0', '') : value))],
  );
}

async function redisRows(redis: Redis): Promise<object[]> {
  const rows = (await redis.keys('*')).map(async (key) => {
    // Unlike GET, MGET returns null for a key that is not a string.
    const [[value], ttlMs] = await Promise.all([redis.mget(key), redis.pttl(key)]);
    const json = (await redis.type(key)) === 'hash' ? await redis.hgetall(key) : null;
    return { key, value, json, ttl_ms: ttlMs === -1 ? null : ttlMs };
  });
  return Promise.all(rows);
}
