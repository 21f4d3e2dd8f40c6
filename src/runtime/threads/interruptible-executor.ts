/**
 * Runs interruptible calls on a worker thread. Node delivers signals only to an idle main thread, so a search running
 * there would not notice Ctrl-C. An interrupt exhausts the call's budget, and the call returns a partial result.
 */
import { performance } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';
import type { Pool } from 'workerpool';
import { cancelledCall, crashedCall } from './call-failures.ts';
import { runOnThread } from './thread-call.ts';
import { startThreads, stopThreads } from './threads.ts';
import type { ToolExecutor } from './tool-executor.ts';
import type { WorkerStart } from './worker-data.ts';

/** Calls without an `interruption` go to `inProcess`, which avoids the cost of starting a thread. */
export function createInterruptibleExecutor(start: WorkerStart, inProcess: ToolExecutor): ToolExecutor {
  let pool: Pool | undefined;
  return {
    call: async (toolName, args, options = {}) => {
      const { interruption, progress, showPage, signal = new AbortController().signal } = options;
      if (interruption === undefined) return inProcess.call(toolName, args, options);
      const heapMaxMb = Math.floor(getHeapStatistics().heap_size_limit / 1024 ** 2);
      // For the first call, the time limit counts from process start, which is when the user started waiting.
      const sinceEpochMs = pool === undefined ? performance.timeOrigin : undefined;
      pool ??= startThreads({ ...start, threads: 1, waitingMax: Number.POSITIVE_INFINITY, heapMaxMb });
      const argsText = JSON.stringify(args);
      const call = {
        toolName,
        argsText,
        sinceEpochMs,
        progress,
        showPage,
        interruption,
      };
      try {
        return (await runOnThread(pool, call, () => {}, signal)) ?? cancelledCall(toolName);
      } catch (error) {
        return crashedCall(toolName, error instanceof Error ? error.message : String(error));
      }
    },
    close: async () => {
      await Promise.all([inProcess.close(), stopThreads(pool)]);
    },
  };
}
