/** The submitter side of the queue. Jobs and outcomes live in Redis or Valkey, for workers on any number of machines. */

import { setTimeout as pause } from 'node:timers/promises';
import * as z from 'zod';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { plural } from '../../kernel/format.ts';
import { shellQuote } from '../../kernel/shell-words.ts';
import { failedOutcome, type JobOutcome, parseJsonOrUndefined, parseOutcome } from './job-outcome.ts';
import type { StoredOutcome } from './outcome-file.ts';
import { FIRST_VERSION, type Sweep, type SweepJob } from './plan-sweep.ts';
import { withoutPassword } from './queue-address.ts';
import { connect, failOnServerError, type QueueOptions, unlessAborted, watchServer } from './queue-connection.ts';
import { canServe, keysOf, QueueRegistry, type RegisteredSweep, type RegisteredWorker } from './queue-registry.ts';

const BATCH = 1_000;
const POLL_MS = 250;
/** After this many polls, the submitter checks for workers and for jobs that the server has lost. */
const POLLS_PER_CHECK = 8;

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

/** The fields that a worker adds to an outcome. Earlier versions added none. */
const originSchema = z
  .object({ version: z.string(), worker: z.string(), startedMs: z.number() })
  .catch({ version: FIRST_VERSION, worker: '', startedMs: 0 });

export type Origin = z.output<typeof originSchema>;
export type OnOutcome = (index: number, outcome: JobOutcome) => Promise<void>;

interface Receiver {
  /** Whether an outcome from before this pass is still valid. */
  readonly isReusable: (stored: StoredOutcome) => boolean;
  /** A clause, if the outcome shows that its worker lacks a file or a permission. */
  readonly whyUnsuitable: (outcome: JobOutcome) => string | undefined;
  readonly onExcluded: (sentence: string) => void;
  readonly onOutcome: OnOutcome;
}

interface Pass extends Receiver {
  readonly startedMs: number;
  readonly missing: Map<number, SweepJob>;
}

interface SubmitOptions extends QueueOptions {
  /** Whether the jobs need workers that were started with `--run`. */
  readonly startsPrograms: boolean;
  /** It must abort the signal of the sweep. */
  readonly onCancelled: () => void;
}

export class SweepQueue {
  private readonly registry: QueueRegistry;
  private readonly options: SubmitOptions;
  private readonly sweep: RegisteredSweep;
  private readonly keys: ReturnType<typeof keysOf>;
  private readonly stopWatching: () => void;
  private awaited: string | undefined;

  static async open(options: SubmitOptions, { fingerprint, tool, jobs }: Sweep, name: string): Promise<SweepQueue> {
    const { url, version, startsPrograms } = options;
    const registry = new QueueRegistry(await connect(url));
    const queue = new SweepQueue(registry, options, {
      name,
      fingerprint,
      tool,
      jobs: jobs.length,
      version,
      startsPrograms,
    });
    try {
      await registry.redis.del(queue.keys.cancelled);
      await queue.register();
      return queue;
    } catch (error) {
      await queue.close();
      return failOnServerError(error as Error);
    }
  }

  private constructor(registry: QueueRegistry, options: SubmitOptions, sweep: RegisteredSweep) {
    this.registry = registry;
    this.options = options;
    this.sweep = sweep;
    this.keys = keysOf(sweep.name);
    this.stopWatching = watchServer(registry.redis, options);
  }

  /** The outcomes that workers have delivered so far. */
  async stored(signal: AbortSignal): Promise<Map<number, StoredOutcome>> {
    const fields = await unlessAborted(
      this.registry.redis.hgetall(this.keys.outcomes).catch(failOnServerError),
      signal,
    );
    const entries = Object.entries(fields ?? {}).filter(
      ([field]) => /^\d+$/.test(field) && Number(field) < this.sweep.jobs,
    );
    return new Map(entries.map(([field, text]) => [Number(field), parseDelivery(text)]));
  }

