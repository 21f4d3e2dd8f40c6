import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Rendered } from '../../../src/kernel/render-answer.ts';
import { startStandIns } from '../../../src/runtime/services/host/isolation/testdata/isolated-project.ts';
import { callerIn, projectWith, scanIn } from '../testdata/project.ts';
import type { TrialReport } from './run-trials.ts';

const listen = (port = 'process.env.PORT', status = 200): string =>
  `require('http').createServer((_, out) => out.writeHead(${status}).end('body of ${status}')).listen(${port}, '127.0.0.1');`;

function projectOf(files: Readonly<Record<string, string>>): string {
  const directory = projectWith({}, files);
  for (const name of ['quorate.yaml', 'schema.sql']) rmSync(join(directory, name));
  return directory;
}

async function tryIn(directory: string): Promise<Rendered<TrialReport> & { file: object }> {
  const report = await callerIn<Rendered<TrialReport>>(directory, true, 'test_service').resultOf({ try: true });
  return { ...report, file: parse(readFileSync(join(directory, 'quorate.yaml'), 'utf8')) };
}

test('the draft gets the command, the secret, the store, the stub and the port that the service needs', async () => {
  const { tcp, contacts } = await startStandIns();
  const server = `if (!process.env.SHOP_SECRET) throw new Error('SHOP_SECRET is not set');
    new (require('ioredis'))('redis://:secret@cache').on('error', () => process.exit(1)).get('n')
      .then(() => fetch('http://api.rates.example/today')).then(() => { ${listen(`${tcp}`)} });`;
  const scripts = { start: 'node missing.cjs', serve: 'node server.cjs' };
  const report = await tryIn(projectOf({ 'package.json': JSON.stringify({ scripts }), 'server.cjs': server }));
  expect(report).toMatchObject({ verdict: 'unknown', trial: { ready: true } });
  expect(report.file).toEqual({
    service: 'node server.cjs',
    env: { SHOP_SECRET: expect.any(String) },
    redis: true,
    redirect: { redis: ['cache:6379'] },
    stubs: { rates: { host: ['api.rates.example:80'] } },
    port: tcp,
    scan: { untested: 'report' },
    depth: 'quick',
  });
  expect(contacts()).toBe(0);
});

test('a SQLite file replaces the store that the service ignores, and stays private', async () => {
  const server = `import os, sqlite3, http.server as web
sqlite3.connect("shop" + ".store").execute("create table if not exists items (n)")
web.HTTPServer(("127.0.0.1", int(os.environ["PORT"])), web.BaseHTTPRequestHandler).serve_forever()`;
  const directory = projectOf({ 'server.py': server, 'requirements.txt': 'psycopg', '.env.example': 'DB_HOST=db' });
  expect((await tryIn(directory)).file).toEqual({
    service: 'python3 server.py',
    sqlite: { path: 'shop.store' },
    scan: { untested: 'report' },
    depth: 'quick',
  });
  expect(existsSync(join(directory, 'shop.store'))).toBe(false);
});

test('the draft gets the documented settings that an error names, and a folder of migrations', async () => {
  const server = `const missing = ['algorithm', 'signing_key'].filter((name) => !process.env[name.toUpperCase()]);
    if (missing.length > 0) { console.error('cannot open the port without', missing); process.exit(1); }
    ${listen()}`;
  const directory = projectOf({
    'package.json': '{"dependencies":{"pg":"8"}}',
    'server.cjs': server,
    'README.md': 'ALGORITHM = HS256\nSIGNING_KEY=published\nPORT=80\nUNUSED=1',
  });
  const migrations = {
    '9_items.up.sql': 'create table items (n int)',
    '9_items.down.sql': 'drop table items',
    '10_price.up.sql': 'alter table items add price int',
  };
  mkdirSync(join(directory, 'db'));
  for (const [name, sql] of Object.entries(migrations)) writeFileSync(join(directory, 'db', name), sql);
  const { trial, file } = await tryIn(directory);
  expect([trial.ready, file]).toMatchObject([true, { postgres: 'db/' }]);
  expect(file).toHaveProperty('env', { ALGORITHM: 'HS256', SIGNING_KEY: expect.stringContaining('placeholder') });
});

test('a service that connects lazily gets the store of its manifest', async () => {
  const files = { 'service.cjs': listen(), 'package.json': '{"dependencies":{"ioredis":"5"}}' };
  expect(await tryIn(projectWith({}, files))).toMatchObject({ trial: { ready: true }, file: { redis: true } });
});

test('the first request of a recording replaces GET /', async () => {
  const server = listen().replace('200', "_.method === 'GET' ? 500 : 200");
  const document = { redis: true, scan: { recording: [{ post: '/items' }] } };
  expect((await tryIn(projectWith(document, { 'service.cjs': server }))).trial.ready).toBe(true);
});

