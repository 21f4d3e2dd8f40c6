/** Tests the proxy with real clients and servers. The oracle for a deferred commit is the server's own autocommit. */
import { on } from 'node:events';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { Readable } from 'node:stream';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import { serialize } from 'pg-protocol';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Fate, Reply, RoundTrip } from '../../../kernel/services/statement.ts';
import type { Exit, Testbed } from '../../../kernel/services/testbed.ts';
import { createPrograms } from '../../programs/programs.ts';
import { STORES } from '../stores/catalog.ts';
import { LOOPBACK } from './link.ts';

interface Client {
  readonly socket: Socket;
  /** Values select the extended or binary protocol. */
  query(sql: string, values?: number[]): Promise<unknown>;
}
type Step = RoundTrip & { reply?: Reply };

let testbed: Testbed;
let a: Client;
let b: Client;

/** Each row is a packet, so the sequence number wraps around to that of a command. */
const infileStreamFactory = () =>
  Readable.from(Array.from({ length: 300 }, (_, row) => Buffer.from(`${row + 10}\t0\n`)));

const CONNECT = {
  postgres: async (url: string): Promise<Client> => {
    const client = new pg.Client(url).on('error', () => {});
    await client.connect();
    return { socket: client.connection.stream as Socket, query: (sql, values) => client.query(sql, values) };
  },
  mysql: async (uri: string): Promise<Client> => {
    const socket = connect(Number(new URL(uri).port), LOOPBACK);
    const client = (await createConnection({ uri, stream: socket, multipleStatements: true, infileStreamFactory })).on(
      'error',
      () => {},
    );
    const commands = new Map([
      ['COM_RESET_CONNECTION', () => client.reset()],
      ['COM_CHANGE_USER', () => client.changeUser({})],
    ]);
    return {
      socket,
      query: (sql, values) => commands.get(sql)?.() ?? (values ? client.execute(sql, values) : client.query(sql)),
    };
  },
};

function useStore(name: keyof typeof CONNECT, schema: string): void {
  const directory = tmpdir();
  const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
  beforeAll(async () => {
    const stores = { [name]: { ...STORES[name], isExposed: true } };
    const testbeds = await programs.testbeds!.openTestbeds({
      directory,
      actors: ['A'],
      commands: [],
      env: {},
      stores,
      stubs: {},
      timeoutMs: 120_000,
    });
    testbed = await testbeds.open();
    await testbed.recreate();
    const { stdout } = await new Promise<Exit>((resolve) => testbed.start('A', 'printenv DATABASE_URL', resolve));
    [a, b] = [await CONNECT[name](stdout.trim()), await CONNECT[name](stdout.trim())];
    expect((await run(a, schema)).steps[0]?.reply).toMatchObject({ isError: false });
    return () => testbeds.close();
  });
  afterAll(() => programs.close());
}

/** Releases the first held round trip that is not in `except`. */
async function release(fate: Fate, except: readonly RoundTrip[] = []): Promise<Step | undefined> {
  await testbed.settle();
  const trip = testbed.held().find((each) => !except.includes(each));
  if (trip === undefined) return undefined;
  const step: Step = { ...trip };
  const applies = typeof fate === 'object' ? trip.splitPoints?.length : trip.canDeferCommit || fate !== 'defer-commit';
  trip.release(applies ? fate : 'deliver', (reply) => Object.assign(step, { reply }));
  await testbed.settle();
  return step;
}

/** Returns the round trips of a query, and the bytes that the client received. */
async function run(client: Client, sql: string, values?: number[], fate: Fate = 'deliver') {
  const others = testbed.held();
  const result = { steps: [] as Step[], bytes: '', isDone: false };
  const record = (bytes: Buffer) => {
    result.bytes += bytes.toString('latin1');
  };
  client.socket.on('data', record);
  void client
    .query(sql, values)
    .catch(() => {})
    .then(() => Object.assign(result, { isDone: true }));
  while (!result.isDone) {
    const step = await release(fate, others);
    if (step !== undefined) result.steps.push(step);
  }
  client.socket.off('data', record);
  return result;
}

const stepOf = async (client: Client, sql: string) => (await run(client, sql)).steps[0];
const rows = async () => (await stepOf(b, 'select id from t order by id'))?.reply?.text;
const reset = () => run(a, 'delete from t; insert into t values (1, 0), (2, 0)');

