/**
 * Runs tools in worker threads, so that the main thread can report progress, respond to pings and cancel calls.
 *
 * Threads start on demand and are reused unless their memory has grown (`tool-worker.ts`). An aborted job gets a grace
 * period, and its thread is then terminated. A crashing thread fails only its own job. `lanes.ts` decides the
 * scheduling order, and `jobs.ts` how long a call waits. A job in the background has a thread outside the lanes.
 *
 * Queueing is bounded. When too many calls are queued, new calls are rejected. Once a lane has stalled for two seconds,
 * calls that are predicted to spend most of their time in the queue are rejected too.
 */

import { availableParallelism } from 'node:os';
import { performance } from 'node:perf_hooks';
import { pathToFileURL } from 'node:url';
import type { Pool } from 'workerpool';
import { defined } from '../../kernel/defined.ts';
import { TIME_LIMIT_MS_DEFAULT, TIMER_MS_MAX } from '../../kernel/limits.ts';
import type { CallOutcome } from '../registry/call-tool.ts';
import { evict } from '../store/call-cache.ts';
import { cacheDirectory, runDirectory } from '../store/state-directory.ts';
import { threadCpuMs } from '../thread-time.ts';
import { longWaitCall, queueFullCall, timedOutCall } from './call-failures.ts';
import type { Job, JobRunner } from './job.ts';
import { JOB_LIMITS, type JobLimits, Jobs } from './jobs.ts';
import { createLanes, type Lanes, type Ticket } from './lanes.ts';
import { runOnThread, type ThreadCall } from './thread-call.ts';
import { startThreads, stopThreads } from './threads.ts';
import type { ToolExecutor } from './tool-executor.ts';

/** The time limit of a resumed call that sets none. Its limits on states and memory usually end the search first. */
const RESUMED_TIME_LIMIT_MS = 3_600_000;
/** Factor by which a call may overrun its time limit, to serialize the result and store checkpoints. */
const OVERRUN = 1.1;
export const WAITING_CALLS_MAX = 256;
/** So that one client cannot fill the queue. */
export const WAITING_CALLS_PER_CLIENT_MAX = 64;
/** Allows two long calls and one quick call, even on a single core. */
const THREADS_MIN = 3;
const TOOL_THREADS_DEFAULT_MAX = 4;
/** CPU time above which a call moves to the long lane. Most calls need less. */
const QUICK_CALL_MS = 100;
/**
 * A blocked call also occupies its thread, so a quick call is limited to this multiple of `QUICK_CALL_MS` in wall-clock
 * time.
 */
const QUICK_CALL_WALL_TIME_FACTOR = 20;
/**
 * Wait estimates are pessimistic, so calls are rejected on that basis only after their lane has stalled for this long.
 */
const STALL_TIMEOUT_MS = 2_000;
/** An idle server also removes the expired entries of the cache. */
const EXPIRY_CHECK_MS = 3_600_000;
/** A thread that exceeds this limit is terminated with its call, to protect the other threads. */
export const THREAD_HEAP_MAX_MB = 2_048;

export interface PooledExecutorOptions extends Partial<JobLimits> {
  /** The module a thread runs; it calls `startToolWorker`. */
  readonly workerScript: URL | string;
  /** Directory for stored runs; see `stateDirectory`. */
  readonly stateDirectory: string;
  /** Directories in which calls may read files; by default none. */
  readonly fileRoots?: readonly string[];
  /** Directory from which calls may start programs; by default none. */
  readonly programsFolder?: string | undefined;
  /** The file with the telemetry stores; by default calls fetch nothing. */
  readonly sourcesFile?: string | undefined;
  /** The recipes that calls may run. */
  readonly stores?: readonly string[] | undefined;
  /** Names of the tools that are marked as long-running in their definition. */
  readonly longTools?: readonly string[];
  /** Names of the tools that keep processes between calls. They share one further thread, unless that is busy. */
  readonly warmTools?: readonly string[];
  /** Maximum number of threads; all but one may run long calls. */
  readonly workersMax?: number | undefined;
  readonly waitingMax?: number | undefined;
  readonly waitingPerClientMax?: number | undefined;
  readonly quickCallMs?: number;
  /** Time for which a lane may stall before calls are rejected based on their estimated wait. */
  readonly stallTimeoutMs?: number;
  readonly threadHeapMaxMb?: number | undefined;
}

