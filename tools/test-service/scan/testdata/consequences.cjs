// Small services whose bugs show only in their consequences. SERVICE selects one, and FIXED corrects it.
const { Pool } = require('pg');
const { FIXED, SERVICE, STATUS = 400, LIFETIME = '10 min', DATABASE_URL, REDIS_URL, BANK_URL } = process.env;
const pool = new Pool({ connectionString: DATABASE_URL }).on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));
const sql = async (text, ...values) => (await pool.query(text, values)).rows;
const redis = REDIS_URL && new (require('ioredis'))(REDIS_URL).on('error', () => {});
async function transfer() {
  const response = await fetch(`${BANK_URL}/transfers`, { method: 'POST', headers: { 'idempotency-key': 'one' } });
  if (!response.ok) throw new Error('the bank failed');
}
async function withdraw(between) {
  const [{ balance }] = await sql('select balance from accounts');
  await between?.();
  await sql('update accounts set balance = $1', balance - 1);
}
async function chargeFee() {
  const writes = ['update accounts set balance = balance - 1', 'update prices set cents = cents + 1 where id = 1'];
  for (const text of FIXED ? [`with debit as (${writes[0]}) ${writes[1]}`] : writes) await sql(text);
}
async function countRequest() {
  if (FIXED) await redis.multi().incr('used').expire('used', 3600).exec();
  else await redis.set('used', Number(await redis.get('used')) + 1, 'EX', 3600);
}