function testDialect(cases: readonly (readonly [sql: string, steps: number, values?: number[]])[]): void {
  test.for(cases)('a deferred commit gives the bytes and rows of autocommit: %s', async ([sql, steps, values]) => {
    const outcome = async (fate: Fate) => {
      await reset();
      return { ...(await run(a, sql, values, fate)), rows: await rows() };
    };
    // The first run prepares the statement.
    await outcome('deliver');
    const [plain, deferred] = [await outcome('deliver'), await outcome('defer-commit')];
    expect([deferred.bytes, deferred.rows]).toEqual([plain.bytes, plain.rows]);
    expect(deferred.steps).toHaveLength(steps);
    const { isError, hasEffect } = plain.steps[0]!.reply!;
    expect(deferred.steps.at(-1)?.reply).toMatchObject({ isError, hasEffect, isInTransaction: false });
  });

  test.for(cases.slice(0, 2))('nobody sees the result before the implicit commit: %s', async ([sql, , values]) => {
    await reset();
    const { bytesRead } = a.socket;
    const done = a.query(sql, values);
    const step = await release('defer-commit');
    expect(step?.reply).toMatchObject({ isInTransaction: true, hasEffect: true });
    expect(testbed.held()).toMatchObject([
      { template: 'implicit commit', verb: 'commit', writes: ['t'], connection: step?.connection },
    ]);
    expect([await rows(), a.socket.bytesRead]).toEqual(['SELECT 2 (1) (2)', bytesRead]);
    expect((await release('deliver'))?.reply?.text).toMatch(/^(?:COMMIT|OK 0)$/);
    await done;
    expect(await rows()).toBe('SELECT 3 (1) (2) (3)');
  });

  test.each([
    ['update t set n = 5 where id = 1', ['t'], true],
    ['update t set n = 5 where id = 9', ['t'], false],
    ['select count(*), lower(concat(now(), 1)), coalesce(max(n), 0) from t', [], false],
    ['select add_row(3)', undefined, true],
  ])('COMMIT has the writes and the effect of: %s', async (sql, writes, hasEffect) => {
    await reset();
    await run(a, 'begin');
    expect((await stepOf(a, sql))?.canDeferCommit).toBeUndefined();
    const commit = await stepOf(a, 'commit');
    expect([commit?.writes, commit?.reply?.hasEffect]).toEqual([writes, hasEffect]);
  });

  test('a function that may write is named', async () => {
    expect((await stepOf(a, 'select add_row(abs(7))'))?.routines).toEqual(['add_row()']);
  });

  test('the victim of a deadlock is flagged', async () => {
    await reset();
    await run(a, 'begin; update t set n = 1 where id = 1');
    await run(b, 'begin; update t set n = 1 where id = 2');
    const done = Promise.allSettled([a.query('delete from t where id = 2'), b.query('delete from t where id = 1')]);
    const steps = [await release('deliver'), await release('deliver')];
    await done;
    expect(steps.filter((step) => step?.reply?.isDeadlock)).toHaveLength(1);
    for (const client of [a, b]) await run(client, 'rollback');
  });
}

const execute = (text: string): Buffer =>
  Buffer.concat([serialize.parse({ text }), serialize.bind(), serialize.execute()]);

/** Sends raw messages on the connection of `a`. `copyData` answers a `CopyInResponse`. */
function rawClient(messages: readonly Buffer[], copyData: readonly Buffer[] = []): Client {
  const { socket } = a;
  const query = async (): Promise<void> => {
    const parser = socket.listeners('data')[0] as (bytes: Buffer) => void;
    socket.off('data', parser).write(Buffer.concat(messages));
    for await (const [bytes] of on(socket, 'data')) {
      if (bytes.includes('G\0\0\0')) socket.write(Buffer.concat(copyData));
      if (bytes.includes('Z\0\0\0\x05')) break;
    }
    socket.prependListener('data', parser);
  };
  return { socket, query };
}

