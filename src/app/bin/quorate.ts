#!/usr/bin/env node
/**
 * The program `quorate`, and the only place that touches the process: it passes streams, environment and signals to the
 * code that needs them. Worker threads run the same file.
 */
import { isMainThread } from 'node:worker_threads';

// Each thread loads only what it needs.
if (isMainThread) {
  const { runInMainThread } = await import('./main-thread.ts');
  await runInMainThread(import.meta.url);
} else {
  const [{ startToolWorker }, { findTool }] = await Promise.all([
    import('../../runtime/runs/tool-worker.ts'),
    import('./find-tool.ts'),
  ]);
  startToolWorker(findTool);
}
