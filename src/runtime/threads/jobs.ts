/**
 * Lets work outlive its call. Every call starts a job or joins one, and waits for it until the call's deadline. An
 * unfinished job then continues in the background, and the same call with the same credential joins it. The connection
 * does not count, because many clients open a new session for each call, and some change their address.
 *
 * A job stops when its last caller cancels, when nobody has asked for it for `jobIdleMs`, or when one of its inputs has
 * changed. The same call then starts a new job, which resumes from the checkpoint of the old one. A finished result
 * answers the same call until it expires or an input changes. A job that the limits refuse returns its result so far.
 */
import { createHash } from 'node:crypto';
import { canonicalJson } from '../../kernel/canonical-json.ts';
import { attempt, fail } from '../../kernel/failure.ts';
import type { CallOutcome } from '../registry/call-tool.ts';
import { INPUT_DEPTH_MAX } from '../registry/check-input.ts';
import { cancelledCall, type JobLimit, jobLimit, jobLimitCall, notStartedCall, reasonOf } from './call-failures.ts';
import { Job, type JobRequest, type JobRunner } from './job.ts';
import { runningAnswer, runningResult } from './running-result.ts';
import { requestedTimeLimitMs } from './tool-context.ts';
import type { CallOptions } from './tool-executor.ts';

export interface JobLimits {
  /** Time after which a call answers, including its time in the queue. */
  readonly callTimeMaxMs: number;
  /** Maximum number of jobs that run in the background, in total and per client. */
  readonly jobsMax: number;
  readonly jobsPerClientMax: number;
  /** Time without a call after which a job stops, and for which its result is kept. */
  readonly jobIdleMs: number;
}

export const JOB_LIMITS: JobLimits = {
  // Below the 60 s timeout of many clients.
  callTimeMaxMs: 50_000,
  jobsMax: 8,
  jobsPerClientMax: 4,
  jobIdleMs: 600_000,
};

/** The share of a call's time that a busy job gets to report its status. */
const STATUS_SHARE = 0.05;
const STATUS_WAIT_MAX_MS = 5_000;
/** Without background jobs, all long work stops at the deadline. Stopping takes this many times longer than a status. */
const STOP_WAIT_FACTOR = 3;
/** Maximum number of results that are kept. */
const RESULTS_MAX = 32;
const CHECKPOINTS_MAX = 1_000;

interface Caller {
  readonly options: CallOptions;
  /** Resolves when the call has to prepare its answer. */
  readonly deadline: Promise<void>;
  /** Resolves when the call has to send it. */
  readonly timeout: Promise<void>;
  readonly cancelled: Promise<void>;
}

export class Jobs {
  private readonly limits: JobLimits;
  private readonly run: JobRunner;
  private readonly statusWaitMs: number;
  /** The jobs that have outlived a call, by key. A finished one stays until it expires. */
  private readonly joinable = new Map<string, Job>();
  private readonly unfinished = new Set<Job>();
  private readonly expiries = new Map<Job, NodeJS.Timeout>();
  /** The latest checkpoint of each unfinished search, by key. */
  private readonly checkpoints = new Map<string, string>();
  private isClosed = false;

  constructor(limits: JobLimits, run: JobRunner) {
    this.limits = limits;
    this.run = run;
    this.statusWaitMs = Math.min(STATUS_WAIT_MAX_MS, STATUS_SHARE * limits.callTimeMaxMs);
  }

  async call(toolName: string, args: unknown, options: CallOptions = {}): Promise<CallOutcome> {
    if (this.isClosed || options.signal?.aborted === true) return cancelledCall(toolName);
    const request = attempt(() => requestOf(toolName, args, options));
    if (!request.ok) return request;
    const cleanups: (() => void)[] = [];
    const after = (ms: number): Promise<void> =>
      new Promise((resolve) => {
        const timer = setTimeout(resolve, ms);
        cleanups.push(() => clearTimeout(timer));
      });
    const { callTimeMaxMs, jobsMax } = this.limits;
    const deadline = after(callTimeMaxMs - this.statusWaitMs * (jobsMax === 0 ? STOP_WAIT_FACTOR : 1));
    const timeout = after(callTimeMaxMs);
    const cancelled = new Promise<void>((resolve) => {
      const cancel = (): void => resolve();
      options.signal?.addEventListener('abort', cancel, { once: true });
      cleanups.push(() => options.signal?.removeEventListener('abort', cancel));
    });
    try {
      return await this.joinOrStart(request.value, { options, deadline, timeout, cancelled });
    } finally {
      for (const cleanup of cleanups) cleanup();
    }
  }

