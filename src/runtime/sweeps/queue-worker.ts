/**
 * The worker side of the queue. Its threads serve the queues of all sweeps, the oldest first, so it fetches jobs with
 * BullMQ's manual processing. Jobs come from anyone who can write to the server, so they are validated.
 */
import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import type { Job, Worker } from 'bullmq';
import * as z from 'zod';
import { crashedOutcome, failedOutcome } from './job-outcome.ts';
import type { JobRunner } from './job-runner.ts';
import type { Origin } from './queue.ts';
import { connect, failOnServerError, type QueueOptions, unlessAborted, watchServer } from './queue-connection.ts';
import {
  canServe,
  keysOf,
  QueueRegistry,
  queueNameOf,
  type RegisteredSweep,
  type RegisteredWorker,
  WORKER_TIMEOUT_MS,
} from './queue-registry.ts';

const POLL_MS = 250;
const HEARTBEAT_MS = WORKER_TIMEOUT_MS / 5;
/** How long a stopping worker waits for the server once its jobs have finished. */
const CLOSE_TIMEOUT_MS = 2_000;
const DELIVERIES_MAX = 3;
const ABANDONED_OUTCOME = failedOutcome({
  code: 'queue/worker_died',
  message: `its worker died in each of ${DELIVERIES_MAX} attempts`,
  nextStep: 'Check the memory and the logs of the workers, or run this job without --queue.',
});

const jobSchema = z.object({ fingerprint: z.string(), index: z.int().min(0), input: z.record(z.string(), z.json()) });

export interface WorkerOptions extends QueueOptions {
  /** Whether to also take the jobs that start programs. */
  readonly startsPrograms: boolean;
  readonly signal: AbortSignal;
  readonly onConnected: (name: string) => void;
  readonly onDone: (done: number) => void;
}

interface Delivery {
  readonly sweep: RegisteredSweep;
  readonly job: Job;
  /** The token of the job's lock. */
  readonly token: string;
}

/** Runs jobs of any sweep until `signal` aborts; jobs that have started are finished first. */
export async function runQueueWorker(runner: JobRunner, options: WorkerOptions): Promise<void> {
  const redis = await connect(options.url);
  const stopWatching = watchServer(redis, options);
  try {
    await new QueueWorker(new QueueRegistry(redis), runner, options).run();
  } finally {
    stopWatching();
    redis.disconnect();
  }
}

class QueueWorker {
  private readonly registry: QueueRegistry;
  private readonly runner: JobRunner;
  private readonly options: WorkerOptions;
  private readonly identity: RegisteredWorker;
  /** The consumer of each sweep, by its name. */
  private readonly consumers = new Map<string, Worker>();
  private readonly deliveries = new Set<Promise<void>>();
  /** The parts of the deliveries that do not depend on the server. */
  private readonly calls = new Set<Promise<unknown>>();
  private done = 0;
  private lastError = '';

  constructor(registry: QueueRegistry, runner: JobRunner, options: WorkerOptions) {
    const { version, startsPrograms } = options;
    this.registry = registry;
    this.runner = runner;
    this.options = options;
    this.identity = { id: randomUUID(), name: `${hostname()}:${process.pid}`, version, startsPrograms };
  }

  async run(): Promise<void> {
    const { registry, identity, options } = this;
    await registry.announce(identity).catch(failOnServerError);
    const heartbeat = setInterval(() => void registry.announce(identity).catch(this.onError), HEARTBEAT_MS);
    options.onConnected(identity.name);
    await unlessAborted(this.fetchAll(), options.signal);
    await Promise.all(this.calls);
    clearInterval(heartbeat);
    const leaving = Promise.all([...this.deliveries, registry.withdraw(identity).catch(this.onError)]);
    await unlessAborted(leaving, AbortSignal.timeout(CLOSE_TIMEOUT_MS));
    await Promise.all([...this.consumers.values()].map((consumer) => consumer.close(true)));
  }

  /** The client reconnects automatically, and BullMQ redelivers a job whose lock has expired. */
  private readonly onError = ({ name, message }: Error): undefined => {
    if (name !== 'ReplyError' || message === this.lastError) return;
    this.lastError = message;
    this.options.onNotice(`The queue server rejected a command: ${message}`);
  };

