/**
 * Calls tools in worker threads, so that this thread can report progress, answer pings and cancel while they compute.
 *
 * Threads start when they are needed and stay, unless they grew large (`tool-worker.ts`). A cancelled or overdue call
 * is answered at once; its thread gets a moment to stop by itself and is then terminated. A thread that crashes fails
 * only its own call. `lanes.ts` says which call comes next.
 *
 * Waiting is bounded. When too many calls wait, new ones fail instead of piling up; a call that would probably wait so
 * long that it could not finish is refused once its lane has stood still for two seconds. A call that waited gets what
 * is left of its time, so that its answer still arrives.
 */

import { setMaxListeners } from 'node:events';
import { availableParallelism } from 'node:os';
import { performance } from 'node:perf_hooks';
import { pathToFileURL } from 'node:url';
import type { Pool } from 'workerpool';
import { attempt, fail, type Result } from '../../kernel/failure.ts';
import { TIME_LIMIT_MS_DEFAULT } from '../../kernel/limits.ts';
import { INPUT_DEPTH_MAX } from '../registry/check-input.ts';
import type { ToolAnswer } from '../registry/define-tool.ts';
import { cancelledCall, crashedCall, longWaitCall, overdueCall, queueFullCall } from './call-failures.ts';
import { createLanes, type Lanes, type Place } from './lanes.ts';
import { runDirectory } from './state-directory.ts';
import { runOnThread, type ThreadCall } from './thread-call.ts';
import { computedMs } from './thread-time.ts';
import { startThreads } from './threads.ts';
import type { CallOptions, ToolExecutor } from './tool-executor.ts';

/** Under the 60 s that many clients wait. */
export const CALL_TIME_MAX_MS = 50_000;
/** An answer may come this much later than its time limit: it still has to be written, and checkpoints stored. */
const OVERRUN = 1.1;
export const WAITING_CALLS_MAX = 256;
/** So that one client cannot fill the queue. */
export const WAITING_CALLS_PER_CLIENT_MAX = 64;
/** Two long calls and a quick one, even on one core, which the system then shares among them. */
const THREADS_MIN = 3;
/** Most calls compute less; one that takes longer gives up its place among the quick ones. */
const QUICK_CALL_MS = 100;
/** A call that waits for something keeps its thread as well, so it has this many times as long at most. */
const QUICK_CALL_LASTS = 20;
/** A lane that moved within this time needs no forecast: its calls are quicker than they might be. */
const PATIENCE_MS = 2_000;
/** A thread that needs more is terminated with its call, so that the others keep their memory. */
export const THREAD_HEAP_MAX_MB = 2_048;
const CLOSING_TIME_MAX_MS = 2_000;

export interface PooledExecutorOptions {
  /** The module a thread runs; it calls `startToolWorker`. A `.ts` file is run through tsx. */
  readonly workerScript: URL | string;
  /** Where runs are stored, see `stateDirectory`. */
  readonly stateDirectory: string;
  /** Folders in which calls may read files; by default none. */
  readonly fileRoots?: readonly string[];
  /** Folder whose programs calls may start; by default none. */
  readonly programsFolder?: string | undefined;
  /** Tools that usually take long, see `ToolDefinition.takesLong`. */
  readonly longTools?: readonly string[];
  /** All but one of them may run long calls. */
  readonly workersMax?: number | undefined;
  readonly waitingMax?: number | undefined;
  readonly waitingPerClientMax?: number | undefined;
  readonly callTimeMaxMs?: number;
  readonly quickCallMs?: number;
  /** How long a lane may stand still before calls are refused by how long those ahead will probably take. */
  readonly patienceMs?: number;
  readonly threadHeapMaxMb?: number | undefined;
}

export function defaultThreads(): number {
  return Math.max(THREADS_MIN, availableParallelism());
}

