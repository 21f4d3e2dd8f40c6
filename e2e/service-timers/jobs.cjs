/** A service that accepts one job, and correct workers that finish it. The argument selects the role. */
const { createServer } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');
const Redis = require('ioredis');

const report = (error) => process.stderr.write(`${error.message}\n`);
const redis = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: null }).on('error', report);
const finish = () => redis.smove('pending', 'done', 'job');

function serve(enqueue) {
  const respond = async (response) => {
    try {
      await redis.sadd('pending', 'job');
      await enqueue?.();
    } catch {
      response.statusCode = 503;
    }
    response.end();
  };
  createServer((_, response) => void respond(response)).listen(process.env.PORT, '127.0.0.1');
}

/** The job takes longer than its lease. */
async function workUnderLease() {
  if (!(await redis.exists('pending')) || !(await redis.set('lease', process.env.ACTOR, 'EX', 30, 'NX'))) return;
  const heartbeat = setInterval(() => redis.expire('lease', 30), 5_000);
  if (await redis.exists('pending')) {
    await redis.incr('starts');
    await sleep(45_000);
    await finish();
  }
  clearInterval(heartbeat);
  await redis.del('lease');
}

const ROLES = {
  service: serve,
  cron: () => require('node-cron').schedule('*/5 * * * *', () => finish().catch(report)),
  producer: () => {
    const queue = new (require('bullmq').Queue)('jobs', { connection: redis }).on('error', report);
    serve(() => queue.add('finish', {}, { delay: 90_000, attempts: 5, backoff: 10_000 }));
  },
  consumer: () => new (require('bullmq').Worker)('jobs', finish, { connection: redis }).on('error', report),
  lease: async () => {
    for (;;) {
      await workUnderLease();
      await sleep(10_000);
    }
  },
};

ROLES[process.argv[2]]();