function testBatches(protocol: string, clientFor: (sql: string) => Client): void {
  test.each([
    ['delete from t; insert into t values (3, 0); select id from t', [1, 2]],
    ['begin; delete from t; commit', [2]],
    ['begin; delete from t; insert into t values (3, 0)', [2]],
    ['begin; delete from t where id = 1; commit; begin; delete from t; rollback', [2, 3, 5]],
    ['begin; delete from t where id = 1; commit; delete from t; select 1 / 0', [2, 3, 4]],
    ['begin; savepoint s; delete from t; rollback to s; select add_row(3); commit', [3, 4, 5]],
    ['delete from t where id = 2; insert into t values (1, 0); delete from t', [1, 2]],
    ['begin; insert into t values (1, 0); commit', [2]],
    ['delete from t; insert into t values (3, 0, 9)', [1]],
    ["delete from t returning 'é;😀'; select missing from t -- comment", [1]],
    ['delete from t; vacuum t', [1]],
  ])(`a split ${protocol} gives the bytes and rows of the whole one: %s`, async (sql, points) => {
    const outcome = async (fate: Fate) => {
      await reset();
      const result = { ...(await run(clientFor(sql), sql, undefined, fate)), rows: await rows() };
      await run(a, 'rollback');
      return result;
    };
    const whole = await outcome('deliver');
    expect(whole.steps).toMatchObject([{ splitPoints: points }]);
    for (const splitAfter of points) {
      const split = await outcome({ splitAfter });
      expect([split.bytes, split.rows]).toEqual([whole.bytes, whole.rows]);
      expect(split.steps).toHaveLength(split.steps[0]?.reply?.isError ? 1 : 2);
    }
  });

  test(`the head of a ${protocol} keeps its locks, and stays invisible`, async () => {
    await reset();
    const sql = 'delete from t where id = 1; delete from t where id = 2';
    const done = clientFor(sql).query(sql);
    await release({ splitAfter: 1 });
    expect(await rows()).toBe('SELECT 2 (1) (2)');
    expect((await stepOf(b, 'select id from t for update skip locked'))?.reply?.text).toBe('SELECT 1 (2)');
    await release('deliver');
    await done;
    expect(await rows()).toBe('SELECT 0');
  });
}

function testFailedCommits(): void {
  const SESSION = 'set session characteristics as transaction isolation level serializable';
  test.each([
    [['begin', 'delete from t'], false],
    [['begin isolation level serializable', 'select from t'], false],
    [['begin isolation level serializable', 'insert into t values (1)'], false],
    [['begin isolation level serializable', 'commit', 'begin', 'delete from t'], false],
    [[SESSION, 'begin isolation level repeatable read', 'delete from t'], false],
    [[SESSION, 'reset all', 'begin', 'delete from t'], false],
    [[SESSION, 'begin', 'delete from t'], true],
    [['begin', 'set transaction isolation level serializable', 'delete from t'], true],
  ])('the commit after %j can fail: %s', async (commands, canFail) => {
    await reset();
    for (const sql of commands) await run(a, sql);
    expect((await stepOf(a, 'commit'))?.canFail).toBe(canFail);
    await run(a, 'reset all');
  });

  test.each(['write skew', 'an injected error'])('a commit fails and rolls back after %s', async (cause) => {
    await reset();
    const isReal = cause === 'write skew';
    await run(a, 'begin isolation level serializable; insert into t select 3, sum(n) from t');
    if (isReal) await run(b, 'begin isolation level serializable; update t set n = (select count(*) from t); commit');
    const { bytes } = await run(a, 'commit', undefined, isReal ? 'deliver' : 'error');
    expect(bytes).toMatch(/^E.*C40001.*Z.{4}I$/s);
    expect(await rows()).toBe('SELECT 2 (1) (2)');
  });
}

function testRoundTrips(): void {
  testBatches('query', () => a);
  testBatches('pipeline', (sql) => rawClient([...sql.split('; ').map(execute), serialize.sync()]));

  test.each(['delete from t; commit', 'delete from t; syntax error'])('%s is not split', async (sql) => {
    const step = await stepOf(a, sql);
    expect([step?.isBatch, step?.splitPoints]).toEqual([true, undefined]);
  });

  test.each([
    ['3', 'SELECT 3 (1) (2) (3)'],
    ['x', 'SELECT 2 (1) (2)'],
  ])('the connection continues after a COPY of %s in the extended protocol', async (id, expected) => {
    await reset();
    const data = [serialize.copyData(Buffer.from(`${id}\n`)), serialize.copyDone(), serialize.sync()];
    await run(rawClient([execute('copy t (id) from stdin'), serialize.sync()], data), '');
    expect((await stepOf(a, 'select id from t order by id'))?.reply?.text).toBe(expected);
  });
}