  /** Ends all jobs at once. */
  close(): void {
    this.isClosed = true;
    for (const job of this.joinable.values()) this.forget(job);
    for (const job of this.unfinished) job.abort(cancelledCall(job.request.toolName));
  }

  private async joinOrStart(request: JobRequest, caller: Caller): Promise<CallOutcome> {
    this.stopOutdatedJobs(request);
    const known = this.joinable.get(request.key);
    if (known === undefined) return this.wait(this.start(request), caller);
    const changedInput = await known.findChangedInput(this.statusWaitMs);
    if (this.isClosed) return cancelledCall(request.toolName);
    if (changedInput !== undefined) this.stop(known);
    if (!known.isStopped) return this.wait(known, caller);
    // After a delivered result, new work is no restart.
    return this.wait(this.start(request), caller, known.isDelivered ? undefined : changedInput);
  }

  /** An agent that has edited the code usually makes another call, and never repeats the earlier one. */
  private stopOutdatedJobs({ key, credential, toolName }: JobRequest): void {
    for (const job of this.joinable.values()) {
      const other = job.request;
      if (other.key === key || other.credential !== credential || other.toolName !== toolName || job.outcome) continue;
      void job.findChangedInput(this.statusWaitMs).then((changed) => {
        if (changed !== undefined && job.callers.size === 0) this.stop(job);
      });
    }
  }

  private start(request: JobRequest): Job {
    const { key } = request;
    const stopping = [...this.unfinished].filter((each) => each.isStopped && each.request.key === key);
    const job = new Job(request, async (started) => {
      // A stopped job is still saving its checkpoint.
      if (stopping.length > 0) await Promise.all(stopping.map(({ ended }) => ended));
      const outcome = await this.run(started, this.checkpoints.get(key));
      this.recordCheckpoint(started, outcome);
      return outcome;
    });
    this.unfinished.add(job);
    void job.ended.then(() => {
      this.unfinished.delete(job);
      if (this.joinable.get(key) === job) this.keepResult(job);
    });
    return job;
  }

  /** Calls do not postpone the expiry of a result, so that a client that polls gets new work in the end. */
  private keepResult(job: Job): void {
    this.scheduleExpiry(job);
    const results = [...this.joinable.values()].filter(({ outcome }) => outcome !== undefined);
    results.sort((a, b) => Number(b.isDelivered) - Number(a.isDelivered));
    for (const surplus of results.slice(0, -RESULTS_MAX)) this.forget(surplus);
  }

  private recordCheckpoint({ request: { key }, checkpoint, isStopped }: Job, outcome: CallOutcome): void {
    if (checkpoint !== undefined || (outcome.ok && !isStopped)) this.checkpoints.delete(key);
    if (checkpoint !== undefined) this.checkpoints.set(key, checkpoint);
    const [oldest = ''] = this.checkpoints.keys();
    if (this.checkpoints.size > CHECKPOINTS_MAX) this.checkpoints.delete(oldest);
  }

  private async wait(job: Job, caller: Caller, changedInput?: string): Promise<CallOutcome> {
    const { options, deadline, cancelled } = caller;
    const { toolName, key } = job.request;
    const isWaiting = (): boolean => options.signal?.aborted !== true && job.outcome === undefined;
    const leave = job.addCaller(options.progress);
    if (job.outcome === undefined) this.cancelExpiry(job);
    await Promise.race([job.ended, cancelled, deadline]);
    const refusal = isWaiting() ? await this.passDeadline(job, caller, changedInput) : undefined;
    leave();
    if (options.signal?.aborted === true) {
      if (job.callers.size === 0 && job.outcome === undefined) this.stop(job);
      return cancelledCall(toolName);
    }
    if (refusal !== undefined) {
      this.stop(job);
      return refusal;
    }
    if (job.outcome !== undefined) {
      job.isDelivered = true;
      if (!job.isReusable) this.forget(job);
      if (job.page !== undefined) options.showPage?.(job.page);
      return job.outcome;
    }
    const kept = this.joinable.get(key);
    // Two concurrent calls were identical, and one job serves both from now on.
    if (kept !== job) this.stop(job);
    if (kept?.callers.size === 0 && kept.outcome === undefined) this.scheduleExpiry(kept);
    return { ok: true, value: runningResult(job, changedInput) };
  }