export function createPooledExecutor(options: PooledExecutorOptions): ToolExecutor {
  const { callTimeMaxMs = CALL_TIME_MAX_MS, patienceMs = PATIENCE_MS, workersMax = defaultThreads() } = options;
  const { waitingMax = WAITING_CALLS_MAX, waitingPerClientMax = WAITING_CALLS_PER_CLIENT_MAX } = options;
  const quickMs = options.quickCallMs ?? QUICK_CALL_MS;
  const nowMs = (): number => performance.now();
  const lanes = createLanes({ threads: workersMax, waitingMax, waitingPerClientMax, quickMs, nowMs });
  const longTools = new Set(options.longTools);
  const closing = new AbortController();
  // Every call listens.
  setMaxListeners(0, closing.signal);
  let pool: Pool | undefined;

  const call: ToolExecutor['call'] = async (toolName, args, callOptions = {}) => {
    if (closing.signal.aborted) return cancelledCall(toolName);
    pool ??= startPool(options, workersMax);
    const queue = { pool, lanes, longTools, waitingMax, callTimeMaxMs, patienceMs, quickMs, closing: closing.signal };
    try {
      return await runInLane(queue, toolName, args, callOptions);
    } catch (error) {
      return closing.signal.aborted ? cancelledCall(toolName) : crashedCall(toolName, reasonOf(error));
    }
  };
  const close = async (): Promise<void> => {
    closing.abort();
    // Does not wait for a thread that hangs: all threads end with this process at the latest.
    await pool?.terminate(true, CLOSING_TIME_MAX_MS).catch(() => {});
  };
  return { call, close };
}

function startPool(options: PooledExecutorOptions, threads: number): Pool {
  return startThreads({
    script: toFileUrl(options.workerScript).href,
    runDirectory: runDirectory(options.stateDirectory),
    fileRoots: options.fileRoots ?? [],
    programsFolder: options.programsFolder,
    threads,
    // The lanes send no more calls than there are threads, but one may still be stopping.
    waitingMax: Number.POSITIVE_INFINITY,
    heapMaxMb: options.threadHeapMaxMb ?? THREAD_HEAP_MAX_MB,
  });
}

function toFileUrl(script: URL | string): URL {
  return script instanceof URL || script.startsWith('file:') ? new URL(script) : pathToFileURL(script);
}

interface Queue {
  readonly pool: Pool;
  readonly lanes: Lanes;
  readonly longTools: ReadonlySet<string>;
  readonly waitingMax: number;
  readonly callTimeMaxMs: number;
  readonly patienceMs: number;
  readonly quickMs: number;
  readonly closing: AbortSignal;
}

async function runInLane(
  queue: Queue,
  toolName: string,
  args: unknown,
  { client = '', signal, progress, showPage }: CallOptions,
): Promise<Result<ToolAnswer>> {
  const { pool, lanes, longTools, waitingMax, callTimeMaxMs, patienceMs, quickMs, closing } = queue;
  if (signal?.aborted === true) return cancelledCall(toolName);
  const argsText = attempt(() => toText(args));
  if (!argsText.ok) return argsText;
  const limitMs = timeLimitOf(args, callTimeMaxMs);
  const place = lanes.enter({ client, toolName, limitMs, isUsuallyLong: longTools.has(toolName) });
  if (place === undefined) return queueFullCall(toolName, waitingMax);

  const endMs = performance.now() + callTimeMaxMs;
  const leftMs = (): number => endMs - performance.now();
  const ending = createEnding();
  const cancel = (): void => ending.end(cancelledCall(toolName));
  const refuseIfLate = (): void => {
    const waitMs = place.expectedWaitMs();
    const isLate = waitMs > 0 && waitMs + place.expectedRunMs() > leftMs();
    if (isLate) ending.end(longWaitCall(toolName, waitMs, callTimeMaxMs));
  };
  const patienceLeftMs = Math.max(0, patienceMs - place.stalledMs());
  if (patienceLeftMs === 0) refuseIfLate();
  const timers = [
    setTimeout(() => ending.end(overdueCall(toolName, callTimeMaxMs)), callTimeMaxMs),
    setTimeout(refuseIfLate, patienceLeftMs),
  ];
  for (const each of [signal, closing]) each?.addEventListener('abort', cancel, { once: true });
  try {
    const wanted = { toolName, argsText: argsText.value, progress, showPage };
    return await runInTurn(
      place,
      ending,
      quickMs,
      () => ({ ...wanted, timeLeftMs: Math.floor(leftMs() / OVERRUN) }),
      pool,
    );
  } finally {
    place.leave();
    for (const timer of timers) clearTimeout(timer);
    for (const each of [signal, closing]) each?.removeEventListener('abort', cancel);
  }
}

