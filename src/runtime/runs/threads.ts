/**
 * Starts the threads of a pool: each runs the program's own file, which makes itself a worker.
 */
import { fileURLToPath } from 'node:url';
import { pool as createPool, type Pool } from 'workerpool';
import type { WorkerStart } from './worker-data.ts';

/** How long a cancelled call may take to notice; its thread is terminated after at most twice this. */
const STOPPING_TIME_MS = 250;

export interface ThreadOptions extends WorkerStart {
  readonly threads: number;
  readonly waitingMax: number;
  readonly heapMaxMb: number;
}

export function startThreads({ threads, waitingMax, heapMaxMb, ...start }: ThreadOptions): Pool {
  const url = new URL(start.script);
  const entry = url.pathname.endsWith('.ts') ? new URL('./typescript-worker.mjs', import.meta.url) : url;
  return createPool(fileURLToPath(entry), {
    workerType: 'thread',
    maxWorkers: threads,
    maxQueueSize: waitingMax,
    workerTerminateTimeout: STOPPING_TIME_MS,
    workerThreadOpts: {
      workerData: start satisfies WorkerStart,
      // Output of a thread must not reach standard output, which carries JSON-RPC.
      stdout: true,
      resourceLimits: { maxOldGenerationSizeMb: heapMaxMb },
    },
  });
}