  /** Moves the job to the background and updates its status, or interrupts it. Returns a failure if neither works. */
  private async passDeadline(
    job: Job,
    { timeout, cancelled }: Caller,
    changedInput?: string,
  ): Promise<CallOutcome | undefined> {
    const { key, toolName } = job.request;
    // Another call has found a changed input, and has replaced the job.
    if (job.isStopped) return undefined;
    if (!job.hasThread) return notStartedCall(toolName, this.limits.callTimeMaxMs);
    if (!this.joinable.has(key)) {
      const limit = this.reachedLimit(job.request);
      if (limit !== undefined) {
        const stopped = `The work was stopped at the time limit of the call, because ${limit.cause}.`;
        job.interrupt({ conditions: [stopped], nextSteps: [limit.nextStep] });
        await Promise.race([job.ended, timeout, cancelled]);
        return job.outcome?.ok === true ? undefined : jobLimitCall(toolName, limit);
      }
      job.moveToBackground();
      this.joinable.set(key, job);
    }
    await Promise.race([job.requestStatus(this.statusWaitMs, runningAnswer(job, changedInput)), cancelled]);
    return undefined;
  }

  private reachedLimit({ client }: JobRequest): JobLimit | undefined {
    const { jobsMax, jobsPerClientMax } = this.limits;
    const running = [...this.unfinished].filter(({ isInBackground }) => isInBackground);
    const own = running.filter(({ request }) => request.client === client).map(({ request }) => request.toolName);
    if (own.length >= jobsPerClientMax) return jobLimit('jobs_per_client', jobsPerClientMax, own);
    return running.length >= jobsMax ? jobLimit('jobs', jobsMax, own) : undefined;
  }

  private scheduleExpiry(job: Job): void {
    this.cancelExpiry(job);
    const expire = (): void => this.stop(job);
    this.expiries.set(job, setTimeout(expire, this.limits.jobIdleMs));
  }

  private stop(job: Job): void {
    this.forget(job);
    job.stop();
  }

  private forget(job: Job): void {
    this.cancelExpiry(job);
    if (this.joinable.get(job.request.key) === job) this.joinable.delete(job.request.key);
  }

  private cancelExpiry(job: Job): void {
    clearTimeout(this.expiries.get(job));
    this.expiries.delete(job);
  }
}

/**
 * Arguments are sent as JSON, because a message that cannot be cloned (e.g. deeply nested) would block its thread
 * forever.
 */
function requestOf(
  toolName: string,
  args: unknown,
  { client = '', credential = '', fileRoots, showPage }: CallOptions,
): JobRequest {
  const wantsPage = showPage !== undefined;
  try {
    const argsText = serialize(args);
    // The folders decide which file a path names, and a page makes the result brief, so both are part of the call.
    const call = { toolName, args: argsText && JSON.parse(argsText), fileRoots, wantsPage };
    const identity = canonicalJson({ credential, call });
    const key = createHash('sha256').update(identity).digest('base64');
    return {
      key,
      credential,
      client,
      toolName,
      argsText,
      fileRoots,
      wantsPage,
      timeLimitMs: requestedTimeLimitMs(args),
    };
  } catch (error) {
    return fail('input/too_large', {
      message: `the arguments cannot be serialized as JSON: ${reasonOf(error)}`,
      expected: 'JSON values without cycles',
      nextStep: 'Follow the input schema.',
    });
  }
}

/** Empties the first level that is too deep. The stack then cannot overflow, and the input check still rejects it. */
function serialize(args: unknown): string | undefined {
  const depths = new Map<unknown, number>();
  return JSON.stringify(args, function (this: unknown, _key, value: unknown) {
    if (typeof value !== 'object' || value === null) return value;
    const depth = (depths.get(this) ?? 0) + 1;
    depths.set(value, depth);
    return depth > INPUT_DEPTH_MAX ? [] : value;
  });
}
