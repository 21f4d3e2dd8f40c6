/**
 * The submitter side of the queue. Jobs and outcomes live in Redis or Valkey, for workers on any number of machines.
 * BullMQ distributes the jobs and redelivers them if a worker dies. Outcomes are stored in one hash per sweep, keyed by
 * job index, so a job that ran twice counts once.
 */

import { setTimeout as pause } from 'node:timers/promises';
import type { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { shellQuote } from '../../kernel/shell-words.ts';
import { failedOutcome, type JobOutcome, parseJsonOrUndefined, parseOutcome } from './job-outcome.ts';
import type { Arguments, Sweep, SweepJob } from './plan-sweep.ts';
import {
  connect,
  type QueueOptions,
  queueName,
  unlessAborted,
  watchServer,
  withoutPassword,
} from './queue-connection.ts';

export interface QueuedJob {
  /** Key of the hash that holds the outcomes. */
  readonly sweep: string;
  readonly index: number;
  readonly tool: string;
  readonly input: Arguments;
}

export const KEY_PREFIX = 'quorate:sweep:';
/** The field of the hash that registers a sweep under its name. */
export const FINGERPRINT_FIELD = 'sweep';
export const REDELIVERIES_MAX = 1_000;

const BATCH = 1_000;
const POLL_MS = 250;
/** After this many polls without an outcome, the submitter checks for workers and for jobs that the server has lost. */
const IDLE_POLLS = 8;

export interface SweepQueue {
  /**
   * Enqueues the jobs and reports every outcome, until all are reported or `signal` aborts. From the second `pass` on,
   * outcomes that the server already has for these jobs are discarded first.
   */
  readonly run: (jobs: readonly SweepJob[], pass: number, onOutcome: OnOutcome, signal: AbortSignal) => Promise<void>;
  /** Removes the outcomes of a complete sweep from the server. */
  readonly remove: (signal: AbortSignal) => Promise<void>;
  readonly close: () => Promise<void>;
}

export type OnOutcome = (index: number, outcome: JobOutcome) => Promise<void>;

export interface SubmitOptions extends QueueOptions {
  /** Whether the jobs need workers that were started with `--run`. */
  readonly startsPrograms: boolean;
}

interface OpenQueue extends SubmitOptions {
  readonly redis: Redis;
  readonly queue: Queue;
  /** The queue that every worker serves, if it is not `queue`. */
  readonly generalQueue: Queue | undefined;
  readonly key: string;
  readonly sweep: Sweep;
}

/** Key of the list of finished job indexes. */
export function doneKey(sweepKey: string): string {
  return `${sweepKey}:done`;
}

export async function openQueue(options: SubmitOptions, sweep: Sweep, name: string): Promise<SweepQueue> {
  const redis = await connect(options.url);
  const { Queue } = await import('bullmq');
  const createQueue = (startsPrograms: boolean): Queue =>
    new Queue(queueName(options.version, startsPrograms), { connection: redis }).on('error', () => {});
  const queue = createQueue(options.startsPrograms);
  const generalQueue = options.startsPrograms ? createQueue(false) : undefined;
  const open: OpenQueue = { ...options, redis, queue, generalQueue, key: KEY_PREFIX + name, sweep };
  const stopWatching = watchServer(redis, options);
  const close = async (): Promise<void> => {
    stopWatching();
    redis.disconnect();
    await Promise.all([queue.close(), generalQueue?.close()]);
  };
  try {
    await register(open).catch(failOnServerError);
  } catch (error) {
    await close();
    throw error;
  }
  return {
    run: (jobs, pass, onOutcome, signal) =>
      unlessAborted(runQueued(open, jobs, pass, onOutcome, signal).catch(failOnServerError), signal),
    // The result is already complete, so a failure to delete the keys is ignored.
    remove: async (signal) =>
      void (await unlessAborted(redis.del(open.key, doneKey(open.key)), signal).catch(() => {})),
    close,
  };
}

/** Returns true if the sweep was not yet registered on the server. */
async function register({ redis, key, sweep }: OpenQueue): Promise<boolean> {
  if ((await redis.hsetnx(key, FINGERPRINT_FIELD, sweep.fingerprint)) === 1) return true;
  if ((await redis.hget(key, FINGERPRINT_FIELD)) !== sweep.fingerprint) failOnName(key.slice(KEY_PREFIX.length));
  return false;
}

async function runQueued(
  open: OpenQueue,
  jobs: readonly SweepJob[],
  pass: number,
  onOutcome: OnOutcome,
  signal: AbortSignal,
): Promise<void> {
  const { redis, queue, key } = open;
  const missing = new Map(jobs.map((job) => [job.index, job]));
  const checkWorkers = createWorkerCheck(open);
  let read = 0;
  let idle = 0;
  if (pass > 1) for (const batch of batchesOf(jobs)) await redis.hdel(key, ...batch.map(({ index }) => String(index)));
  await enqueue(open, jobs, pass);
  while (missing.size > 0 && !signal.aborted) {
    const indexes = await redis.lrange(doneKey(key), read, read + BATCH - 1);
    read += indexes.length;
    for (const [at, text] of (indexes.length === 0 ? [] : await redis.hmget(key, ...indexes)).entries()) {
      const index = Number(indexes[at]);
      if (text === null || signal.aborted || !missing.delete(index)) continue;
      await onOutcome(index, parseOutcome(parseJsonOrUndefined(text)) ?? CORRUPT_OUTCOME);
    }
    idle = indexes.length === 0 ? idle + 1 : 0;
    if (idle >= IDLE_POLLS) {
      idle = 0;
      if ((await register(open)) || (await isEmpty(queue))) {
        read = 0;
        await enqueue(open, [...missing.values()], pass);
      }
      // A sweep that has made progress waits for its workers to return.
      if (missing.size === open.sweep.jobs.length && (await isRefused(open))) {
        for (const index of missing.keys()) await onOutcome(index, REFUSED_OUTCOME);
        return;
      }
      await checkWorkers();
    }
    if (indexes.length === 0) await pause(POLL_MS);
  }
}

const CORRUPT_OUTCOME: JobOutcome = failedOutcome({
  code: 'queue/worker_mismatch',
  message: 'the queue holds an outcome that cannot be read',
  nextStep: 'Check that every worker runs this version of quorate, and run the same command again.',
});

const REFUSED_OUTCOME: JobOutcome = failedOutcome({
  code: 'program/not_allowed',
  message: 'none of the connected workers may start programs',
  nextStep: 'Start a worker with --run FOLDER, where FOLDER contains the program, or omit --queue.',
});

/** Whether workers are connected, but none of them may run the jobs. */
async function isRefused({ queue, generalQueue }: OpenQueue): Promise<boolean> {
  return generalQueue !== undefined && !(await hasWorkers(queue)) && (await hasWorkers(generalQueue));
}

/** Some servers disallow CLIENT LIST; an active job then implies a worker. */
async function hasWorkers(queue: Queue): Promise<boolean> {
  return (await queue.getWorkersCount().catch(() => queue.getActiveCount())) > 0;
}

/** Returns a check that reports once each time the last worker disappears. */
function createWorkerCheck({ queue, url, version, startsPrograms, onNotice }: OpenQueue): () => Promise<void> {
  const command = `quorate worker --queue ${shellQuote(withoutPassword(url))}${startsPrograms ? ' --run FOLDER' : ''}`;
  let hadWorkers = true;
  return async () => {
    const isServed = await hasWorkers(queue);
    if (hadWorkers && !isServed) onNotice(`Waiting for a worker of version ${version}. Start one with: ${command}`);
    hadWorkers = isServed;
  };
}

async function isEmpty(queue: Queue): Promise<boolean> {
  const counts = await queue.getJobCounts('waiting', 'active', 'delayed', 'prioritized');
  return Object.values(counts).every((count) => count === 0);
}

async function enqueue({ queue, key, sweep }: OpenQueue, jobs: readonly SweepJob[], pass: number): Promise<void> {
  for (const batch of batchesOf(jobs)) {
    await queue.addBulk(
      batch.map(({ index, input }) => ({
        name: sweep.tool,
        data: { sweep: key, index, tool: sweep.tool, input } satisfies QueuedJob,
        opts: {
          // BullMQ drops a job whose id is still queued, which may be the case for the previous pass.
          jobId: `${sweep.fingerprint}-${index}-${pass}`,
          removeOnComplete: true,
          removeOnFail: true,
          attempts: REDELIVERIES_MAX,
        },
      })),
    );
  }
}

function* batchesOf(jobs: readonly SweepJob[]): Generator<readonly SweepJob[]> {
  for (let first = 0; first < jobs.length; first += BATCH) yield jobs.slice(first, first + BATCH);
}

function failOnName(name: string): never {
  return fail('queue/name_taken', {
    message: 'another sweep has this name',
    path: '--name',
    received: renderReceived(name),
    expected: 'an unused name, or the same arguments to resume that sweep',
    nextStep: 'Omit --name to derive the name from the arguments.',
  });
}

function failOnServerError(error: Error): never {
  if (/OOM|maxmemory/.test(error.message)) {
    return fail('queue/full', {
      message: 'the queue server is out of memory',
      path: '--queue',
      received: renderReceived(error.message),
      expected: 'memory for all jobs',
      nextStep: "Raise the server's maxmemory, or increase --per-job.",
    });
  }
  if (error.name !== 'ReplyError') throw error;
  return fail('queue/unreachable', {
    message: 'the queue server rejected a command',
    path: '--queue',
    received: renderReceived(error.message),
    expected: 'a primary server on which this user may write and run scripts',
    nextStep: 'Fix the reported server error, and run the same command again.',
  });
}