  /** Enqueues the jobs and reports every outcome, until all are reported or `signal` aborts. */
  run(jobs: readonly SweepJob[], receiver: Receiver, signal: AbortSignal): Promise<void> {
    return unlessAborted(this.runPass(jobs, receiver, signal).catch(failOnServerError), signal);
  }

  /** Removes a complete sweep from the server. If that fails, the sweep expires. */
  async remove(signal: AbortSignal): Promise<void> {
    await unlessAborted(this.registry.remove(this.sweep.name), signal).catch(() => {});
  }

  async close(): Promise<void> {
    this.stopWatching();
    this.registry.redis.disconnect();
  }

  private async register(): Promise<void> {
    if (!(await this.registry.register(this.sweep))) failOnName(this.sweep.name);
  }

  private async runPass(jobs: readonly SweepJob[], receiver: Receiver, signal: AbortSignal): Promise<void> {
    const { registry, keys, sweep } = this;
    const missing = new Map(jobs.map((job) => [job.index, job]));
    const pass = { ...receiver, missing, startedMs: await registry.nowMs() };
    // The files of a worker may have been corrected.
    await registry.redis.del(keys.excluded);
    // An interrupted removal leaves the queue paused.
    await registry.withQueue(sweep.name, (queue) => queue.resume());
    await this.enqueue(jobs);
    for (let [polls, read] = [1, 0]; missing.size > 0 && !signal.aborted; polls++) {
      if (await registry.isCancelled(sweep.name)) return this.options.onCancelled();
      if (polls % POLLS_PER_CHECK === 0 && (await this.supervise(pass))) read = 0;
      const indexes = await registry.redis.lrange(keys.done, read, read + BATCH - 1);
      read += indexes.length;
      await this.collect(
        [...new Set(indexes)].flatMap((index) => missing.get(Number(index)) ?? []),
        pass,
        signal,
      );
      if (indexes.length < BATCH && missing.size > 0) await pause(POLL_MS);
    }
  }

  private async collect(jobs: readonly SweepJob[], pass: Pass, signal: AbortSignal): Promise<void> {
    if (jobs.length === 0) return;
    const { redis } = this.registry;
    const texts = await redis.hmget(this.keys.outcomes, ...jobs.map(({ index }) => String(index)));
    const rejected: SweepJob[] = [];
    for (const [position, job] of jobs.entries()) {
      const text = texts[position];
      if (!text || signal.aborted) continue;
      const delivery = parseDelivery(text);
      if (await this.accepts(delivery, pass)) {
        pass.missing.delete(job.index);
        await pass.onOutcome(job.index, delivery.outcome);
      } else rejected.push(job);
    }
    if (rejected.length > 0) await redis.hdel(this.keys.outcomes, ...rejected.map(({ index }) => String(index)));
    await this.enqueue(rejected);
  }

  /** The last worker is never excluded, so that its outcomes can say what it lacks. */
  private async accepts(delivery: StoredOutcome & Origin, pass: Pass): Promise<boolean> {
    if (delivery.startedMs < pass.startedMs) return pass.isReusable(delivery);
    if (delivery.version !== this.sweep.version) failOnName(this.sweep.name);
    const reason = pass.whyUnsuitable(delivery.outcome);
    if (reason === undefined) return true;
    const workers = await this.suitableWorkers();
    if (workers.every(({ id }) => id === delivery.worker)) return true;
    await this.registry.redis.sadd(this.keys.excluded, delivery.worker);
    const worker = workers.find(({ id }) => id === delivery.worker);
    if (worker !== undefined) pass.onExcluded(`The worker ${worker.name} left its jobs to others: ${reason}.`);
    return false;
  }

  private async suitableWorkers(): Promise<RegisteredWorker[]> {
    const excluded = await this.registry.redis.smembers(this.keys.excluded);
    return (await this.registry.workers()).filter((each) => canServe(each, this.sweep) && !excluded.includes(each.id));
  }

