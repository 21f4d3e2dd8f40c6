// A correct job: BullMQ retries failed and stalled jobs, and the mail call is idempotent.
import { createServer } from 'node:http';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: null });
const warn = (error) => process.emitWarning(error);

async function notify({ data }) {
  const response = await fetch(`${process.env.MAIL_URL}/send`, {
    method: 'POST',
    headers: { 'Idempotency-Key': data.order },
  });
  if (!response.ok) throw new Error(`mail answered ${response.status}`);
}

if (process.argv[2] === 'work') new Worker('mail', notify, { connection }).on('error', warn);
else {
  const defaultJobOptions = { attempts: 20, backoff: { type: 'exponential', delay: 1000 } };
  const queue = new Queue('mail', { connection, defaultJobOptions }).on('error', warn);
  createServer(({ url }, response) => {
    queue.add('notify', { order: url }, { jobId: url }).then(
      () => response.writeHead(202).end(),
      () => response.writeHead(503).end(),
    );
  }).listen(process.env.PORT, '127.0.0.1');
}