export function defaultThreads(): number {
  return Math.max(THREADS_MIN, availableParallelism());
}

export function createPooledExecutor(options: PooledExecutorOptions): ToolExecutor {
  const { stallTimeoutMs = STALL_TIMEOUT_MS, workersMax = defaultThreads() } = options;
  const { waitingMax = WAITING_CALLS_MAX, waitingPerClientMax = WAITING_CALLS_PER_CLIENT_MAX } = options;
  const quickMs = options.quickCallMs ?? QUICK_CALL_MS;
  const limits: JobLimits = { ...JOB_LIMITS, ...defined(options) };
  const nowMs = (): number => performance.now();
  const lanes = createLanes({ threads: workersMax, waitingMax, waitingPerClientMax, quickMs, nowMs });
  const longTools = new Set(options.longTools);
  const expiry = setInterval(
    () => evict(cacheDirectory(runDirectory(options.stateDirectory))),
    EXPIRY_CHECK_MS,
  ).unref();
  /** By whether the pool is the warm one. */
  const pools = new Map<boolean, Pool>();
  let isWarmBusy = false;

  const run: JobRunner = async (job, checkpoint) => {
    if (job.aborted.aborted) return job.aborted.reason;
    const isWarm = !isWarmBusy && options.warmTools?.includes(job.request.toolName) === true;
    isWarmBusy ||= isWarm;
    const pool = pools.get(isWarm) ?? startPool(options, isWarm ? 1 : workersMax + limits.jobsMax);
    pools.set(isWarm, pool);
    const { callTimeMaxMs } = limits;
    const queue = { pool, isWarm, lanes, longTools, waitingMax, callTimeMaxMs, stallTimeoutMs, quickMs };
    try {
      return await runInLane(queue, job, checkpoint);
    } finally {
      if (isWarm) isWarmBusy = false;
    }
  };
  const jobs = new Jobs(limits, run);
  return {
    call: (toolName, args, callOptions) => jobs.call(toolName, args, callOptions),
    close: async () => {
      jobs.close();
      clearInterval(expiry);
      await Promise.all([...pools.values()].map(stopThreads));
    },
  };
}

function startPool(options: PooledExecutorOptions, threads: number): Pool {
  return startThreads({
    script: toFileUrl(options.workerScript).href,
    runDirectory: runDirectory(options.stateDirectory),
    fileRoots: options.fileRoots ?? [],
    programsFolder: options.programsFolder,
    stores: options.stores,
    sources: { file: options.sourcesFile, stateDirectory: options.stateDirectory },
    // Other calls run at the same time, so a call takes at most half of the cores unless it asks for more.
    toolThreads: {
      defaultCount: Math.min(TOOL_THREADS_DEFAULT_MAX, Math.max(1, Math.floor(availableParallelism() / 2))),
      countMax: availableParallelism(),
    },
    threads,
    // The lanes never dispatch more calls than there are threads, but a canceled call may still occupy a thread.
    waitingMax: Number.POSITIVE_INFINITY,
    heapMaxMb: options.threadHeapMaxMb ?? THREAD_HEAP_MAX_MB,
  });
}

function toFileUrl(script: URL | string): URL {
  return script instanceof URL || script.startsWith('file:') ? new URL(script) : pathToFileURL(script);
}

interface Queue {
  readonly pool: Pool;
  readonly isWarm: boolean;
  readonly lanes: Lanes;
  readonly longTools: ReadonlySet<string>;
  readonly waitingMax: number;
  readonly callTimeMaxMs: number;
  readonly stallTimeoutMs: number;
  readonly quickMs: number;
}