describe('PostgreSQL', () => {
  useStore(
    'postgres',
    `create table t (id int primary key, n int, parent int references t deferrable initially deferred);
    create function add_row(id int) returns int language plpgsql as $$
      begin raise notice 'adding'; notify added; insert into t values (id, 0); return id; end $$; listen added`,
  );

  test('a reply has its whole content, unless that is large', async () => {
    const contentOf = async (rows: number) =>
      (await run(a, `select g, null from generate_series(1, ${rows}) g`)).steps[0]?.reply?.content;
    expect(await contentOf(4)).toBe('["1",null]\n["2",null]\n["3",null]\n["4",null]\nSELECT 4\n');
    expect(await contentOf(1_000)).toBeUndefined();
  });

  testDialect([
    ['insert into t values (3, 0)', 2],
    ['insert into t values ($1, 0) returning id', 2, [3]],
    ['update t set n = 1 where id = 9', 2],
    ['delete from t; insert into t values (3, 0) returning id -- comment', 2],
    ['select add_row(3)', 2],
    ['select add_row($1)', 2, [3]],
    ['insert into t values (3, 0, 9) returning id', 2],
    ['insert into t values (3, 0, $1) returning id', 2, [9]],
    ['insert into t values (1, 0)', 1],
    ['insert into t values ($1, 0)', 1, [1]],
    ['insert into missing values ($1)', 1, [1]],
    ['vacuum t', 1],
    ['do $$ begin delete from t; commit; end $$', 1],
    ['begin; delete from t; commit', 1],
    ['select id from t order by id', 1],
  ]);

  testRoundTrips();
  testFailedCommits();

  test.for([['3'], ['$1', [3]]] as [string, number[]?][])(
    'a serialization failure at the implicit commit reaches the client: %s',
    async ([id, values]) => {
      await reset();
      for (const client of [a, b]) await run(client, 'set default_transaction_isolation = serializable');
      const error = a.query(`insert into t select ${id}, count(*) from t`, values).catch((thrown: unknown) => thrown);
      await release('defer-commit');
      await run(b, 'insert into t select 4, count(*) from t');
      expect((await release('deliver'))?.reply).toMatchObject({ isError: true, hasEffect: false });
      expect(await error).toMatchObject({ code: '40001' });
      expect(await rows()).toBe('SELECT 3 (1) (2) (4)');
    },
  );
});

describe('MariaDB', () => {
  useStore(
    'mysql',
    `create table t (id int primary key, n int);
    create function add_row(id int) returns int begin insert into t values (id, 0); return id; end`,
  );
  testDialect([
    ['insert into t values (3, 0)', 2],
    ['insert into t values (?, 0) returning id', 2, [3]],
    ['update t set n = ? where id = 9', 2, [1]],
    ['insert ignore into t values (1, 0)', 2],
    ['select add_row(3)', 2],
    ['insert into t values (3, 0), (1, 0)', 1],
    ['delete from t; insert into t values (3, 0)', 1],
    ['truncate t', 1],
  ]);

  test.each([
    ['set autocommit = 0', 'set autocommit = 1'],
    ['lock tables t write', 'unlock tables'],
    ['select row_count()', 'do 0'],
  ])('no commit is deferred after %s', async (before, after) => {
    expect((await stepOf(a, 'delete from t'))?.canDeferCommit).toBe(true);
    await run(a, before);
    expect((await stepOf(a, 'delete from t'))?.canDeferCommit).toBeUndefined();
    await run(a, after);
  });

  // A lost response closes the connection, so this test is the last.
  test.each([
    ['deliver', 302],
    ['error', 2],
    ['lose-response', 302],
  ] as const)('LOAD DATA LOCAL is one round trip with the fate %s', async (fate, count) => {
    await reset();
    const { steps } = await run(a, "load data local infile 'rows' into table t", undefined, fate);
    expect(steps).toMatchObject([{ reply: { hasEffect: count > 2 } }]);
    expect(await rows()).toContain(`SELECT ${count} `);
  });
});

describe('the reset of a pooled connection to PostgreSQL', () => {
  useStore('postgres', 'create table t (id int primary key, n int)');
  const [lock, unlock] = ['select pg_advisory_lock(1)', 'select pg_advisory_unlock(1)'];

  // The first reset is that of asyncpg 0.32.0, and the second is the default of PgBouncer 1.18.0.
  describe.each(['SELECT pg_advisory_unlock_all();\nCLOSE ALL;\nUNLISTEN *;\nRESET ALL;', 'DISCARD ALL'])('%j', (sql) =>
    testLockRelease(sql, { lock, unlock, tryLock: 'select pg_try_advisory_lock(1)', acquired: 'SELECT 1 (t)' }),
  );
});

