// Each route inserts a note on the primary, and then uses the replica.
const { setTimeout: sleep } = require('node:timers/promises');
const { Client } = require('pg');

const [primary, replica] = [new Client(process.env.DATABASE_URL), new Client(process.env.READ_URL)];
const rowsOf = async (client, ...query) => [await client.query(...query)].flat().flatMap(({ rows }) => rows);
const read = async (id) => (await rowsOf(replica, 'select body from notes where id = $1', [id]))[0];
const routes = {
  '/stale': read,
  '/bug': async (id) => (await read(id)).body,
  '/copy': async (id) => rowsOf(primary, 'insert into copies values ($1)', [(await read(id))?.body]),
  '/unused': () => {},
  async '/fixed'(id) {
    const [{ lsn }] = await rowsOf(primary, 'select pg_current_wal_lsn() as lsn');
    while ((await rowsOf(replica, 'select where pg_last_wal_replay_lsn() < $1', [lsn])).length > 0) {
      console.log('waiting');
      await sleep(100);
    }
    return (await read(id)).body;
  },
  async '/transaction'(id) {
    await replica.query('begin');
    while (!(await read(id))) await sleep(300);
    await replica.query('commit');
  },
  async '/truncate'(id) {
    await primary.query('truncate copies');
    return (await read(id)).body;
  },
  '/lock': () => rowsOf(replica, 'select pg_advisory_xact_lock(1)'),
  async '/probe'(id) {
    const count = `select count(*) from notes where id = ${id}`;
    const named = { name: 'count', text: 'select count(*) from notes where id = $1', values: [id] };
    const results = [];
    for (const query of [
      count, named, named,
      'begin isolation level read committed', 'savepoint a', named, 'select 1 / 0', count, 'rollback to a', count, 'commit',
      `begin isolation level read committed; ${count}; commit`,
      'discard all', 'delete from notes', 'select from notes for update', 'show transaction_read_only',
      "select pg_is_in_recovery(), 'pg_is_in_recovery()' as text", 'select * from pg_catalog.pg_is_in_recovery()',
      'select pg_last_xact_replay_timestamp() < now() as behind',
    ])
      results.push(await rowsOf(replica, query).catch(({ code }) => code));
    return results;
  },
};

const server = require('node:http').createServer(({ url }, response) =>
  void rowsOf(primary, "insert into notes (body) values ('a') returning id")
    .then(([{ id }]) => routes[url](id))
    .then((body) => response.end(JSON.stringify(body ?? null)), (error) => response.writeHead(500).end(error.message)),
);
void Promise.all([primary.connect(), replica.connect()]).then(() =>
  server.listen(process.env.PORT, '127.0.0.1', () => console.log(server.address().port)),
);
