// The services of cases.yaml. Both run this file, each with its own database.
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { Pool } = require('pg');

const bug = process.env.BUG === '1' ? process.env.CASE : undefined;
const pool = new Pool().on('error', () => {});
const sql = async (text, ...values) => (await pool.query(text, values)).rows;
const succeeds = (promise) => promise.then(Boolean, () => false);

async function call(path, body) {
  const options = { method: body ? 'POST' : 'GET', body: JSON.stringify(body), signal: AbortSignal.timeout(3000) };
  const response = await fetch(process.env.SEATS_URL + path, options);
  if (!response.ok) throw new Error(`seats answered ${response.status}`);
  return response.json();
}

async function holdEventually(id) {
  while (!(await succeeds(call('/hold', { id })))) await sleep(5000);
}

async function relay() {
  for (;;) {
    for (const { id } of await sql('select id from trips where pending').catch(() => [])) {
      await holdEventually(id);
      await succeeds(sql('update trips set pending = false where id = $1', id));
    }
    await sleep(5000);
  }
}

const trips = {
  '/book': async ({ id }) => {
    const decision = (await succeeds(call('/hold', { id }))) ? 'booked' : 'failed';
    const [trip] = await sql(
      'insert into trips values ($1, $2) on conflict (id) do update set status = trips.status returning status',
      id,
      decision,
    );
    if (trip.status === 'failed' && bug !== 'missing-compensation') await call('/release', { id });
    return trip;
  },
  '/upgrade': async ({ id }) => {
    await call('/fee', { id }).catch(() => call('/fee', { id }));
    return sql("insert into trips values ($1, 'upgraded') on conflict do nothing", id);
  },
  '/choose': async ({ id }) => {
    const [{ trip }] = await call('/seat');
    if ((trip ?? id) !== id || (await call('/take', { id })).length === 0) return 'taken';
    return sql("insert into trips values ($1, 'seated') on conflict do nothing", id);
  },
  '/request': async ({ id }) => {
    const isDurable = bug !== 'volatile-step';
    await sql(
      "insert into trips (id, status, pending) values ($1, 'requested', $2) on conflict do nothing",
      id,
      isDurable,
    );
    if (!isDurable) void holdEventually(id);
    return 'accepted';
  },
  '/rename': async ({ id, name }) => {
    const [trip] = await sql('update trips set name = $2, version = version + 1 where id = $1 returning *', id, name);
    return call('/name', trip);
  },
};

const seats = {
  '/hold': ({ id }) => sql('insert into holds values ($1, true) on conflict do nothing', id),
  '/release': ({ id }) =>
    bug === 'late-request'
      ? sql('update holds set active = false where id = $1', id)
      : sql('insert into holds values ($1, false) on conflict (id) do update set active = false', id),
  '/fee': ({ id }) =>
    sql('insert into fees values ($1, 10) on conflict do nothing', bug === 'repeated-call' ? null : id),
  '/seat': () => sql('select trip from seats'),
  '/take': ({ id }) =>
    sql(
      `update seats set trip = $1 ${bug === 'check-then-act' ? '' : 'where coalesce(trip, $1) = $1'} returning trip`,
      id,
    ),
  '/name': ({ id, name, version }) =>
    sql(
      `update holds set name = $2, version = $3 where id = $1 ${bug === 'stale-update' ? '' : 'and version < $3'}`,
      id,
      name,
      version,
    ),
};

async function handle(request, response) {
  const body = request.method === 'GET' ? {} : await json(request);
  response.end(JSON.stringify(await { ...trips, ...seats }[request.url](body)));
}

if (process.argv[2] === 'relay') void relay();
else
  createServer((request, response) => {
    handle(request, response).catch((error) => response.writeHead(500).end(error.message));
  }).listen(process.env.PORT, '127.0.0.1');
