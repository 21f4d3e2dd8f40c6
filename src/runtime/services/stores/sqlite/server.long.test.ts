/** Runs Python's SQLite as an actor. contract.test.ts covers the reset and the fates. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Fate } from '../../../../kernel/services/statement.ts';
import type { Testbed } from '../../../../kernel/services/testbed.ts';
import { NO_OBSERVATIONS, StoreProject } from '../testdata/store-project.ts';

const PYTHON = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim();
const PRELUDE = `
import os, sqlite3, threading
connect = lambda: sqlite3.connect("data/app.db", isolation_level=None, check_same_thread=False, cached_statements=0)
db = connect()
def in_threads(work):
  for _ in range(2): threading.Thread(target=work).start()
def increment(db):
  [(n,)] = db.execute("select n from t")
  db.execute("update t set n = ?", [n + 1])
`;

let project: StoreProject;
let testbed: Testbed;
let original: Record<string, string>;

const TRY_COMMIT = `
db.executescript("begin; update t set n = 1")
try: db.execute("commit")
except sqlite3.OperationalError as error: print(error, db.in_transaction, flush=True)
`;

describe.each(['delete', 'wal'])('in journal mode %s', (mode) => {
  beforeAll(async () => {
    project = new StoreProject();
    project.write('data/app.db', '');
    // The abrupt exit leaves the committed row in the WAL.
    const seed = `db.executescript("pragma journal_mode = ${mode}; create table t (n, pad); insert into t values (0, 0)"); os._exit(0)`;
    execFileSync(PYTHON, ['-c', PRELUDE + seed], { cwd: project.directory });
    original = userFiles();
    testbed = await (await project.startRun('sqlite', undefined, 'data/app.db')).open();
    return () => project.close();
  });
  beforeEach(() => testbed.recreate());

  test("the threads of one process interleave on a copy of the user's database", async () => {
    await start('in_threads(lambda: increment(connect()))');
    expect(testbed.held().map(({ text }) => text)).toEqual(['select n from t', 'select n from t']);
    expect([await step(), await step(), await step(), await step()]).toEqual([
      'select n from t => ok',
      'select n from t => ok',
      'update t set n = 1 => lock granted',
      'commit => updated t {"n":1}',
    ]);
    expect(userFiles()).toEqual(original);
  });

  test.runIf(process.arch === 'x64')('a stripped driver shows its statements', async () => {
    const driver = JSON.stringify(createRequire(import.meta.url).resolve('libsql'));
    const script = `new (require(${driver}))('data/app.db').prepare('select n from t where n < ?').all(7)`;
    testbed.start('A', [process.execPath, '-e', script], () => {});
    await testbed.settle();
    expect(testbed.held()).toMatchObject([
      { text: expect.stringMatching(/^select n from t where n < 7/), reads: ['t'] },
    ]);
  });

  test('a thread that waits for a shared connection runs after the held statement', async () => {
    await start('in_threads(lambda: [db.execute("insert into t values (?, 0)", [n]) for n in (1, 2)])');
    await step();
    await step();
    expect(testbed.held().map(({ text }) => text)).toEqual(['insert into t values (1, 0)']);
  });

  test('a transaction that has spilled its cache is invisible, also after SIGKILL', async () => {
    await start(
      'db.executescript("pragma cache_size = 1; begin; update t set n = 5; insert into t values (6, randomblob(500000)); commit")',
    );
    await testbed.snapshot();
    await step();
    expect(await testbed.restore()).toBe(false);
    testbed.kill('A');
    await testbed.settle();
    expect(await testbed.query('select n from t', NO_OBSERVATIONS)).toEqual([{ n: 0 }]);
    expect(userFiles()).toEqual(original);
  });

  test('setting the journal mode is a step only if it changes the mode', async () => {
    await start('db.execute("pragma journal_mode = wal")');
    expect(testbed.held()).toHaveLength(mode === 'wal' ? 0 : 1);
  });

  test('an injected SQLITE_BUSY outlasts the busy timeout', async () => {
    await start('db.execute("delete from t")');
    expect(await step('error')).toBe('delete from t => SQLITE_BUSY');
    expect(testbed.log().at(-1)?.text).toContain('database is locked');
  });
});

describe('with a rollback journal', () => {
  beforeAll(async () => {
    project = new StoreProject();
    project.write('data/app.db', '');
    execFileSync(PYTHON, ['-c', `${PRELUDE}db.execute("create table t as select 0 as n")`], { cwd: project.directory });
    testbed = await (await project.startRun('sqlite', undefined, 'data/app.db')).open();
    return () => project.close();
  });
  beforeEach(() => testbed.recreate());

  test.each([
    ['commit', 1],
    ['rollback', 0],
  ])('a commit fails as it does beside a reader, and a %s can follow', async (end, n) => {
    const reader =
      'db.execute("pragma busy_timeout = 0"); reader = connect(); reader.executescript("begin; select * from t")';
    const real = execFileSync(PYTHON, ['-c', PRELUDE + reader + TRY_COMMIT], {
      cwd: project.directory,
      encoding: 'utf8',
    });
    await start(`${TRY_COMMIT}db.execute("${end}")`);
    await step();
    expect(await step('error')).toBe('commit => SQLITE_BUSY');
    expect(testbed.log().at(-1)?.text.trim()).toBe(real.trim());
    expect(testbed.held()).toHaveLength(n);
    await step();
    expect(await testbed.query('select n from t', NO_OBSERVATIONS)).toEqual([{ n }]);
  });

  test('a commit after BEGIN EXCLUSIVE cannot fail', async () => {
    await start('db.executescript("begin exclusive; delete from t; commit")');
    await step();
    expect(testbed.held()).toMatchObject([{ verb: 'commit', canFail: false }]);
  });
});

describe('checks', () => {
  beforeAll(async () => {
    project = new StoreProject();
    testbed = await project.open(
      'sqlite',
      'create table a (id integer primary key); create table b (a references a, at datetime); insert into a values (1), (2)',
    );
    return () => project.close();
  });

  test.each([
    ['select from a having count(*) > 1', 1],
    ['select from a where id > 5 and exists (select from a having count(*) > 1)', 0],
    ["select from a where length('select from') = 11", 2],
    ["select from quorate.responses where ok and body->>'paid' = 'true' and body->>'n' = 5 and body->>'n' = '5'", 1],
    ["select from quorate.responses where body->>'paid' <> 'true'", 0],
  ])('%s returns %i rows', async (sql, count) => {
    const rows = await testbed.query(sql, { calls: [], responses: [{ ok: true, body: { paid: true, n: 5 } }] });
    expect(rows).toHaveLength(count);
  });

  test('a check sees the virtual time, and cannot write', async () => {
    await testbed.advance(86_400_000, []);
    expect(await testbed.query('select unixepoch() as now', NO_OBSERVATIONS)).toEqual([
      { now: Math.floor(testbed.wallMs() / 1_000) },
    ]);
    expect(await testbed.query('delete from a', NO_OBSERVATIONS)).toContain('syntax error');
  });

  test('a foreign key refers to a serial column', async () => {
    expect((await testbed.tables(['b'])).b).toEqual({ rows: [], serials: { a: 'a.id' } });
  });
});

describe('bad input', () => {
  const wasmDriver = JSON.stringify(createRequire(import.meta.url).resolve('node-sqlite3-wasm'));
  beforeAll(() => {
    project = new StoreProject();
    project.write('data/app.db', '');
    project.write('broken.sql', 'create tabel t (n)'.padEnd(1_000));
  });
  afterAll(() => project.close());

  test.each([
    [
      "without SQLite's C library",
      [process.execPath, '-e', `new (require(${wasmDriver}).Database)('data/app.db').exec('create table t (n)')`],
    ],
    ['locking_mode', [PYTHON, '-c', `${PRELUDE}db.execute("pragma locking_mode = exclusive")`]],
  ])('the verdict is unknown, and mentions "%s"', async (reason, command) => {
    testbed = await (await project.startRun('sqlite', undefined, 'data/app.db')).open();
    testbed.start('A', command, () => {});
    await expect(testbed.settle()).rejects.toThrow(reason);
    expect(userFiles()).toEqual({ 'app.db': '' });
  });

  test.each([
    ['did not load', { file: 'broken.sql' }, undefined],
    ['not a database', undefined, 'broken.sql'],
    ['not that of a database file', undefined, 'data'],
    ['not that of a database file', undefined, ':memory:'],
  ])('the error says "%s"', async (message, schema, path) => {
    await expect((await project.startRun('sqlite', schema, path)).open()).rejects.toThrow(message);
  });
});

function start(code: string): Promise<void> {
  testbed.start('A', [PYTHON, '-S', '-c', PRELUDE + code], () => {});
  return testbed.settle();
}

/** Releases the step of the oldest transaction. */
async function step(fate: Fate = 'deliver'): Promise<string> {
  const [trip] = testbed.held();
  const replies: string[] = [];
  trip?.release(fate, ({ text }) => replies.push(text));
  await testbed.settle();
  return `${trip?.text} => ${replies.join()}`;
}

function userFiles(): Record<string, string> {
  const folder = join(project.directory, 'data');
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'base64')]));
}
