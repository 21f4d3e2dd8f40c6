/**
 * The worker side of the pool. It runs one call at a time, with stores opened in this thread.
 *
 * A busy thread cannot receive messages, so there are two cancellation mechanisms: a shared flag, which the budget
 * polls together with the clock, and the abort signal, for tools that wait. If neither stops the tool, the pool
 * terminates the thread.
 */

import { performance } from 'node:perf_hooks';
import { workerData } from 'node:worker_threads';
import { worker, workerEmit } from 'workerpool';
import { createBudget } from '../../kernel/budget.ts';
import type { Result } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import { confinedTo, type ProgramScope } from '../files/find-program.ts';
import { InputRecorder, type UsedFiles } from '../files/input-files.ts';
import { createTextFiles } from '../files/text-files.ts';
import { createPrograms } from '../programs/programs.ts';
import { createWarmStore, type OwnedWarmStore } from '../programs/warm-store.ts';
import { callTool } from '../registry/call-tool.ts';
import type { ToolResult } from '../registry/define-tool.ts';
import { type FindTool, tryFindTool } from '../registry/tool-registry.ts';
import { createSources } from '../sources/telemetry-sources.ts';
import { userCache } from '../store/call-cache.ts';
import { createFileCheckpointStore } from '../store/checkpoint-store.ts';
import { createFileRunStore } from '../store/run-store.ts';
import { currentThreadPath } from '../thread-time.ts';
import { cancelledCall } from './call-failures.ts';
import { type JobEvent, type JobStart, JobWorker } from './job-worker.ts';
import { createThreadedParts } from './parts.ts';
import { contextFactory, requestedTimeLimitMs } from './tool-context.ts';
import { collectSharedMemory } from './tool-threads.ts';
import type { WorkerPart, WorkerStart } from './worker-data.ts';

/** The request sent to a worker for each call. */
export interface WorkerCall {
  readonly toolName: string;
  /** The arguments as JSON; absent if the call has none. */
  readonly argsText: string | undefined;
  /** See `CallOptions.fileRoots`. */
  readonly fileRoots?: readonly string[] | undefined;
  /** Replaces the default time limit. */
  readonly timeLimitMs?: number | undefined;
  /** Wall-clock time from which the time limit counts; defaults to when the tool starts. */
  readonly sinceEpochMs?: number | undefined;
  /** The thread gets the later calls of this tool too, so the call may leave processes running. */
  readonly isWarm?: boolean;
  readonly wantsProgress: boolean;
  /** See `ToolContext.showPage`. */
  readonly wantsPage: boolean;
  /** Whether to report the files that the call read, in an `InputsEvent` before the result. */
  readonly wantsInputs: boolean;
  /** One shared 32-bit integer; nonzero once the call is canceled or interrupted. */
  readonly cancelled: Int32Array;
  /** Present if the call may continue in the background. */
  readonly job?: JobStart | undefined;
}

/** Events that a worker emits during a call: start, progress, the HTML page, the recorded inputs and job events. */
export type WorkerEvent = StartEvent | ProgressEvent | PageEvent | UsedFiles | { readonly job: JobEvent };

interface StartEvent {
  /** See `currentThreadPath`. */
  readonly thread: string | undefined;
}

interface PageEvent {
  readonly page: string;
}

interface ProgressEvent {
  readonly done: number;
  readonly total: number;
  readonly message: string;
}

/**
 * A thread that holds more memory than this after a call exits when idle, and the next call gets a new thread. V8
 * rarely returns memory to the system otherwise.
 */
const IDLE_BYTES_MAX = 96 * 1024 ** 2;
const IDLE_MS = 1_000;
const WARM_IDLE_MS = 600_000;

/**
 * Registers this thread as a worker that calls tools by name. Call it from the thread's entry point; it returns
 * immediately.
 */
