/**
 * One call on one thread of the pool.
 */
import { type Pool, TerminateError } from 'workerpool';
import type { Result } from '../../kernel/failure.ts';
import type { ToolAnswer } from '../registry/define-tool.ts';
import type { InputFile } from './input-files.ts';
import type { CallOptions } from './tool-executor.ts';
import type { WorkerCall, WorkerEvent } from './tool-worker.ts';

export interface ThreadCall extends Omit<WorkerCall, 'wantsProgress' | 'wantsPage' | 'wantsInputs' | 'cancelled'> {
  readonly progress: CallOptions['progress'];
  readonly showPage?: CallOptions['showPage'];
  /** Receives the files that the call read. */
  readonly onInputs?: (inputs: readonly InputFile[]) => void;
  readonly interruption?: CallOptions['interruption'];
}

/** A thread may end just when a call is sent to it; several in a row cannot start at all. */
const STARTS_MAX = 3;
/** How workerpool 10.0.3 refuses a call for a thread that had ended before; it then forgets that thread. */
const ENDED_BEFORE = 'Worker is terminated';

/** Undefined if `stopping` ended the call first. Rejects if the thread crashes. */
export async function runOnThread(
  pool: Pool,
  { progress, showPage, onInputs, interruption, ...call }: ThreadCall,
  onBegun: (thread: string | undefined) => void,
  stopping: AbortSignal,
): Promise<Result<ToolAnswer> | undefined> {
  for (let starts = 1; !stopping.aborted; ) {
    const cancelled = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    let isBegun = false;
    const listen = (event: WorkerEvent): void => {
      if (stopping.aborted) return;
      if ('thread' in event) {
        isBegun = true;
        onBegun(event.thread);
      } else if ('page' in event) showPage?.(event.page);
      else if ('inputs' in event) onInputs?.(event.inputs);
      else progress?.(event.done, event.total, event.message);
    };
    const request: WorkerCall = {
      ...call,
      wantsProgress: progress !== undefined,
      wantsPage: showPage !== undefined,
      wantsInputs: onInputs !== undefined,
      cancelled,
    };
    const task = pool.exec('call', [request], { on: listen });
    const exhaustBudget = (): void => void Atomics.store(cancelled, 0, 1);
    const stop = (): void => {
      exhaustBudget();
      task.cancel();
    };
    if (interruption?.aborted === true) exhaustBudget();
    interruption?.addEventListener('abort', exhaustBudget, { once: true });
    stopping.addEventListener('abort', stop, { once: true });
    try {
      return (await task) as Result<ToolAnswer>;
    } catch (error) {
      if (stopping.aborted) return undefined;
      wakeQueue(pool);
      if (!(error instanceof TerminateError)) throw error;
      if (error.message === ENDED_BEFORE) continue;
      if (isBegun || starts === STARTS_MAX) throw error;
      starts += 1;
    } finally {
      stopping.removeEventListener('abort', stop);
      interruption?.removeEventListener('abort', exhaustBudget);
    }
  }
  return undefined;
}

/** workerpool 10.0.3 forgets waiting calls when a thread ends by itself; adding any call wakes it up. */
function wakeQueue(pool: Pool): void {
  if (pool.stats().pendingTasks > 0) pool.exec('methods').catch(() => {});
}
