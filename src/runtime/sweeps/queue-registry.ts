/**
 * The sweeps and workers that a server knows. Each sweep has its own BullMQ queue, so that it can be counted, removed,
 * and skipped by a worker. Its outcomes are in one hash, keyed by job index, so that a job that ran twice counts once.
 */
import type { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import * as z from 'zod';
import { fingerprint } from '../../kernel/canonical-json.ts';
import { parseJsonOrUndefined } from './job-outcome.ts';

/** The names of the sweeps, by the time of their submission. */
const SWEEPS_KEY = 'quorate:sweeps';
/** The workers, by the time of their last heartbeat. */
const WORKERS_KEY = 'quorate:workers';
/** A sweep expires this long after its submitter was last connected. */
export const EXPIRY_MS = 7 * 24 * 3_600_000;
/** A worker that sends no heartbeat within this time is presumed dead. */
export const WORKER_TIMEOUT_MS = 10_000;

const sweepSchema = z.object({ version: z.string(), tool: z.string(), jobs: z.int(), startsPrograms: z.boolean() });
const workerSchema = z.object({ id: z.string(), name: z.string(), version: z.string(), startsPrograms: z.boolean() });

export type RegisteredSweep = z.output<typeof sweepSchema> & { readonly name: string; readonly fingerprint: string };
export type RegisteredWorker = z.output<typeof workerSchema>;

export interface JobCounts {
  readonly waiting: number;
  readonly active: number;
}

/** `done` lists the indexes of the finished jobs, and `excluded` has the ids of the unsuitable workers. */
export function keysOf(name: string): Record<'outcomes' | 'done' | 'excluded' | 'cancelled', string> {
  const key = `quorate:sweep:${name}`;
  return { outcomes: key, done: `${key}:done`, excluded: `${key}:excluded`, cancelled: `${key}:cancelled` };
}

/** BullMQ allows no colon in a name. */
export function queueNameOf(name: string): string {
  return `quorate-${fingerprint(name)}`;
}

/** Another version may compute different results. */
export function canServe(worker: RegisteredWorker, sweep: RegisteredSweep): boolean {
  return worker.version === sweep.version && (worker.startsPrograms || !sweep.startsPrograms);
}

export class QueueRegistry {
  readonly redis: Redis;

  constructor(redis: Redis) {
    this.redis = redis;
  }

  /** All machines use the clock of the server. */
  async nowMs(): Promise<number> {
    const [seconds, microseconds] = await this.redis.time();
    return 1_000 * Number(seconds) + Number(microseconds) / 1_000;
  }

  /** Also postpones the expiry. Returns false if another sweep has the name. */
  async register({ name, fingerprint: own, ...about }: RegisteredSweep): Promise<boolean> {
    const { redis } = this;
    const { outcomes } = keysOf(name);
    await redis.hsetnx(outcomes, 'sweep', own);
    if ((await redis.hget(outcomes, 'sweep')) !== own) return false;
    await redis.hset(outcomes, 'about', JSON.stringify(about));
    await redis.pexpire(outcomes, EXPIRY_MS);
    await redis.zadd(SWEEPS_KEY, 'NX', await this.nowMs(), name);
    return true;
  }

  async find(name: string): Promise<RegisteredSweep | undefined> {
    const [own, text] = await this.redis.hmget(keysOf(name).outcomes, 'sweep', 'about');
    const about = sweepSchema.safeParse(parseJsonOrUndefined(text ?? '')).data;
    return about && own ? { ...about, name, fingerprint: own } : undefined;
  }

  /** The oldest sweep is first. BullMQ's keys cannot expire, so this removes the jobs of expired sweeps. */
  async sweeps(): Promise<RegisteredSweep[]> {
    const names = await this.redis.zrangebyscore(SWEEPS_KEY, '-inf', '+inf');
    const sweeps = await Promise.all(names.map((name) => this.find(name)));
    for (const [index, name] of names.entries()) if (sweeps[index] === undefined) await this.remove(name);
    return sweeps.filter((sweep) => sweep !== undefined);
  }

  /** The name goes last, so that another process can finish an interrupted removal. */
  async remove(name: string): Promise<void> {
    const { outcomes, done, excluded } = keysOf(name);
    await this.redis.del(outcomes, done, excluded);
    await this.withQueue(name, (queue) => queue.obliterate({ force: true })).catch((error: Error) => {
      // Another process has just removed the queue.
      if (!error.message.includes('non-paused')) throw error;
    });
    await this.redis.zrem(SWEEPS_KEY, name);
  }

  /** Without the marker, a submitter would take the removal for a loss of data, and enqueue its jobs again. */
  async cancel(name: string): Promise<void> {
    await this.redis.set(keysOf(name).cancelled, '', 'PX', EXPIRY_MS);
    await this.remove(name);
  }

  async isCancelled(name: string): Promise<boolean> {
    return (await this.redis.exists(keysOf(name).cancelled)) === 1;
  }

  async countJobs(name: string): Promise<JobCounts> {
    const { waiting = 0, active = 0 } = await this.withQueue(name, (queue) => queue.getJobCounts('waiting', 'active'));
    return { waiting, active };
  }

  async withQueue<Result>(name: string, use: (queue: Queue) => Promise<Result>): Promise<Result> {
    const bullmq = await import('bullmq');
    const options = { connection: this.redis, skipMetasUpdate: true, skipVersionCheck: true };
    const queue = new bullmq.Queue(queueNameOf(name), options).on('error', () => {});
    try {
      return await use(queue);
    } finally {
      await queue.close();
    }
  }

  async announce(worker: RegisteredWorker): Promise<void> {
    const nowMs = await this.nowMs();
    await this.redis.zadd(WORKERS_KEY, nowMs, JSON.stringify(worker));
    await this.redis.zremrangebyscore(WORKERS_KEY, '-inf', nowMs - WORKER_TIMEOUT_MS);
    await this.redis.pexpire(WORKERS_KEY, WORKER_TIMEOUT_MS);
  }

  async withdraw(worker: RegisteredWorker): Promise<void> {
    await this.redis.zrem(WORKERS_KEY, JSON.stringify(worker));
  }

  async workers(): Promise<RegisteredWorker[]> {
    const texts = await this.redis.zrangebyscore(WORKERS_KEY, (await this.nowMs()) - WORKER_TIMEOUT_MS, '+inf');
    return texts.flatMap((text) => workerSchema.safeParse(parseJsonOrUndefined(text)).data ?? []);
  }
}
