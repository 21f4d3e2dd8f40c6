// A service with sessions and accounts. With FIXED=1 it has none of its bugs.
const { randomUUID } = require('node:crypto');
const { json } = require('node:stream/consumers');
const { FIXED, PORT, PROVIDER_URL } = process.env;
const pool = new (require('pg').Pool)().on('error', () => {});
const row = async (text, ...values) => (await pool.query(text, values)).rows[0];

const routes = {
  async users({ name, password }) {
    if (await row('select from users where name = $1', name)) return [409];
    const created = await row(`insert into users values ($1, md5($2), $3) ${FIXED ? 'on conflict do nothing' : ''} returning sid`, name, password, randomUUID());
    return created ? [201, {}, { 'set-cookie': `sid=${created.sid}; Path=/` }] : [409];
  },
  async accounts(_, { headers }) {
    if (!(await row('select from users where sid = $1', headers.cookie?.slice(4)))) return [401];
    return [201, await row('insert into accounts values ($1, 0) returning id', randomUUID())];
  },
  async deposits({ amount }, { url, headers }) {
    if (headers['x-api-key'] !== 'key-of-the-teller') return [403];
    const id = url.split('/')[2];
    const { balance } = await row('select balance from accounts where id = $1', id);
    await row(`update accounts set balance = ${FIXED ? 'balance' : balance} + $2 where id = $1`, id, amount);
    return [200];
  },
  noop: async () => [200, await row('do $$ begin end $$')],
  async reveal() {
    const note = await row(FIXED ? 'delete from notes returning *' : 'select * from notes');
    await row('delete from notes');
    return note ? [200, note] : [404];
  },
  async charges(_, { headers: { 'idempotency-key': key } }) {
    const { ok } = await fetch(`${PROVIDER_URL}/charges`, { method: 'POST', headers: FIXED && key ? { 'idempotency-key': key } : {} });
    return [ok ? 200 : 502];
  },
  async receipts() {
    const response = await fetch(`${PROVIDER_URL}/receipts`, { method: 'POST' }).catch(() => undefined);
    return [200, { sent: !FIXED || response?.ok === true }];
  },
};

async function handle(request, response) {
  const route = routes[request.url.split('/').at(-1)] ?? (async () => [200]);
  const [status, body = {}, headers] = await route(await json(request).catch(() => ({})), request).catch(() => [500]);
  response.writeHead(status, headers).end(JSON.stringify(body));
}

require('node:http').createServer((request, response) => void handle(request, response)).listen(PORT, '127.0.0.1');
