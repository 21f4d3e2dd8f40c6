/** A service whose requests queue an order, and whose own timer charges the queued orders. */

export interface JobService {
  readonly firstHour: number;
  readonly periodHours?: number;
  /** Keeps the order until its charge has succeeded, and sends an idempotency key. */
  readonly isCorrect?: boolean;
  readonly store?: 'redis' | 'postgres';
  /** The job skips a tick that is more than a second late, as a cron library does. */
  readonly isCron?: boolean;
  /** The job also calls the provider without any order. */
  readonly hasHeartbeat?: boolean;
}

const CLIENTS = {
  redis: `const redis = new (require('ioredis'))(process.env.REDIS_URL);`,
  postgres: `const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL }).on('error', () => {});
    const rows = async (sql) => (await pool.query(sql)).rows;`,
};

/**
 * The first has three bugs. Two requests can both queue the order, ioredis resends an RPUSH whose reply was lost, and the
 * job removes the order before it charges.
 */
const CODE = {
  redis: {
    buggy: {
      order: `if (!(await redis.exists('due'))) await redis.rpush('due', 'order');`,
      job: `while (await redis.lpop('due')) await post('/charges');`,
    },
    correct: {
      order: `await redis.sadd('due', 'order');`,
      job: `for (const id of await redis.smembers('due')) if ((await post('/charges', id)).ok) await redis.srem('due', id);`,
    },
  },
  postgres: {
    buggy: {
      order: `if ((await rows('select id from due')).length === 0) await rows("insert into due values ('order')");`,
      job: `for (const _ of await rows('delete from due returning id')) await post('/charges');`,
    },
    correct: {
      order: `await rows("insert into due values ('order') on conflict do nothing");`,
      job: `for (const { id } of await rows('select id from due')) if ((await post('/charges', id)).ok) await rows('delete from due');`,
    },
  },
};

/** Returns the arguments of `projectWith`. */
export function jobService(options: JobService): [document: object, files: Record<string, string>] {
  const { firstHour, periodHours = 24, isCorrect, store = 'redis', isCron, hasHeartbeat } = options;
  const { order, job } = CODE[store][isCorrect ? 'correct' : 'buggy'];
  const timer = isCron
    ? `(function schedule() {
        const [period, offset] = [${periodHours} * HOUR, ${firstHour} * HOUR];
        const due = (Math.floor((Date.now() - offset) / period) + 1) * period + offset;
        setTimeout(() => { if (Date.now() >= due && Date.now() < due + 1000) run(); schedule(); }, due - Date.now());
      })();`
    : `setTimeout(function tick() { setTimeout(tick, ${periodHours} * HOUR); run(); }, ${firstHour} * HOUR);`;
  const service = `${CLIENTS[store]}
    const HOUR = 3_600_000;
    const post = (path, key) => fetch(process.env.PROVIDER_URL + path, { method: 'POST', headers: key && { 'idempotency-key': key } });
    async function charge() {
      ${hasHeartbeat ? `await post('/heartbeat');` : ''}
      ${job}
    }
    const run = () => charge().catch(console.error);
    ${timer}
    require('node:http').createServer(async (request, response) => {
      try {
        if (request.url === '/order') { ${order} }
      } catch {
        response.statusCode = 503;
      }
      response.end();
    }).listen(process.env.PORT);`;
  const stores = store === 'redis' ? { redis: true } : { postgres: 'schema.sql' };
  return [
    { stubs: ['provider'], ...stores, scan: { recording: [{ post: '/order' }] } },
    { 'service.cjs': service, 'schema.sql': `create table due (id text${isCorrect ? ' primary key' : ''});` },
  ];
}