test.each([
  [{ redis: true }, "throw new Error('no licence')", /ended at startup/, /no licence/, /Fix the error/],
  [{ redis: true }, 'setInterval(() => {}, 1e6)', /never listened/, /no output/, /opened no TCP port/],
  [{ redis: true }, listen(undefined, 500), /GET \/ returned 500/, /body of 500/, /setup: /],
  [{ sqlite: { schema: 'node empty.cjs' } }, listen(), /created no table in sqlite/, /^$/, /SQLITE_PATH/],
  [{}, listen(), /used no store/, /^$/, /setup: /],
])('%j with %s is not ready, and its file is unchanged', async (document, script, cause, output, remedy) => {
  const report = await tryIn(projectWith(document, { 'service.cjs': script, 'empty.cjs': '' }));
  expect([report.trial.ready, report.file]).toEqual([false, { service: 'node service.cjs', ...document }]);
  expect(report.summary).toMatch(cause);
  expect(report.trial.output ?? '').toMatch(output);
  expect(report.next_steps.join()).toMatch(remedy);
});

test('a table that the startup creates does not make an unmigrated database ready', async () => {
  const server = (query: string) => `const pool = new (require('pg').Pool)();
    pool.query('create table if not exists sessions (id text)').catch(() => {})
      .then(() => pool.query('${query}')).catch(() => {}).then(() => { ${listen()} });`;
  const summaryOf = async (query: string, files = {}) => {
    const directory = projectOf({ 'server.cjs': server(query), ...files });
    writeFileSync(join(directory, 'quorate.yaml'), 'service: node server.cjs\npostgres: true\n');
    return (await tryIn(directory)).summary;
  };
  expect(await summaryOf('select * from users')).toMatch(/^Not ready: the postgres database lacks users/);
  expect(await summaryOf('select 1')).toMatch(/^Ready.*names no migration/);
  const files = { 'migrations/1_users.sql': 'create table users (name text)' };
  expect(await summaryOf('select * from users', files)).toMatch(/^Ready.*has 2 tables\.$/);
});

test('a confined call drafts nothing outside its folder, and copies nothing from there', async () => {
  const outside = projectOf({ 'server.cjs': '', '.env.example': 'A=private' });
  const directory = projectOf({ 'server.cjs': '' });
  symlinkSync(join(outside, '.env.example'), join(directory, '.env.example'));
  const failure = await callerIn(directory, true, 'test_service').failureOf({ file: outside, try: true });
  expect([failure.code, existsSync(join(outside, 'quorate.yaml'))]).toEqual(['program/not_allowed', false]);
  expect((await tryIn(directory)).trial.file).not.toContain('private');
});

test('a migration may probe its own site and check for updates, and a service may miss its monitor', async () => {
  const install = `for (const url of ['http://localhost:3000/', 'http://updates.example/']) await fetch(url).catch(() => {});
    await new (await import('pg')).default.Pool().query('create table items (n int)'); process.exit();`;
  const files = {
    'service.cjs': `require('net').connect('/run/none/stat.sock').on('error', () => {}); ${listen('3000')}`,
    'install.mjs': install,
  };
  const report = await tryIn(projectWith({ postgres: 'node install.mjs', port: 3000 }, files));
  expect(report).toMatchObject({
    trial: { ready: true },
    file: { expected_refusals: ['updates.example', '/run/none/stat.sock'] },
  });
});

test.each([
  ['a busy loop', "console.log('warming the cache'); for (;;);", 'warming the cache'],
  [
    'a hidden error of the store',
    "new (require('pg').Pool)().query('insert into counters values (1, 0)').catch(() => process.exit(1));",
    'duplicate key',
  ],
  [
    'an error before a long shutdown',
    "console.log('TypeError: no such plugin\\n' + '  closing\\n'.repeat(190)); process.exit(1);",
    'TypeError: no such plugin',
  ],
])('a failed trial shows %s', async (_, script, expected) => {
  const report = await tryIn(projectWith({ postgres: 'schema.sql', timeout_seconds: 8 }, { 'service.cjs': script }));
  expect(report.trial).toMatchObject({ ready: false, output: expect.stringContaining(expected) });
});

test('a trial and a scan name the queue that no worker consumes', async () => {
  const redis = "const redis = new (require('ioredis'))(process.env.REDIS_URL);";
  const files = {
    'service.cjs': `${redis} require('http').createServer(async (_, out) => {
      for (const key of ['default', 'emails', 'recent']) await redis.lpush(key, 1);
      out.end(String(await redis.lrange('recent', 0, 0)));
    }).listen(process.env.PORT);`,
    'worker.cjs': `${redis} (async () => { for (;;) await redis.brpop('default', 5); })();`,
  };
  const document = { redis: true, workers: { jobs: 'node worker.cjs' }, scan: { recording: [{ post: '/' }] } };
  const directory = projectWith(document, files);
  expect((await tryIn(directory)).summary).toContain('No process consumed emails, so');
  expect((await scanIn(directory, { schedules: 1 })).scan.coverage?.unconsumed_queues).toEqual(['emails']);
});