async function runInLane(queue: Queue, job: Job, checkpoint: string | undefined): Promise<CallOutcome> {
  const { lanes, longTools, waitingMax, callTimeMaxMs, stallTimeoutMs, isWarm } = queue;
  const { client, toolName, argsText, fileRoots, wantsPage, timeLimitMs: requestedMs } = job.request;
  const timeLimitMs = checkpoint === undefined ? undefined : RESUMED_TIME_LIMIT_MS;
  const limitMs = requestedMs ?? timeLimitMs ?? TIME_LIMIT_MS_DEFAULT;
  const isLongByDefault = longTools.has(toolName);
  const ticket = lanes.enter({ client, toolName, limitMs: Math.min(limitMs, callTimeMaxMs), isLongByDefault });
  if (ticket === undefined) return queueFullCall(toolName, waitingMax);
  job.backgrounded.addEventListener('abort', ticket.leave, { once: true });

  const rejectIfLate = (): void => {
    const waitMs = ticket.expectedWaitMs();
    const neededMs = waitMs + Math.min(ticket.expectedRunMs(), callTimeMaxMs / 2);
    if (waitMs > 0 && neededMs > callTimeMaxMs - job.elapsedMs)
      job.abort(longWaitCall(toolName, waitMs, callTimeMaxMs));
  };
  const untilStallTimeoutMs = Math.max(0, stallTimeoutMs - ticket.stalledMs());
  if (untilStallTimeoutMs === 0) rejectIfLate();
  const timer = setTimeout(rejectIfLate, untilStallTimeoutMs);
  const showPage = (page: string): void => {
    job.page = page;
  };
  const call: ThreadCall = {
    toolName,
    argsText,
    fileRoots,
    timeLimitMs,
    isWarm,
    progress: job.onProgress,
    showPage: wantsPage ? showPage : undefined,
    interruption: job.interrupted,
    job: { checkpoint },
    onJobEvent: (event) => job.receive(event),
  };
  try {
    const overdueMs = (): number =>
      Math.min(Math.round(OVERRUN * Math.max(limitMs, job.limitBySizeMs ?? 0) + callTimeMaxMs), TIMER_MS_MAX);
    return await runWhenScheduled(queue, ticket, job, call, overdueMs);
  } finally {
    ticket.leave();
    clearTimeout(timer);
  }
}

/** Runs the job when it is scheduled, and reruns it if it is preempted by quick calls. */
async function runWhenScheduled(
  { pool, quickMs }: Queue,
  ticket: Ticket,
  job: Job,
  call: ThreadCall,
  overdueMs: () => number,
): Promise<CallOutcome> {
  const aborted = new Promise((resolve) => job.aborted.addEventListener('abort', resolve, { once: true }));
  while (!job.aborted.aborted) {
    await Promise.race([ticket.turn(), aborted]);
    const preemption = new AbortController();
    const mayContinue = (): boolean => job.isInBackground || job.isStopped || ticket.markLong();
    const monitor = monitorCall(quickMs, () => mayContinue() || preemption.abort());
    let waitedMs = 0;
    let timer: NodeJS.Timeout | undefined;
    const abortIfOverdue = (): void => {
      const remainingMs = overdueMs() - waitedMs;
      waitedMs += remainingMs;
      if (remainingMs > 0) timer = setTimeout(abortIfOverdue, remainingMs);
      // A test has its own budgets, and `time_limit_ms` is not among them.
      else if (!job.startsPrograms) job.abort(timedOutCall(call.toolName, waitedMs));
    };
    abortIfOverdue();
    job.hasThread = true;
    try {
      const outcome = await runOnThread(pool, call, monitor.start, AbortSignal.any([job.aborted, preemption.signal]));
      if (outcome !== undefined) return outcome;
    } finally {
      job.hasThread = false;
      monitor.end();
      clearTimeout(timer);
    }
  }
  return job.aborted.reason;
}

interface CallMonitor {
  readonly start: (thread: string | undefined) => void;
  readonly end: () => void;
}

/** Calls `onLong` once the call has used `quickMs` of CPU time, or has run much longer in wall-clock time. */
function monitorCall(quickMs: number, onLong: () => void): CallMonitor {
  let timer: NodeJS.Timeout | undefined;
  const start = (thread: string | undefined): void => {
    const beforeMs = threadCpuMs(thread) ?? Number.NEGATIVE_INFINITY;
    let polls = 0;
    timer = setInterval(() => {
      polls += 1;
      const usedMs = (threadCpuMs(thread) ?? Number.POSITIVE_INFINITY) - beforeMs;
      if (polls < QUICK_CALL_WALL_TIME_FACTOR && usedMs < quickMs) return;
      clearInterval(timer);
      onLong();
    }, quickMs);
  };
  return { start, end: () => clearInterval(timer) };
}