export function startToolWorker(findTool: FindTool): void {
  const start = workerData as WorkerStart;
  const { runDirectory, script, workingDirectory, threadsPerCall, timeLimitMs } = start;
  const threadOptions = { script, workingDirectory, countMax: threadsPerCall, ...start.toolThreads };
  const thread = currentThreadPath();
  const { runs, checkpoints, sources } = storesOf(start);

  let abort = new AbortController();
  let listening = false;
  let isTesting = false;
  let idleTimer: NodeJS.Timeout | undefined;
  let warm: OwnedWarmStore | undefined;

  /** workerpool removes abort listeners only after calling them, so register at most one at a time. */
  function listenForAbort(this: PooledMethod): void {
    if (listening) return;
    listening = true;
    this.worker.addAbortListener(async () => {
      listening = false;
      abort.abort();
      // A rejection ends the thread, and the watchdogs then kill the programs of the test.
      if (isTesting) throw new Error('the test did not stop');
    });
  }

  async function call(this: PooledMethod, request: WorkerCall): Promise<Result<ToolResult>> {
    clearTimeout(idleTimer);
    const { toolName, argsText, fileRoots = start.fileRoots, wantsPage, cancelled } = request;
    const args: unknown = argsText === undefined ? undefined : JSON.parse(argsText);
    const controller = new AbortController();
    const { signal } = controller;
    abort = controller;
    listenForAbort.call(this);
    const tool = await tryFindTool(findTool, toolName);
    if (!tool.ok) return tool;
    if (signal.aborted) return cancelledCall(toolName);
    workerEmit({ thread } satisfies WorkerEvent);
    const showPage = wantsPage ? (page: string): void => workerEmit({ page } satisfies WorkerEvent) : undefined;
    const scope = programScopeOf(start);
    const simulator = { script, threadsMax: threadsPerCall };
    if (request.isWarm && scope) warm ??= createWarmStore({ ...scope, simulator });
    const programs = scope && { ...createPrograms({ ...scope, simulator }), warm };
    const files = createTextFiles(fileRoots, workingDirectory);
    const places = { files, fileRoots, programsDirectory: scope?.directory, isConfined: scope?.isConfined };
    const recorder = request.wantsInputs ? new InputRecorder(places) : undefined;
    const job = request.job && new JobWorker(tool.value, request.job, places, emitJobEvent, () => controller.abort());
    const observer = recorder ?? job?.watcher;
    const memory = trackMemory();
    const environment = {
      cache: userCache(runDirectory),
      programs: programs && (observer?.watch(programs) ?? programs),
      runs,
      sources,
      checkpoints: job?.watchCheckpoints(checkpoints) ?? checkpoints,
      files: observer?.files ?? files,
      checkpointKeeper: job?.keeper,
      nowMs: () => performance.now(),
      progress: request.wantsProgress ? emitProgress : undefined,
      showPage,
      signal,
      interruption: job?.interrupted,
      isCancelled: () => Atomics.load(cancelled, 0) !== 0,
      runParts: createThreadedParts({ script, runDirectory, fileRoots }, threadsPerCall, cancelled),
      threads: { ...threadOptions, fileRoots, cancelled, onStart: memory.onThreadStart },
      onTimeLimit: job && emitTimeLimit,
      startUpMs: request.sinceEpochMs && Date.now() - request.sinceEpochMs,
      timeLimitMs: requestedTimeLimitMs(args) === undefined ? (request.timeLimitMs ?? timeLimitMs) : undefined,
    };
    isTesting = job !== undefined && tool.value.startsPrograms === true;
    try {
      return await callTool(tool.value, args, contextFactory(tool.value, environment), start.form, job);
    } finally {
      programs?.close();
      await job?.finish(signal.aborted);
      if (signal.aborted) await warm?.clear();
      isTesting = false;
      if (recorder) workerEmit({ inputs: recorder.inputs(), outputs: recorder.outputs() } satisfies WorkerEvent);
      idleTimer =
        warm?.isEmpty() === false ? setTimeout(() => void warm?.clear(), WARM_IDLE_MS) : memory.releaseWhenIdle();
    }
  }

  worker({ call, part: (part: WorkerPart) => runPart(findTool, part) });
}

function storesOf({ runDirectory, sources }: WorkerStart) {
  const options = { directory: runDirectory, nowMs: Date.now };
  return {
    runs: createFileRunStore(options),
    checkpoints: createFileCheckpointStore(options),
    sources: sources && createSources(sources),
  };
}

function emitProgress(done: number, total: number, message: string): void {
  workerEmit({ done, total, message } satisfies WorkerEvent);
}

function emitJobEvent(job: JobEvent): void {
  workerEmit({ job } satisfies WorkerEvent);
}

interface CallMemory {
  readonly onThreadStart: () => void;
  /** Schedules what frees the call's memory, if anything has to. */
  readonly releaseWhenIdle: () => NodeJS.Timeout | undefined;
}

/** Shared memory is missing from the thread's statistics, and only the thread's exit reliably frees it. */
let mayShareMemory = false;

function trackMemory(): CallMemory {
  // Calls in quick succession would otherwise each keep their index of a log.
  if (mayShareMemory) collectSharedMemory();
  const rssBytes = process.memoryUsage.rss();
  return {
    onThreadStart: () => {
      mayShareMemory = true;
    },
    releaseWhenIdle: () => {
      mayShareMemory ||= process.memoryUsage.rss() - rssBytes > IDLE_BYTES_MAX;
      return mayShareMemory || threadMemoryBytes() > IDLE_BYTES_MAX
        ? setTimeout(() => process.exit(), IDLE_MS)
        : undefined;
    },
  };
}

function programScopeOf({ programScope, programsFolder, stores }: WorkerStart): ProgramScope | undefined {
  return programScope ?? (programsFolder === undefined ? undefined : confinedTo(programsFolder, stores));
}

async function runPart(findTool: FindTool, part: WorkerPart): Promise<unknown> {
  const { toolName, partText, availableMs, limitMs, cancelled } = part;
  const tool = await findTool(toolName);
  invariant(tool.part !== undefined, `${toolName} defines a part function`);
  const isInterrupted = (): boolean => Atomics.load(cancelled, 0) !== 0;
  const deadline = { nowMs: () => performance.now(), atMs: performance.now() + availableMs, limitMs };
  const budget = createBudget({ steps: Number.MAX_SAFE_INTEGER, deadline, isInterrupted });
  return tool.part(JSON.parse(partText), { budget });
}

/** Memory used by this thread rather than by the whole process. */
function threadMemoryBytes(): number {
  const { heapTotal, external } = process.memoryUsage();
  return heapTotal + external;
}

/** The `this` value that workerpool binds to a registered method. */
interface PooledMethod {
  readonly worker: { addAbortListener(listener: () => Promise<void>): void };
}

function emitTimeLimit(limitMs: number): void {
  emitJobEvent({ type: 'limit', limitMs });
}
