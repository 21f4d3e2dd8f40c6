// The routes and workers of cases.yaml, which says which of them are correct. An argument selects a worker.
import { once } from 'node:events';
import { poll, pool, redis, serve, sql, transaction } from './runtime.mjs';

const balance = async (name, query = sql) =>
  (await query('select balance from accounts where name = $1', name))[0].balance;
const setBalance = (name, value) => sql('update accounts set balance = $2 where name = $1', name, value);
const add = (name, amount, query = sql) =>
  query('update accounts set balance = balance + $2 where name = $1', name, amount);
const deposit = async (name) => setBalance(name, (await balance(name)) + 10);
const audit = (who, what, query = sql) => query('insert into audit values ($1, $2)', who, what);

const singleStatements = {
  book: (guest, from, to) =>
    sql(
      'insert into bookings select $1, int4range($2, $3) where not exists (select from bookings where nights && int4range($2, $3))',
      guest,
      from,
      to,
    ),
  invoice: (customer) => sql('insert into invoices select coalesce(max(number), 0) + 1, $1 from invoices', customer),
  claim: (name) =>
    sql('update vouchers set owner = $1 where code = (select min(code) from vouchers where owner is null)', name),
  takeSeat: (name) => sql("insert into members select 'red', $1 where (select count(*) from members) < 2", name),
  withdraw: (name) => sql('update accounts set balance = balance - 60 where name = $1 and balance >= 60', name),
};

const transactions = {
  resign: (name, level) =>
    transaction(
      async (tx) => {
        const admins = await tx('select name from accounts where is_admin');
        if (admins.length > 1) await tx('update accounts set is_admin = false where name = $1', name);
      },
      level === 'serializable' ? level : 'repeatable read',
    ),
  transfer: (from, to) => transaction((tx) => add(from, -10, tx).then(() => add(to, 10, tx))),
  total: () => transaction(async (tx) => (await balance('ann', tx)) + (await balance('bob', tx))),
  tag: (name) =>
    transaction(async (tx) => {
      const found = await tx('select name from tags where name = $1 for update', name);
      if (found.length === 0) await tx('insert into tags values ($1)', name);
    }),
  join: (name) =>
    transaction(async (tx) => {
      if ((await tx('select name from teams')).length === 0) return;
      await tx("insert into members values ('red', $1)", name);
      await tx('update teams set size = (select count(*) from members)');
    }),
  disband: () => transaction((tx) => tx('delete from members').then(() => tx('delete from teams'))),
  // The snapshot is taken before the lock is granted.
  startTrial: (name) =>
    transaction(async (tx) => {
      await tx('select pg_advisory_xact_lock(1)');
      if ((await tx('select who from audit')).length === 0) await audit(name, 'trial', tx);
    }, 'repeatable read'),
};

let currentUser;
let mutex = Promise.resolve();
const loading = new Map();
const inProcess = {
  async viewAccount(name) {
    currentUser = name;
    await balance(name);
    await audit(currentUser, name);
  },
  depositUnderMutex(name) {
    mutex = mutex.then(() => deposit(name));
    return mutex;
  },
  coalescedBalance(name) {
    const load = async () => {
      const value = await balance(name);
      await audit(name, 'viewed');
      return value;
    };
    if (!loading.has(name))
      loading.set(
        name,
        load().finally(() => loading.delete(name)),
      );
    return loading.get(name);
  },
  addAndShow: (name) => add(name, 10).then(() => inProcess.coalescedBalance(name)),
  depositAll: (...names) => Promise.all(names.map(deposit)),
  addAll: (...names) => Promise.all(names.map((name) => add(name, 10))),
  replaceMembers: (name) =>
    Promise.all([sql('delete from members'), sql("insert into members values ('red', $1)", name)]),
  addWithoutAwait(name) {
    void add(name, 10);
    return balance(name);
  },
};

