/**
 * Runs the parts of a call, either sequentially on the current thread or in worker threads. Parts and results are JSON,
 * and results are returned in order, so the thread count affects only the run time.
 */
import { availableParallelism } from 'node:os';
import type { Budget } from '../../kernel/budget.ts';
import type { TimeSharing } from '../../kernel/call-services.ts';
import { invariant } from '../../kernel/invariant.ts';
import type { AnyTool } from '../registry/tool-registry.ts';
import type { WorkerPart, WorkerStart } from './worker-data.ts';

export interface PartsRequest {
  readonly tool: AnyTool;
  readonly parts: readonly unknown[];
  /** Called with the number of finished parts. */
  readonly onDone: (done: number) => void;
  readonly sharing: TimeSharing;
  /** The budget for parts that run on the current thread; worker threads have their own clocks. */
  readonly budget: Budget;
  readonly budgetOf: (limitMs: number) => Budget;
  /** The time left for the call. */
  readonly remainingMs: () => number;
  readonly signal: AbortSignal;
}

export type PartRunner = (request: PartsRequest) => Promise<readonly unknown[]>;

/** With fewer parts, thread startup costs more than it saves. */
const PARTS_MIN = 2;
const PART_HEAP_MAX_MB = 1_024;

/** The time limit for one part; `rounds` is the number of remaining rounds, including this part's. */
function shareMs(remainingMs: number, sharing: TimeSharing, rounds: number): number {
  return sharing === 'freely' ? remainingMs : Math.max(1, Math.round(remainingMs / rounds));
}

export const runPartsInline: PartRunner = async ({ tool, parts, onDone, budget, budgetOf, remainingMs, sharing }) =>
  parts.map((part, index) => {
    invariant(tool.part !== undefined, `${tool.name} defines a part function`);
    const partBudget = sharing === 'freely' ? budget : budgetOf(shareMs(remainingMs(), sharing, parts.length - index));
    const result = tool.part(part, { budget: partBudget });
    onDone(index + 1);
    return result;
  });

/**
 * `callFlag` is the call's `cancelled` flag if the call itself runs in a worker; its parts are then canceled with it.
 */
export function createThreadedParts(
  start: WorkerStart,
  threads = availableParallelism(),
  callFlag?: Int32Array,
): PartRunner {
  return async (request) => {
    const { tool, parts, onDone, sharing, remainingMs, signal } = request;
    if (parts.length < PARTS_MIN || threads < 2) return runPartsInline(request);
    const { startThreads, stopThreads } = await import('./threads.ts');
    const pool = startThreads({
      ...start,
      threads: Math.min(threads, parts.length),
      waitingMax: parts.length,
      heapMaxMb: PART_HEAP_MAX_MB,
    });
    const cancelled = callFlag ?? new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    const cancel = (): void => void Atomics.store(cancelled, 0, 1);
    signal.addEventListener('abort', cancel, { once: true });
    if (signal.aborted) cancel();
    const results = new Array<unknown>(parts.length);
    let nextIndex = 0;
    let done = 0;
    /** Submits one part at a time, so that each part's time limit is computed when it starts. */
    const work = async (): Promise<void> => {
      for (let index = nextIndex++; index < parts.length; index = nextIndex++) {
        const rounds = Math.ceil((parts.length - index) / threads);
        const availableMs = shareMs(remainingMs(), sharing, rounds);
        const limitMs = request.budget.time?.limitMs ?? availableMs;
        const partText = JSON.stringify(parts[index]);
        const part: WorkerPart = { toolName: tool.name, partText, availableMs, limitMs, cancelled };
        results[index] = await pool.exec('part', [part]);
        done += 1;
        onDone(done);
      }
    };
    try {
      await Promise.all(Array.from({ length: Math.min(threads, parts.length) }, work));
      return results;
    } finally {
      signal.removeEventListener('abort', cancel);
      await stopThreads(pool);
    }
  };
}