  /** Returns true if it has enqueued the missing jobs again, as it must after the server has lost data. */
  private async supervise({ missing, onOutcome }: Pass): Promise<boolean> {
    const { registry, sweep } = this;
    await this.register();
    const [{ waiting, active }, workers] = await Promise.all([registry.countJobs(sweep.name), registry.workers()]);
    const isServed = workers.some((each) => canServe(each, sweep));
    // A sweep that has made progress waits for its workers to return.
    const isUntouched = missing.size === sweep.jobs && waiting === sweep.jobs;
    if (isUntouched && !isServed && workers.some(({ version }) => version === sweep.version)) {
      for (const index of missing.keys()) await onOutcome(index, REFUSED_OUTCOME);
      missing.clear();
      return false;
    }
    if ((await this.suitableWorkers()).length === 0) await registry.redis.del(this.keys.excluded);
    if (!isServed) this.reportMissingWorker(workers);
    else if (active === 0) await this.reportPosition(workers);
    else this.awaited = undefined;
    if (waiting + active === 0) await this.enqueue([...missing.values()]);
    return waiting + active === 0;
  }

  private reportMissingWorker(others: readonly RegisteredWorker[]): void {
    const { version, startsPrograms } = this.sweep;
    const command = `quorate worker --queue ${this.address()}${startsPrograms ? ' --run FOLDER' : ''}`;
    const other = others.find((each) => each.version !== version);
    const mismatch = other === undefined ? '' : `; ${other.name} has ${other.version}`;
    this.reportWait(
      `worker${mismatch}`,
      `Waiting for a worker of version ${version}${mismatch}. Start one with: ${command}`,
    );
  }

  private async reportPosition(workers: readonly RegisteredWorker[]): Promise<void> {
    const { registry, sweep } = this;
    const ahead: string[] = [];
    let jobs = 0;
    for (const other of await registry.sweeps()) {
      if (other.name === sweep.name) break;
      const { waiting, active } = await registry.countJobs(other.name);
      if (waiting + active === 0 || !workers.some((each) => canServe(each, other) && canServe(each, sweep))) continue;
      ahead.push(other.name);
      jobs += waiting + active;
    }
    if (ahead[0] === undefined) return;
    const cancel = `quorate queue cancel ${shellQuote(ahead[0])} --queue ${this.address()}`;
    this.reportWait(
      `${ahead.length} sweeps`,
      `Waiting behind ${plural(jobs, 'job')} of ${plural(ahead.length, 'earlier sweep')}. To cancel the first: ${cancel}`,
    );
  }

  private reportWait(awaited: string, notice: string): void {
    if (awaited !== this.awaited) this.options.onNotice(notice);
    this.awaited = awaited;
  }

  private address(): string {
    return shellQuote(withoutPassword(this.options.url));
  }

  /** BullMQ drops a job whose id is still queued. */
  private async enqueue(jobs: readonly SweepJob[]): Promise<void> {
    const { name, tool, fingerprint } = this.sweep;
    for (let first = 0; first < jobs.length; first += BATCH) {
      const batch = jobs.slice(first, first + BATCH).map(({ index, input }) => ({
        name: tool,
        data: { fingerprint, index, input },
        opts: { jobId: `${fingerprint}-${index}`, removeOnComplete: true, removeOnFail: true },
      }));
      await this.registry.withQueue(name, (queue) => queue.addBulk(batch));
    }
  }
}

function parseDelivery(text: string): StoredOutcome & Origin {
  const value = parseJsonOrUndefined(text);
  return { ...originSchema.parse(value), outcome: parseOutcome(value) ?? CORRUPT_OUTCOME };
}

function failOnName(name: string): never {
  return fail('queue/name_taken', {
    message: 'another sweep has this name',
    path: '--name',
    received: renderReceived(name),
    expected: 'an unused name, or the same arguments and version to resume that sweep',
    nextStep: 'Choose another --name, or omit it to derive the name from the arguments.',
  });
}