const onRedis = {
  async addToCart(item) {
    await redis.set('cart', `${(await redis.get('cart')) ?? ''}${item};`);
  },
  // WATCH belongs to the connection, which all requests of a process share.
  async like() {
    for (;;) {
      await redis.watch('likes');
      const likes = Number(await redis.get('likes'));
      if (
        (await redis
          .multi()
          .set('likes', likes + 1)
          .exec()) !== null
      )
        return;
    }
  },
  enterRoom: async (name) => (await redis.scard('room')) < 2 && (await redis.sadd('room', name)) === 1,
  takeTicket: async () => (await redis.incr('tickets')) <= 2,
  writeThrough: (name, value) => setBalance(name, value).then(() => redis.set(name, value)),
  invalidateAndWrite: (name, value) => redis.del(name).then(() => setBalance(name, value)),
  cachedBalance: async (name) => (await redis.get(name)) ?? redis.set(name, await balance(name)),
  countView: () => redis.incr('views'),
  async flushViews() {
    await add('ann', Number(await redis.get('views')));
    await redis.del('views');
  },
  // A request that did not get the lock releases it too.
  async bill(name) {
    try {
      if ((await redis.set('lock', name, 'NX')) === null) return;
      const [{ count }] = await sql('select count(*)::int from invoices');
      await sql('insert into invoices values ($1, $2)', count + 1, name);
    } finally {
      await redis.del('lock');
    }
  },
};

const receives = (emitter, event) =>
  once(emitter, event, { signal: AbortSignal.timeout(1000) }).then(
    () => true,
    () => false,
  );
const messaging = {
  finishExport: () => redis.multi().set('export', 'done').publish('exports', 'done').exec(),
  async awaitExport() {
    if ((await redis.get('export')) !== null) return 'done';
    const subscriber = redis.duplicate();
    const [isNotified] = await Promise.all([receives(subscriber, 'message'), subscriber.subscribe('exports')]);
    subscriber.disconnect();
    return isNotified ? 'done' : 'timeout';
  },
  pay: () => sql("with paid as (insert into audit values ('ann', 'paid')) select pg_notify('payments', '')"),
  async awaitPayment() {
    if ((await sql('select who from audit')).length > 0) return 'done';
    const client = await pool.connect();
    const [isNotified] = await Promise.all([receives(client, 'notification'), client.query('listen payments')]);
    client.release(true);
    return isNotified ? 'done' : 'timeout';
  },
  enqueue: (name) => transaction((tx) => tx('insert into jobs (name) values ($1)', name).then(() => add(name, -1, tx))),
  announce: (name) =>
    transaction(async (tx) => {
      await tx('insert into jobs (name) values ($1)', name);
      if ((await redis.publish('jobs', name)) === 0) await tx("update jobs set state = 'done'");
      await add(name, -1, tx);
    }),
  cancel: async () => (await sql("update jobs set state = 'cancelled' where state = 'new' returning id")).length,
};

async function runJobs(query, lock) {
  for (const { id } of await query(`select id from jobs where state = 'new' ${lock}`)) {
    await audit('worker', id, query);
    await query("update jobs set state = 'done' where id = $1", id);
  }
}

const workers = {
  subscriber: () =>
    redis
      .on('message', (_, name) => void sql("update jobs set state = 'done' where name = $1", name))
      .subscribe('jobs'),
  // Outside a transaction, the row lock ends with the SELECT.
  autocommitPoller: () => poll(() => runJobs(sql, 'for update skip locked')),
  lockingPoller: () => poll(() => transaction((tx) => runJobs(tx, 'for update skip locked'))),
  plainPoller: () => poll(() => transaction((tx) => runJobs(tx, ''))),
  cursorPoller: () =>
    poll(async () => {
      for (const { id } of await sql('select id from jobs, positions where id > last_id order by id'))
        await sql("with sent as (update jobs set state = 'done' where id = $1) update positions set last_id = $1", id);
    }),
};

if (process.argv[2] === undefined)
  serve({ ...singleStatements, ...transactions, ...inProcess, ...onRedis, ...messaging });
else await workers[process.argv[2]]();
