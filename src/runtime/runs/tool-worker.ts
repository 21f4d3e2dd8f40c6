/**
 * The worker's side of the pool: one call at a time, with the stores opened in this thread.
 *
 * There are two ways to cancel a call, because a computing thread reads no messages: a shared flag, which the budget
 * checks together with the clock, and the tool's signal, for tools that wait. If neither helps, the pool terminates the
 * thread.
 */
import { performance } from 'node:perf_hooks';
import { workerData } from 'node:worker_threads';
import { worker, workerEmit } from 'workerpool';
import { createBudget } from '../../kernel/budget.ts';
import { FailureError, type Result } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import { callTool } from '../registry/call-tool.ts';
import type { ToolAnswer } from '../registry/define-tool.ts';
import type { AnyTool } from '../registry/tool-registry.ts';
import { createFileCheckpointStore } from './checkpoint-store.ts';
import { confinedTo } from './find-program.ts';
import { createInputRecorder, type InputFile } from './input-files.ts';
import { createThreadedParts } from './parts.ts';
import { createPrograms } from './programs.ts';
import { createFileRunStore } from './run-store.ts';
import { createTextFiles } from './text-files.ts';
import { ownThread } from './thread-time.ts';
import { createToolContext } from './tool-context.ts';
import type { WorkerPart, WorkerStart } from './worker-data.ts';

/** Data for a call. */
export interface WorkerCall {
  readonly toolName: string;
  /** The arguments as JSON; absent if the call has none. */
  readonly argsText: string | undefined;
  /** The longest time limit that it may have now. */
  readonly timeLeftMs: number;
  /** The wall-clock time from which its time limit counts; by default, from when the tool begins. */
  readonly sinceEpochMs?: number | undefined;
  readonly wantsProgress: boolean;
  /** See `ToolContext.showPage`. */
  readonly wantsPage: boolean;
  /** Whether to report the files that the call read, in an `InputsEvent` before the result. */
  readonly wantsInputs: boolean;
  /** One shared 32-bit integer; nonzero once the call is cancelled or interrupted. */
  readonly cancelled: Int32Array;
}

/** What a thread says during a call: once that the tool begins, then how far it is, and the page for the person. */
export type WorkerEvent = BegunEvent | ProgressEvent | PageEvent | InputsEvent;

interface InputsEvent {
  readonly inputs: readonly InputFile[];
}

interface BegunEvent {
  /** See `ownThread`. */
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
 * A thread that holds more after a call ends when it is idle, and the next call gets a new one: memory that V8 has taken
 * seldom goes back otherwise.
 */
const IDLE_BYTES_MAX = 96 * 1024 ** 2;
const IDLE_MS = 1_000;

/** Fails with `input/unknown_tool` if there is none of that name. */
export type FindTool = (name: string) => AnyTool | Promise<AnyTool>;

/** Turns this thread into a worker that calls the tools it is given by name. For the thread's entry; returns at once. */
export function startToolWorker(findTool: FindTool): void {
  const start = workerData as WorkerStart;
  const { runDirectory, script, fileRoots, workingDirectory, programsFolder, threadsPerCall, timeLimitMs } = start;
  const files = createTextFiles(fileRoots, workingDirectory);
  const thread = ownThread();
  const runs = createFileRunStore({ directory: runDirectory, nowMs: Date.now });
  const checkpoints = createFileCheckpointStore({ directory: runDirectory, nowMs: Date.now });

  let abort = new AbortController();
  let listening = false;
  let retirement: NodeJS.Timeout | undefined;

  /** The pool's library removes its listeners only after calling them, so there is at most one at a time. */
  function listenForAbort(this: PooledMethod): void {
    if (listening) return;
    listening = true;
    this.worker.addAbortListener(async () => {
      listening = false;
      abort.abort();
    });
  }

  async function call(this: PooledMethod, request: WorkerCall): Promise<Result<ToolAnswer>> {
    clearTimeout(retirement);
    const { toolName, argsText, timeLeftMs, wantsProgress, wantsPage, cancelled } = request;
    const args: unknown = argsText === undefined ? undefined : JSON.parse(argsText);
    abort = new AbortController();
    listenForAbort.call(this);
    const isLimited = typeof args === 'object' && args !== null && 'time_limit_ms' in args;
    const tool = await found(findTool, toolName);
    if (!tool.ok) return tool;
    workerEmit({ thread } satisfies WorkerEvent);
    const report = (done: number, total: number, message: string): void => workerEmit({ done, total, message });
    const showPage = wantsPage ? (page: string): void => workerEmit({ page } satisfies WorkerEvent) : undefined;
    const place = start.programPlace ?? (programsFolder === undefined ? undefined : confinedTo(programsFolder));
    const programs = place && createPrograms(place);
    const recorder = request.wantsInputs
      ? createInputRecorder({ files, programsDirectory: place?.directory })
      : undefined;
    const environment = {
      programs: programs && (recorder?.watch(programs) ?? programs),
      runs,
      checkpoints,
      files: recorder?.files ?? files,
      nowMs: () => performance.now(),
      progress: wantsProgress ? report : undefined,
      showPage,
      signal: abort.signal,
      isCancelled: () => Atomics.load(cancelled, 0) !== 0,
      runParts: createThreadedParts({ script, runDirectory, fileRoots }, threadsPerCall, cancelled),
      timeLeftMs,
      startUpMs: request.sinceEpochMs && Date.now() - request.sinceEpochMs,
      timeLimitMs: isLimited ? undefined : timeLimitMs,
    };
    try {
      return await callTool(tool.value, args, (input) => createToolContext(tool.value, input, environment));
    } finally {
      programs?.close();
      if (recorder !== undefined) workerEmit({ inputs: recorder.inputs() } satisfies WorkerEvent);
      if (ownBytes() > IDLE_BYTES_MAX) retirement = setTimeout(() => process.exit(), IDLE_MS);
    }
  }

  worker({ call, part: (part: WorkerPart) => runPart(findTool, part) });
}

async function runPart(findTool: FindTool, { toolName, partText, limitMs, cancelled }: WorkerPart): Promise<unknown> {
  const tool = await findTool(toolName);
  invariant(tool.part !== undefined, `${toolName} can be done in parts`);
  const isInterrupted = (): boolean => Atomics.load(cancelled, 0) !== 0;
  const deadline = { nowMs: () => performance.now(), atMs: performance.now() + limitMs, limitMs };
  const budget = createBudget({ steps: Number.MAX_SAFE_INTEGER, deadline, isInterrupted });
  return tool.part(JSON.parse(partText), { budget });
}

/** What this thread holds, not the process. */
function ownBytes(): number {
  const { heapTotal, external } = process.memoryUsage();
  return heapTotal + external;
}

async function found(findTool: FindTool, name: string): Promise<Result<AnyTool>> {
  try {
    return { ok: true, value: await findTool(name) };
  } catch (error) {
    if (error instanceof FailureError) return { ok: false, failure: error.failure };
    throw error;
  }
}

/** The library binds this to `this` of a registered method. */
interface PooledMethod {
  readonly worker: { addAbortListener(listener: () => Promise<void>): void };
}
