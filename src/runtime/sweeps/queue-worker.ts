/**
 * The worker side of the queue. Jobs come from anyone who can write to the server, so they are validated, and an
 * outcome is written only to the hash that the job's own sweep has registered.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { Job } from 'bullmq';
import type { Redis } from 'ioredis';
import * as z from 'zod';
import { crashedOutcome } from './job-outcome.ts';
import type { JobRunner } from './job-runner.ts';
import { doneKey, FINGERPRINT_FIELD, KEY_PREFIX, type QueuedJob, REDELIVERIES_MAX } from './queue.ts';
import { connect, type QueueOptions, queueName, unlessAborted, watchServer } from './queue-connection.ts';

/** A worker that does not renew its job lock within this time is presumed dead. */
const LOCK_MS = 10_000;
/** How long a stopping worker waits for the server once its jobs have finished. */
const CLOSE_TIMEOUT_MS = 2_000;
const CLOSE_POLL_MS = 20;

const queuedJobSchema = z.object({
  sweep: z.string().startsWith(KEY_PREFIX),
  index: z.int().min(0),
  tool: z.string(),
  input: z.record(z.string(), z.json()),
}) satisfies z.ZodType<QueuedJob>;

export interface WorkerOptions extends QueueOptions {
  /** Whether to also take the jobs that start programs. */
  readonly startsPrograms: boolean;
  readonly signal: AbortSignal;
  readonly onConnected: () => void;
  readonly onDone: (done: number) => void;
}

/** Runs jobs of any sweep until `signal` aborts; jobs that have started are finished first. */
export async function runQueueWorker(runner: JobRunner, options: WorkerOptions): Promise<void> {
  const { url, version, signal, onConnected, onDone, onNotice } = options;
  const redis = await connect(url);
  const { Worker } = await import('bullmq');
  const running = new Set<Promise<unknown>>();
  let done = 0;
  const processJob = async (job: Job): Promise<void> => {
    const data = queuedJobSchema.safeParse(job.data).data;
    if (data === undefined) return onNotice('Dropped a job that was not submitted by quorate sweep.');
    if (!(await isRegistered(redis, data.sweep, job.id))) return;
    if ((await redis.hexists(data.sweep, String(data.index))) === 0) {
      const work = runner.run(data.tool, data.input).catch(crashedOutcome);
      running.add(work);
      const outcome = await work;
      running.delete(work);
      if (outcome === undefined) throw new Error('the worker was closed');
      await redis.hsetnx(data.sweep, String(data.index), JSON.stringify(outcome));
    }
    await redis.rpush(doneKey(data.sweep), String(data.index));
    done += 1;
    onDone(done);
  };
  let active = 0;
  // With jobs from both queues, the runner still runs only one per thread.
  const names = [queueName(version), ...(options.startsPrograms ? [queueName(version, true)] : [])];
  const workers = names.map((name) => {
    const worker = new Worker(name, processJob, {
      connection: redis,
      concurrency: runner.threads,
      lockDuration: LOCK_MS,
      stalledInterval: LOCK_MS / 2,
      maxStalledCount: REDELIVERIES_MAX,
    });
    // The client reconnects automatically.
    worker.on('error', () => {});
    worker.on('active', () => active++);
    for (const event of ['completed', 'failed'] as const) worker.on(event, () => active--);
    return worker;
  });
  const stopWatching = watchServer(redis, options);
  onConnected();
  await unlessAborted(new Promise(() => {}), signal);
  // A graceful close would wait forever for a server that is down.
  await Promise.all(workers.map((worker) => worker.pause(true)));
  await Promise.all(running);
  for (let waitedMs = 0; active > 0 && waitedMs < CLOSE_TIMEOUT_MS; waitedMs += CLOSE_POLL_MS)
    await pause(CLOSE_POLL_MS);
  await Promise.all(workers.map((worker) => worker.close(true)));
  stopWatching();
  redis.disconnect();
}

/** A job id begins with the fingerprint of its sweep. The jobs of a completed sweep are no longer registered. */
async function isRegistered(redis: Redis, key: string, jobId: string | undefined): Promise<boolean> {
  if ((await redis.type(key)) !== 'hash') return false;
  return (await redis.hget(key, FINGERPRINT_FIELD)) === jobId?.split('-')[0];
}