/** Runs the call when it has its turn, and again if it had to give way to quick ones. */
async function runInTurn(
  place: Place,
  ending: Ending,
  quickMs: number,
  callNow: () => ThreadCall,
  pool: Pool,
): Promise<Result<ToolAnswer>> {
  for (;;) {
    await Promise.race([place.turn(), ending.ended]);
    if (ending.outcome() !== undefined) return ending.ended;
    const givingWay = new AbortController();
    const watch = watchCall(quickMs, () => place.provesLong() || givingWay.abort());
    const stopping = AbortSignal.any([ending.signal, givingWay.signal]);
    try {
      const outcome = await runOnThread(pool, callNow(), watch.begun, stopping);
      if (ending.outcome() !== undefined) return await ending.ended;
      if (outcome !== undefined) return outcome;
    } finally {
      watch.end();
    }
  }
}

interface Watch {
  readonly begun: (thread: string | undefined) => void;
  readonly end: () => void;
}

/** Calls `onLong` if the call computes for longer than `quickMs`, or lasts much longer. */
function watchCall(quickMs: number, onLong: () => void): Watch {
  let timer: NodeJS.Timeout | undefined;
  const begun = (thread: string | undefined): void => {
    const beforeMs = computedMs(thread) ?? Number.NEGATIVE_INFINITY;
    let looks = 0;
    timer = setInterval(() => {
      looks += 1;
      const usedMs = (computedMs(thread) ?? Number.POSITIVE_INFINITY) - beforeMs;
      if (looks < QUICK_CALL_LASTS && usedMs < quickMs) return;
      clearInterval(timer);
      onLong();
    }, quickMs);
  };
  return { begun, end: () => clearInterval(timer) };
}

/** How a call ends before it has an answer. */
interface Ending {
  readonly end: (outcome: Result<ToolAnswer>) => void;
  readonly outcome: () => Result<ToolAnswer> | undefined;
  readonly ended: Promise<Result<ToolAnswer>>;
  readonly signal: AbortSignal;
}

function createEnding(): Ending {
  const controller = new AbortController();
  let outcome: Result<ToolAnswer> | undefined;
  let resolveEnded: (first: Result<ToolAnswer>) => void = () => {};
  const ended = new Promise<Result<ToolAnswer>>((resolve) => {
    resolveEnded = resolve;
  });
  const end = (first: Result<ToolAnswer>): void => {
    outcome ??= first;
    resolveEnded(outcome);
    controller.abort();
  };
  return { end, outcome: () => outcome, ended, signal: controller.signal };
}

/** How long the call may take once it has started; its arguments are not checked yet. */
function timeLimitOf(args: unknown, callTimeMaxMs: number): number {
  const own = typeof args === 'object' && args !== null && 'time_limit_ms' in args ? args.time_limit_ms : undefined;
  const limitMs = typeof own === 'number' && own > 0 ? own : TIME_LIMIT_MS_DEFAULT;
  return Math.min(limitMs, callTimeMaxMs);
}

/** As text, since a message that cannot be cloned, such as a deeply nested one, would block its thread forever. */
function toText(args: unknown): string | undefined {
  try {
    return JSON.stringify(args);
  } catch (error) {
    return fail('input/too_large', {
      message: `the arguments cannot be written as JSON: ${reasonOf(error)}`,
      expected: `at most ${INPUT_DEPTH_MAX} levels of nesting`,
      nextStep: 'Send the arguments as the input schema describes them; none is nested that deeply.',
    });
  }
}

function reasonOf(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return message.trim().replaceAll(/\s+/g, ' ');
}
