/** Runs jobs on local threads: one job per thread, each limited to one core. */

import type { UsedFiles } from '../files/input-files.ts';
import { runOnThread } from '../threads/thread-call.ts';
import { startThreads, stopThreads } from '../threads/threads.ts';
import type { CallOptions } from '../threads/tool-executor.ts';
import type { WorkerStart } from '../threads/worker-data.ts';
import { type JobOutcome, outcomeOf } from './job-outcome.ts';
import type { Arguments } from './plan-sweep.ts';

export interface JobRunner {
  readonly threads: number;
  /** Undefined if the runner was closed or `signal` aborted first. Rejects if the thread crashes. */
  readonly run: (
    tool: string,
    input: Arguments,
    progress?: CallOptions['progress'],
    signal?: AbortSignal,
  ) => Promise<JobOutcome | undefined>;
  readonly close: () => Promise<void>;
}

const HEAP_MAX_MB = 2_048;
/** Effectively unlimited, so that results do not depend on machine speed. */
const TIME_LIMIT_MS = 24 * 3_600_000;

export function createJobRunner(start: WorkerStart, threads: number): JobRunner {
  const pool = startThreads({
    ...start,
    threads,
    // An outcome needs complete lists, and drops the other large fields.
    form: 'whole',
    threadsPerCall: 1,
    timeLimitMs: TIME_LIMIT_MS,
    waitingMax: Number.POSITIVE_INFINITY,
    heapMaxMb: HEAP_MAX_MB,
  });
  const closing = new AbortController();
  return {
    threads,
    run: async (toolName, input, progress, signal) => {
      const call = { toolName, argsText: JSON.stringify(input), progress };
      let used: UsedFiles | undefined;
      const onInputs = (recorded: UsedFiles): void => {
        used = recorded;
      };
      const stop = signal ? AbortSignal.any([closing.signal, signal]) : closing.signal;
      const result = await runOnThread(pool, { ...call, onInputs }, () => {}, stop);
      return result === undefined ? undefined : outcomeOf(result, used?.inputs, used?.outputs);
    },
    close: async () => {
      closing.abort();
      await stopThreads(pool);
    },
  };
}