  private async fetchAll(): Promise<void> {
    const { deliveries, runner, options } = this;
    while (!options.signal.aborted) {
      const next = await this.fetch().catch(this.onError);
      if (next === undefined) await pause(POLL_MS);
      else void track(deliveries, this.process(next).catch(this.onError));
      if (deliveries.size >= runner.threads) await Promise.race(deliveries);
    }
  }

  private async fetch(): Promise<Delivery | undefined> {
    const { registry, identity, consumers } = this;
    const sweeps = (await registry.sweeps()).filter((sweep) => canServe(identity, sweep));
    for (const [name, consumer] of consumers) {
      if (sweeps.some((sweep) => sweep.name === name)) continue;
      consumers.delete(name);
      await consumer.close(true);
      // A check for stalled jobs recreates these keys.
      await registry.redis.del(consumer.toKey('meta'), consumer.toKey('events'));
    }
    const bullmq = await import('bullmq');
    for (const sweep of sweeps) {
      const isExcluded = await registry.redis.sismember(keysOf(sweep.name).excluded, identity.id);
      if (isExcluded || this.options.signal.aborted) continue;
      const token = randomUUID();
      const consumer = consumers.get(sweep.name) ?? (await this.openConsumer(bullmq.Worker, sweep.name));
      const job = await consumer.getNextJob(token, { block: false });
      if (job) return { sweep, job, token };
    }
    return undefined;
  }

  private async openConsumer(Consumer: typeof Worker, name: string): Promise<Worker> {
    const consumer = new Consumer(queueNameOf(name), null, {
      connection: this.registry.redis,
      lockDuration: WORKER_TIMEOUT_MS,
      stalledInterval: WORKER_TIMEOUT_MS / 4,
      maxStalledCount: DELIVERIES_MAX - 1,
    }).on('error', this.onError);
    this.consumers.set(name, consumer);
    await consumer.startStalledCheckTimer();
    return consumer;
  }

  private async process({ sweep, job, token }: Delivery): Promise<void> {
    const cancellation = new AbortController();
    // A job that has lost its lock continues, because the server may only have restarted.
    const renew = async (): Promise<void> => {
      if (await this.registry.isCancelled(sweep.name)) cancellation.abort();
      else await job.extendLock(token, WORKER_TIMEOUT_MS);
    };
    const heartbeat = setInterval(() => void renew().catch(this.onError), HEARTBEAT_MS).unref();
    try {
      if (await this.runJob(sweep, job, cancellation.signal)) await job.moveToCompleted(null, token, false);
      else await job.moveToWait(token);
    } finally {
      clearInterval(heartbeat);
    }
  }

  /** Returns false if the job was stopped. */
  private async runJob({ name, tool, fingerprint }: RegisteredSweep, job: Job, signal: AbortSignal): Promise<boolean> {
    const { registry, identity, options } = this;
    const data = jobSchema.safeParse(job.data).data;
    if (data?.fingerprint !== fingerprint) {
      options.onNotice('Dropped a job that does not belong to its sweep.');
      return true;
    }
    const [keys, field] = [keysOf(name), String(data.index)];
    if (!(await registry.redis.hexists(keys.outcomes, field))) {
      const origin: Origin = { version: identity.version, worker: identity.id, startedMs: await registry.nowMs() };
      if (options.signal.aborted) return false;
      const outcome = job.deferredFailure
        ? ABANDONED_OUTCOME
        : await track(this.calls, this.runner.run(tool, data.input, undefined, signal).catch(crashedOutcome));
      if (outcome === undefined) return false;
      // The sweep may have ended meanwhile, and another may have taken its name.
      if ((await registry.find(name))?.fingerprint !== fingerprint) return true;
      await registry.redis.hsetnx(keys.outcomes, field, JSON.stringify({ ...outcome, ...origin }));
    }
    await registry.redis.rpush(keys.done, field);
    options.onDone(++this.done);
    return true;
  }
}

function track<Value>(pending: Set<Promise<unknown>>, work: Promise<Value>): Promise<Value> {
  const tracked = work.finally(() => pending.delete(tracked));
  pending.add(tracked);
  return tracked;
}