describe('the reset of a pooled connection to MariaDB', () => {
  useStore('mysql', 'create table t (id int primary key, n int)');
  const [lock, unlock] = ["select get_lock('a', 0)", "select release_lock('a')"];

  describe.each(['COM_RESET_CONNECTION', 'COM_CHANGE_USER'])('%s', (command) => {
    testLockRelease(command, { lock, unlock, tryLock: lock, acquired: 'SELECT 1 (1)' });

    test('rolls back an open transaction', async () => {
      await reset();
      for (const sql of ['begin', 'delete from t']) await run(a, sql);
      const step = await stepOf(a, command);
      expect(step).toMatchObject({ verb: 'rollback', writes: ['t'], canFail: false });
      expect(step?.reply).toMatchObject({ isError: false, hasEffect: false, isInTransaction: false });
      expect(await rows()).toBe('SELECT 2 (1) (2)');
    });

    test('releases table locks', async () => {
      await run(a, 'lock tables t write');
      expect((await stepOf(a, command))?.reply).toMatchObject({ hasEffect: true });
      expect((await stepOf(a, 'delete from t'))?.canDeferCommit).toBe(true);
    });

    test('restores the isolation level', async () => {
      await run(a, 'set session transaction isolation level read committed');
      await run(a, command);
      expect((await stepOf(a, 'delete from t'))?.isolation).toBe('repeatable read');
    });
  });

  // SQLAlchemy 2.1.10 with PyMySQL 1.2.4 sends a ROLLBACK after each COMMIT.
  test.each([
    [['delete from t', 'COMMIT'], false],
    [['delete from t'], true],
    [['select id from t'], true],
    [['insert into t values (1, 0)'], true],
  ])('the ROLLBACK after %j is held: %s', async (commands, isHeld) => {
    await reset();
    for (const sql of ['set autocommit = 0', ...commands]) await run(a, sql);
    const { steps } = await run(a, 'ROLLBACK');
    await run(a, 'set autocommit = 1');
    expect(steps.length > 0).toBe(isHeld);
  });
});

/** `acquired` is the reply to a `tryLock` that succeeds. */
function testLockRelease(command: string, sql: Record<'lock' | 'unlock' | 'tryLock' | 'acquired', string>): void {
  const { lock, unlock, tryLock, acquired } = sql;

  test.each([
    [['delete from t'], false],
    [['create temporary table if not exists scratch (n int)'], false],
    [[lock], true],
    [[lock, unlock], false],
    [[lock, lock, unlock], true],
    [[unlock, lock], true],
    [[`${lock} from t`, unlock], true],
  ])('after %j, it releases a lock: %s', async (commands, releases) => {
    await reset();
    for (const each of commands) await run(a, each);
    const isFree = async (): Promise<boolean> => {
      const step = await stepOf(b, tryLock);
      await run(b, unlock);
      return step?.reply?.text === acquired;
    };
    expect(await isFree()).toBe(!releases);
    const release = { writes: ['advisory locks'], reply: { isError: false, hasEffect: true } };
    expect((await run(a, command)).steps).toMatchObject(releases ? [release] : []);
    expect(await isFree()).toBe(true);
    expect((await run(a, command)).steps).toEqual([]);
  });

  test('is not held after a failed attempt to lock', async () => {
    await run(b, lock);
    await run(a, tryLock);
    await run(b, unlock);
    expect((await run(a, command)).steps).toEqual([]);
  });
}

describe('the foreign keys of PostgreSQL', () => {
  useStore(
    'postgres',
    `create table users (id int primary key); create table carts (id int primary key references users);
    create table lines (id int references carts on delete cascade); create table logged (id int);
    create function skip() returns trigger language plpgsql as $$ begin return new; end $$;
    create trigger skip before delete on logged for each row execute function skip()`,
  );
  beforeAll(() => testbed.snapshot());

  test.each([
    ['users', []],
    ['lines', ['carts']],
    // A cascade or a trigger may lock rows of any table.
    ['carts', undefined],
    ['logged', undefined],
  ])('a write to %s has the parents %j', async (table, parents) => {
    const [step] = (await run(a, `delete from ${table}`)).steps;
    expect(step?.reply).toMatchObject({ isError: false, parents });
  });
});
