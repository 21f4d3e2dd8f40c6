/** Runs one call on a pool thread. */
import { type Pool, TerminateError } from 'workerpool';
import type { Result } from '../../kernel/failure.ts';
import type { UsedFiles } from '../files/input-files.ts';
import type { ToolResult } from '../registry/define-tool.ts';
import type { JobEvent } from './job-worker.ts';
import type { CallOptions } from './tool-executor.ts';
import type { WorkerCall, WorkerEvent } from './tool-worker.ts';

export interface ThreadCall extends Omit<WorkerCall, 'wantsProgress' | 'wantsPage' | 'wantsInputs' | 'cancelled'> {
  readonly progress: CallOptions['progress'];
  readonly showPage?: CallOptions['showPage'];
  /** Receives the files that the call read and saved. */
  readonly onInputs?: (used: UsedFiles) => void;
  readonly interruption?: CallOptions['interruption'];
  readonly onJobEvent?: (event: JobEvent) => void;
}

/**
 * A thread may exit just as a call is sent to it, so the call is retried. Repeated failures mean that threads cannot
 * start.
 */
const START_ATTEMPTS_MAX = 3;
/** The error from workerpool 10.0.3 when the chosen thread has already exited; the pool then discards that thread. */
const WORKER_TERMINATED_MESSAGE = 'Worker is terminated';

/** Returns undefined if `stopSignal` aborts first. Rejects if the thread crashes. */
export async function runOnThread(
  pool: Pool,
  { progress, showPage, onInputs, interruption, onJobEvent, ...call }: ThreadCall,
  onStart: (thread: string | undefined) => void,
  stopSignal: AbortSignal,
): Promise<Result<ToolResult> | undefined> {
  for (let attempts = 1; !stopSignal.aborted;) {
    const cancelled = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    let hasStarted = false;
    const listen = (event: WorkerEvent): void => {
      if (stopSignal.aborted) return;
      if ('thread' in event) {
        hasStarted = true;
        onStart(event.thread);
      } else if ('page' in event) showPage?.(event.page);
      else if ('job' in event) onJobEvent?.(event.job);
      else if ('inputs' in event) onInputs?.(event);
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
    stopSignal.addEventListener('abort', stop, { once: true });
    try {
      return (await task) as Result<ToolResult>;
    } catch (error) {
      if (stopSignal.aborted) return undefined;
      wakeQueue(pool);
      if (!(error instanceof TerminateError)) throw error;
      if (error.message === WORKER_TERMINATED_MESSAGE) continue;
      if (hasStarted || attempts === START_ATTEMPTS_MAX) throw error;
      attempts += 1;
    } finally {
      stopSignal.removeEventListener('abort', stop);
      interruption?.removeEventListener('abort', exhaustBudget);
    }
  }
  return undefined;
}

/**
 * workerpool 10.0.3 stops dispatching queued calls after a thread exits on its own; submitting any call resumes
 * dispatch.
 */
function wakeQueue(pool: Pool): void {
  if (pool.stats().pendingTasks > 0) pool.exec('methods').catch(() => {});
}
