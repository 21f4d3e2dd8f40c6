/**
 * Starts the threads of `context.threads`. Unlike the parts of a call (`parts.ts`), such a thread keeps its state
 * between messages and may share memory with its caller, so each one is addressed individually.
 */
import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { Threads, ToolThread } from '../../kernel/call-services.ts';
import { decodeError, type EncodedError, processClockMs } from '../sandboxes/thread-messages.ts';

export interface ToolThreadOptions {
  /** URL of the module that a thread runs; it calls `serveToolThread`. */
  readonly script: string;
  /** Directories in which a thread may read files; `'all'` for the library, whose caller is not confined. */
  readonly fileRoots: readonly string[] | 'all';
  readonly workingDirectory?: string | undefined;
  readonly cacheDirectory?: string | undefined;
  /** Default: one per core. */
  readonly defaultCount?: number | undefined;
  /** Default: no limit. */
  readonly countMax?: number | undefined;
  /** The call's `cancelled` flag, if the call itself runs in a worker. */
  readonly cancelled?: Int32Array;
  readonly onStart?: () => void;
}

interface CallLimits {
  readonly limitMs: number;
  readonly remainingMs: () => number;
  readonly signal: AbortSignal;
}

/** The `workerData` of a tool thread. */
export interface ToolThreadStart
  extends Pick<ToolThreadOptions, 'script' | 'fileRoots' | 'workingDirectory' | 'cacheDirectory'> {
  readonly isToolThread: true;
  readonly toolName: string;
  readonly limitMs: number;
  /** The call's deadline on `processClockMs`. */
  readonly deadlineMs: number;
  readonly cancelled: Int32Array;
}

export type ToolThreadReply = { readonly result: unknown } | { readonly error: EncodedError };

const HEAP_MAX_MB = 2_048;
/** An allocation of this size makes V8 start a major garbage collection. */
const COLLECTION_TRIGGER_BYTES = 256 * 1024 ** 2;

export const NO_THREADS: Threads = {
  defaultCount: 1,
  countMax: 1,
  start: () => ({ call: () => Promise.reject(new Error('threads are not available')), close: async () => {} }),
  receive: async () => {},
};

export function createToolThreads(options: ToolThreadOptions, toolName: string, limits: CallLimits): Threads {
  const { script, fileRoots, workingDirectory, cacheDirectory, countMax = Number.POSITIVE_INFINITY } = options;
  const { limitMs, remainingMs, signal } = limits;
  let isFirst = true;
  return {
    defaultCount: Math.min(countMax, options.defaultCount ?? availableParallelism()),
    countMax,
    start: () => {
      options.onStart?.();
      if (isFirst) collectSharedMemory();
      isFirst = false;
      const cancelled = options.cancelled ?? new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
      const deadlineMs = processClockMs() + remainingMs();
      const start = { script, fileRoots, workingDirectory, cacheDirectory, toolName, limitMs, deadlineMs, cancelled };
      return startThread({ ...start, isToolThread: true }, signal);
    },
    receive: () => setImmediate(),
  };
}

/**
 * Frees the shared memory of earlier calls. V8 does not count a SharedArrayBuffer as memory pressure, so consecutive
 * calls would accumulate theirs. The trigger is never written, so it takes no physical memory.
 */
export function collectSharedMemory(): void {
  try {
    void new ArrayBuffer(COLLECTION_TRIGGER_BYTES);
  } catch {
    // V8 also collects before it refuses an allocation.
  }
}

function startThread(start: ToolThreadStart, signal: AbortSignal): ToolThread {
  let worker: Worker;
  try {
    worker = new Worker(new URL(start.script), {
      workerData: start,
      // Output of a thread must not reach standard output, which carries JSON-RPC.
      stdout: true,
      resourceLimits: { maxOldGenerationSizeMb: HEAP_MAX_MB },
    });
  } catch (error) {
    return { call: () => Promise.reject(asError(error)), close: async () => {} };
  }
  const pending: { readonly resolve: (result: unknown) => void; readonly reject: (error: Error) => void }[] = [];
  let failure: Error | undefined;
  let exitError: Error | undefined;
  // A dependent signal avoids the warning about too many listeners on the call's signal.
  const aborted = AbortSignal.any([signal]);
  const cancel = (): void => void Atomics.store(start.cancelled, 0, 1);
  if (signal.aborted) cancel();
  aborted.addEventListener('abort', cancel, { once: true });
  worker.on('message', (reply: ToolThreadReply) => {
    if ('error' in reply) pending.shift()?.reject(decodeError(reply.error));
    else pending.shift()?.resolve(reply.result);
  });
  worker.on('error', (error: unknown) => {
    failure = asError(error);
  });
  // Calls are rejected only after the exit, when the thread can no longer write to shared memory.
  worker.on('exit', (code) => {
    exitError = failure ?? new Error(`the thread exited with code ${code}`);
    aborted.removeEventListener('abort', cancel);
    for (const { reject } of pending.splice(0)) reject(exitError);
  });
  return {
    call: (message) =>
      new Promise((resolve, reject) => {
        if (exitError !== undefined) return reject(exitError);
        worker.postMessage(message);
        pending.push({ resolve, reject });
      }),
    close: async () => void (await worker.terminate()),
  };
}

function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}
