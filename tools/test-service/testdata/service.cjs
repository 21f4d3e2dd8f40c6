// A service with one route per pattern under test. With an argument, it runs that worker instead.
const { setTimeout: sleep } = require('node:timers/promises');
const http = require('node:http');
const { DATABASE_URL, REDIS_URL, PROVIDER_URL, PORT, ACTOR } = process.env;

const isMysql = DATABASE_URL?.startsWith('mysql');
const pool = DATABASE_URL && (isMysql ? require('mysql2/promise').createPool(DATABASE_URL) : new (require('pg').Pool)({ connectionString: DATABASE_URL }));
const redis = REDIS_URL && new (require('ioredis'))(REDIS_URL).on('error', () => {});
pool?.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

async function sql(text, values, client = pool) {
  if (!isMysql) return (await client.query(text, values)).rows;
  return (await (values ? client.execute(text.replaceAll(/\$\d/g, '?'), values) : client.query(text)))[0];
}

async function transaction(body) {
  const client = await (isMysql ? pool.getConnection() : pool.connect());
  const run = (text, values) => sql(text, values, client);
  try {
    await run('begin');
    await body(run);
    await run('commit');
  } catch (error) {
    await run('rollback');
    throw error;
  } finally {
    client.release();
  }
}

function call(path, key) {
  return new Promise((resolve, reject) => {
    const options = { method: 'POST', headers: key ? { 'idempotency-key': key } : {} };
    const onResponse = (response) => (response.resume().statusCode < 300 ? resolve(response.statusCode) : reject(new Error('provider')));
    http.request(PROVIDER_URL + path, options, onResponse).on('error', reject).end('{"amount":5}');
  });
}

let hasCharged = false;
const routes = {
  increment: (lock) =>
    transaction(async (run) => {
      const [{ n }] = await run(`select n from counters where id = $1 ${lock ? 'for update' : ''}`, [1]);
      await (isMysql ? sleep(50) : run('select pg_sleep(30)'));
      await run('update counters set n = $1 where id = 1', [n + 1]);
    }),
  both: (...ids) =>
    transaction(async (run) => {
      for (const id of ids) await run('update counters set n = n + 1 where id = $1', [id]);
    }),
  charge: (key) => call('/charges', key),
  twice: async () => [await call('/first', ACTOR), await call('/second', ACTOR)],
  later: () => void sleep(100).then(() => call('/charges', 'k')).catch(() => {}),
  once: async () => {
    if (!hasCharged) await call('/charges');
    hasCharged = true;
  },
  leased: async () => {
    while (!(await redis.set('lock', ACTOR, 'PX', 30_000, 'NX'))) await sleep(20);
    await redis.set('n', Number(await redis.get('n')) + 1);
    await redis.del('lock');
  },
  fill: async () => redis.set('cache', await redis.get('price'), 'EX', 30),
  price: (value) => redis.multi().set('price', value).del('cache').exec(),
  enqueue: () => redis.rpush('jobs', 'j'),
  login: () => ({ user: { token: 't1' } }),
  hang: () => call('/charges', 'k').catch(() => new Promise(() => {})),
  dial: (port) => new Promise((resolve) => require('node:net').connect(port, '127.0.0.1', resolve)),
};

const workers = {
  pop: async () => call('/send', (await redis.blpop('jobs', 0))[1]),
  poll: async () => {
    for (const { id } of await sql('select id from counters where n = 0')) {
      await call(`/send/${id}`);
      await sql('update counters set n = 1 where id = $1', [id]);
    }
    await sleep(1_000);
  },
};

async function work(step) {
  for (;;) await step().catch(() => sleep(100));
}

async function serve(request, response) {
  const [, name, ...args] = request.url.split('/');
  try {
    response.end(JSON.stringify(await routes[name](...args)));
  } catch (error) {
    response.writeHead(name in routes ? 500 : 404).end(error.message);
  }
}

if (process.argv[2]) void work(workers[process.argv[2]]);
else http.createServer((request, response) => void serve(request, response)).listen(PORT, '127.0.0.1');
