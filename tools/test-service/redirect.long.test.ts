import { expect, test, vi } from 'vitest';
import { startStandIns } from '../../src/runtime/services/host/isolation/testdata/isolated-project.ts';
import { callerIn, projectWith, run } from './testdata/project.ts';

const LOGIN = "user: 'shop', password: 'secret', database: 'shop_dev'";
const CREATE = "query('create table counters as select 0 as n')";
const SQL_INCREMENT = (rows: string): string =>
  `const [{ n }] = (await db.query('select n from counters'))${rows}; await db.query('update counters set n = ' + (n + 1));`;
const ACTIONS = [{ post: '/', times: 2 }];
const CLIENTS = {
  postgres: (address: string) => `import pg from 'pg'; const db = new pg.Pool({ ${address}, ${LOGIN} });`,
  mysql: (address: string) =>
    `import mysql from 'mysql2/promise'; const db = mysql.createPool({ ${address}, ${LOGIN} });`,
};

/** The first line of the script connects, and the rest handles a request. */
function job(document: object, script: string, files = {}): ReturnType<typeof run> {
  const [client, ...handler] = script.split('\n');
  const server = `import http from 'http'; ${client} const handle = async () => { ${handler.join('\n')} };
    http.createServer((_, out) => handle().then(() => out.end(), (error) => out.writeHead(500).end(error.message))).listen(process.env.PORT);`;
  const file = { service: 'node server.mjs', actions: ACTIONS, depth: 'quick', ...document };
  return run(file, {}, { 'server.mjs': server, ...files });
}

test.each([
  ['postgres', 'localhost:PORT', '.rows', "host: 'localhost', port: PORT"],
  ['postgres', '/run/none/.s.PGSQL.5432', '.rows', "host: '/run/none', port: 5432"],
  ['mysql', 'db:3306', '[0]', "host: 'db'"],
] as const)('the migration and the actors reach %s at %s', async (store, address, rows, options) => {
  const { tcp, contacts } = await startStandIns();
  const [listed, client] = [address, CLIENTS[store](options)].map((text) => text.replace('PORT', `${tcp}`));
  const result = await job(
    { [store]: 'node migrate.mjs', redirect: { [store]: listed?.replace(':3306', '') } },
    `${client}\n${SQL_INCREMENT(rows)}`,
    { 'migrate.mjs': `${client} await db.${CREATE}; process.exit();` },
  );
  expect(result.verdict).toBe('violated');
  expect(result.summary).toContain(`The test redirected ${listed} to the private ${store}.`);
  expect(contacts()).toBe(0);
});

test('a MySQL client reaches the schema through a name that it selects after the login', async () => {
  const script = `import mysql from 'mysql2/promise'; const db = await mysql.createConnection({ host: 'db', user: 'shop' });
    await db.query('use shop_dev'); ${SQL_INCREMENT('[0]')}`;
  const files = { 'counters.sql': 'create table counters as select 0 as n;' };
  expect(await job({ mysql: 'counters.sql', redirect: { mysql: 'db' } }, script, files)).toMatchObject({
    verdict: 'violated',
  });
});

test('a pool may open its redirected connections at once', async () => {
  const script = `${CLIENTS.postgres("host: 'db', port: 5432")} await Promise.all([1, 2, 3, 4].map(() => db.query('select 1')));
    ${SQL_INCREMENT('.rows')}`;
  const files = { 'counters.sql': 'create table counters as select 0 as n;' };
  const document = { postgres: 'counters.sql', redirect: { postgres: 'db' }, timeout_seconds: 20 };
  expect((await job(document, script, files)).verdict).toBe('violated');
});

test('a role of the migration keeps its password and its privileges', async () => {
  const schema = "create table counters (n int); create role shop login password 'secret';";
  const script = `${CLIENTS.postgres("host: 'db', port: 5432")}\n${SQL_INCREMENT('.rows')}`;
  const result = await job({ postgres: 'roles.sql', redirect: { postgres: 'db' } }, script, { 'roles.sql': schema });
  expect(JSON.stringify(result)).toContain('permission denied for table counters');
});

test.each([
  [
    'redis',
    `import Redis from 'ioredis'; const db = new Redis('redis://shop:secret@cache').on('error', () => process.exit(1));
    await db.set('n', Number(await db.get('n')) + 1);`,
  ],
  [
    'rabbitmq',
    `import amqp from 'amqplib'; const channel = await (await amqp.connect('amqp://shop:secret@cache/shop')).createConfirmChannel();
    if ((await channel.assertQueue('n')).messageCount === 0) channel.sendToQueue('n', Buffer.from('1'));
    await channel.waitForConfirms();`,
  ],
])('a client reaches %s at the name of its container', async (store, script) => {
  expect(await job({ [store]: true, redirect: { [store]: 'cache' } }, script)).toMatchObject({ verdict: 'violated' });
});

test('MongoDB accepts the credentials of a variable, and the result names unknown ones', async () => {
  const url = 'mongodb://shop:s%40cret@cache/shop?authSource=admin';
  const script = `import { MongoClient } from 'mongodb'; const db = new MongoClient('${url}').db().collection('n');
    await db.insertOne({ _id: 'n' + (await db.countDocuments()) });`;
  const document = { mongodb: true, redirect: { mongodb: 'cache' } };
  expect(await job(document, script, { '.env': `SHOP_DB=${url}` })).toMatchObject({ verdict: 'violated' });
  expect(await job(document, script)).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining('credentials that the private server does not have'),
  });
});

test('a variable that a file overrides gets a redirect as advice, not the line that the test has', async () => {
  const { tcp } = await startStandIns();
  const script = `import { readFileSync } from 'fs'; import { connect } from 'net'; readFileSync('.env');
    await new Promise((resolve) => connect(${tcp}).on('error', resolve));`;
  const env = { CACHE_REDIS_HOST: '$REDIS_HOST', CACHE_REDIS_PORT: '$REDIS_PORT' };
  const { summary } = await job({ redis: true, env }, script, { '.env': `CACHE_REDIS_PORT=${tcp}` });
  expect(summary).toContain(`add \`redirect: { redis: ["127.0.0.1:${tcp}"] }\` to the test file`);
});

test('a redirect needs its store and isolation', async () => {
  const failureOf = (document: object) =>
    callerIn(projectWith({ actions: ACTIONS, redirect: { redis: 'cache' }, ...document })).failureOf({
      file: 'quorate.yaml',
    });
  expect(await failureOf({ stubs: ['provider'] })).toMatchObject({ path: 'field redirect.redis' });
  vi.stubEnv('QUORATE_ISOLATION', 'off');
  const failure = await failureOf({ redis: true }).finally(() => vi.unstubAllEnvs());
  expect(failure).toMatchObject({ code: 'input/conflict', path: 'field redirect' });
});
