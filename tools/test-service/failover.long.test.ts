import { expect, test } from 'vitest';
import { run } from './testdata/project.ts';

/** `isReadOnly` accepts only the errors and the status of a real read-only server. */
const CLIENTS = {
  postgres: `const open = () => new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
    const query = async (db, sql) => { const client = await db.connect(); return client.query(sql).finally(() => client.release()); };
    const write = (db) => query(db, { name: 'add', text: 'update counters set n = n + 1' });
    const isReadOnly = async (db, { code }) =>
      code === '25006' && (await query(db, 'show transaction_read_only')).rows[0].transaction_read_only === 'on';`,
  mysql: `const open = () => require('mysql2').createConnection(process.env.DATABASE_URL).promise();
    const write = (db) => db.execute('update counters set n = n + ?', [1]);
    const isReadOnly = async (db, { errno }) => errno === 1290 && (await db.query('select @@read_only'))[0][0]['@@read_only'] === 1;`,
  redis: `const open = () => new (require('ioredis'))(process.env.REDIS_URL);
    const write = (db) => db.multi().incr('n').exec();
    const isReadOnly = async (db, { message, previousErrors }) =>
      /^EXECABORT/.test(message) && /^READONLY/.test(previousErrors[0].message) &&
      (await db.role())[0] === 'slave' && (await db.info()).includes('role:slave') &&
      (await db.eval("return redis.call('exists', 'n')", 0)) === 0 &&
      /READONLY/.test(await db.eval("return redis.call('incr', 'n')", 0).catch(String));`,
};
const STORES = ['postgres', 'mysql', 'redis'] as const;

function search(store: (typeof STORES)[number], mode: 'stuck' | 'reconnect' | 'background', fields = {}, input = {}) {
  const service = `${CLIENTS[store]}
    let db = open();
    const retry = () => write(db).catch(() => setTimeout(retry, 5_000));
    require('node:http').createServer((_, response) => write(db).then(() => response.end(), async (error) => {
      if (process.argv[2] === 'background') return retry().then(() => response.end());
      if (process.argv[2] === 'reconnect' && (await isReadOnly(db, error))) db = open();
      response.writeHead(500).end(error.message);
    })).listen(process.env.PORT);`;
  const file = {
    service: `node service.cjs ${mode}`,
    [store]: store === 'redis' || 'schema.sql',
    actions: [{ post: '/' }],
    faults: ['failover'],
  };
  return run({ ...file, ...fields }, input, { 'service.cjs': service });
}

test.each(STORES)('a client of %s must leave the old primary', async (store) => {
  const { summary, scenario } = await search(store, 'stuck');
  expect(summary).toMatch(/^A request keeps failing after a failover/);
  expect(await search(store, 'reconnect', {}, { scenario })).toMatchObject({
    verdict: 'holds',
    exercised: { failovers: 1 },
  });
});

test('background work must leave the old primary too', async () => {
  expect((await search('redis', 'background')).summary).toMatch(/^A connection keeps writing to the old primary/);
});

test('without a retry, the recovery is unknown', async () => {
  expect(await search('redis', 'stuck', { retry: { attempts: 1 } })).toMatchObject({
    verdict: 'unknown',
    reason_codes: ['failover/no_recovery'],
  });
});