const SERVICES = {
  label: {
    'POST /labels': async () => {
      if ((await sql('select from labels')).length > 0) return 200;
      return sql("insert into labels (name) values ('red')").then(() => 200, () => (FIXED ? 200 : Number(STATUS)));
    },
  },
  // The upsert of the second request consumes an id while it waits, so that the next label gets another one.
  upsert: {
    'POST /labels': async () => {
      const client = await pool.connect();
      const find = async (name) => (await client.query('select id from labels where name = $1', [name])).rows[0];
      await client.query('begin');
      for (const name of ['red', 'blue'])
        if (!(await find(name))) await client.query('insert into labels (name) values ($1) on conflict do nothing', [name]);
      await client.query(`insert into ${FIXED ? 'links' : 'loose_links'} values ($1)`, [(await find('blue')).id]);
      await client.query('commit');
      client.release();
    },
  },
  ticket: {
    'POST /tickets': async () => {
      const [own] = await sql('insert into tickets default values returning id');
      return FIXED ? own : (await sql('select max(id) as id from tickets'))[0];
    },
  },
  payout: {
    'POST /payouts': async () => {
      const debited = await sql('update accounts set balance = 0, owes = true where balance > 0 returning 1');
      if (debited.length === 0) return 402;
      if (!FIXED) await transfer();
    },
    work: async () => {
      if (!FIXED || (await sql('select from accounts where owes')).length === 0) return;
      await transfer();
      await sql('update accounts set owes = false');
    },
  },
  cache: {
    'GET /prices': async ({ id }) => {
      const cached = await redis.get(`price:${id}`);
      if (cached) return JSON.parse(cached);
      const [price] = await sql('select cents from prices where id = $1', id);
      await redis.set(`price:${id}`, JSON.stringify(price), 'EX', 3600, 'NX');
      return price;
    },
    'POST /prices': async ({ id }) => {
      await sql('update prices set cents = 2 where id = $1', id);
      await (FIXED ? redis.set(`price:${id}`, '{"cents":2}', 'EX', 3600) : redis.del(`price:${id}`));
    },
  },
  // Page views and writes use up one quota, in the same way.
  quota: {
    'GET /prices': () => countRequest(),
    'POST /mails': () => countRequest().then(() => sql('insert into mails default values')),
  },
  meter: {
    'GET /prices': () => sql('update accounts set balance = balance - 1'),
    'POST /labels': async () => {
      const insert = "insert into labels values (1, 'a') on conflict do nothing returning id";
      if (FIXED) await sql(`with new as (${insert}) update accounts set balance = balance - 1 from new`);
      else if ((await sql(insert)).length > 0) await sql('update accounts set balance = balance - 1');
    },
  },
  fee: { 'GET /prices': () => chargeFee(), 'POST /fees': () => chargeFee() },
  counter: {
    'GET /prices': ({ id }) => sql('update prices set cents = cents + 1 where id = $1', id),
    'POST /prices': async ({ id }) => {
      if (FIXED) return sql('update prices set cents = cents + 10 where id = $1', id);
      const [{ cents }] = await sql('select cents from prices where id = $1', id);
      return sql('update prices set cents = $2 where id = $1', id, cents + 10);
    },
  },
  // A late job refunds a deposit to the balance that page views debit.
  deposit: {
    'GET /prices': () => sql('update accounts set balance = balance - 1'),
    'POST /fees': () => sql('update accounts set balance = balance - 1'),
    'POST /tickets': () => sql('with new as (insert into tickets default values) update accounts set balance = balance - 2'),
    work: async () => {
      for (const _ of await sql('delete from tickets where created < now() - $1::interval returning id', LIFETIME)) {
        const [{ balance }] = await sql('select balance from accounts');
        await sql(`update accounts set balance = ${FIXED ? 'balance' : balance} + 2`);
      }
    },
  },
  inbox: {
    'POST /mails': () => sql('insert into mails default values'),
    'POST /fetch': async () => {
      const [{ fetched }] = await sql('select fetched::text from accounts');
      const mails = await sql('select id, sent::text from mails where sent > $1 order by id', fetched);
      if (!FIXED) await sql('update accounts set fetched = now()');
      else if (mails.length > 0) await sql('update accounts set fetched = greatest(fetched, $1)', mails.at(-1).sent);
      return { count: mails.length };
    },
  },
  lease: {
    'POST /withdrawals': async () => {
      if (!(await redis.set('lock', 1, 'EX', 10, 'NX'))) return 429;
      const audit = () => fetch(`${BANK_URL}/audits`, { method: 'POST' });
      await (FIXED ? audit().then(() => sql('update accounts set balance = balance - 1')) : withdraw(audit));
      await redis.del('lock');
    },
  },
  unlock: {
    'POST /withdrawals': async () => {
      const isHolder = await redis.set('lock', 1, 'EX', 10, 'NX');
      if (isHolder) await withdraw();
      if (isHolder || !FIXED) await redis.del('lock');
      return isHolder ? 200 : 429;
    },
  },
  // A refused request is charged too.
  toll: {
    'POST /withdrawals': () => sql('update prices set cents = cents + 1 where id = 1').then(SERVICES.unlock['POST /withdrawals']),
  },
  expiry: {
    'POST /tickets': async () => (await sql('insert into tickets default values returning id'))[0],
    'POST /pay': async ({ id }) => ((await sql("update tickets set state = 'paid' where id = $1 and state = 'new' returning 1", id)).length ? 200 : 410),
    work: async () => {
      for (const { id } of await sql("select id from tickets where state = 'new' and created < now() - $1::interval", LIFETIME))
        await sql(`update tickets set state = 'void' where id = $1 ${FIXED ? "and state = 'new'" : ''}`, id);
    },
  },
  // The page does the work itself if the worker has not done it yet.
  status: {
    'POST /tickets': () => sql('insert into tickets default values'),
    'GET /status': () => SERVICES.status.work(),
    work: async () => {
      const due = FIXED ? "update tickets set state = 'done' where state = 'new' returning id" : "select id from tickets where state = 'new'";
      for (const { id } of await sql(due)) {
        if (!FIXED) await sql("update tickets set state = 'done' where id = $1", id);
        await sql('update accounts set balance = balance + 1');
      }
    },
  },
  cancel: {
    'POST /tickets': () => sql('insert into tickets default values'),
    'POST /cancel': () => sql("update tickets set state = 'void', refunded = true where state in ('new', 'open')"),
    work: async () => {
      for (const { id } of await sql("update tickets set state = 'open', tries = tries + 1 where state = 'new' returning id"))
        await sql(`update tickets set state = 'done' where id = $1 ${FIXED ? "and state = 'open'" : ''}`, id);
    },
  },
};

const routes = { ...SERVICES.cache, ...SERVICES[SERVICE] };
async function handle({ method, url }, response) {
  const { pathname, searchParams } = new URL(url, 'http://localhost');
  const result = await routes[`${method} ${pathname}`](Object.fromEntries(searchParams)).catch(() => 500);
  response.writeHead(typeof result === 'number' ? result : 200).end(JSON.stringify(typeof result === 'object' ? result : {}));
}
if (process.argv[2] === 'work') setInterval(() => void routes.work().catch(() => {}), ['expiry', 'deposit'].includes(SERVICE) ? 60_000 : 2_000);
else require('node:http').createServer((request, response) => void handle(request, response)).listen(process.env.PORT);
