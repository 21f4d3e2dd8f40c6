#!/usr/bin/env node
/**
 * The `quorate` entry point. Only this directory accesses the process directly; streams, environment and signals are
 * injected into the rest of the code. Worker threads run the same file.
 */
import { isMainThread, workerData } from 'node:worker_threads';

// Each thread loads only what it needs.
if (isMainThread) {
  const { runInMainThread } = await import('./main-thread.ts');
  await runInMainThread(import.meta.url);
} else if ('isSimulator' in workerData) {
  const [{ startSimulatorThread }, { findTool }] = await Promise.all([
    import('../../runtime/sandboxes/simulator-thread.ts'),
    import('./find-tool.ts'),
  ]);
  startSimulatorThread(findTool);
} else if ('isToolThread' in workerData) {
  const [{ serveToolThread }, { findTool }] = await Promise.all([
    import('../../runtime/threads/serve-tool-thread.ts'),
    import('./find-tool.ts'),
  ]);
  await serveToolThread(findTool);
} else {
  const [{ startToolWorker }, { findTool }] = await Promise.all([
    import('../../runtime/threads/tool-worker.ts'),
    import('./find-tool.ts'),
  ]);
  startToolWorker(findTool);
}
