import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { bundle } from './testdata/bundle.ts';
import { runOnThread } from './thread-call.ts';
import { startThreads } from './threads.ts';

test('a per-call time limit overrides the pool default', async () => {
  const runDirectory = await mkdtemp(join(tmpdir(), 'quorate-threads-'));
  const script = pathToFileURL(await bundle(new URL('testdata/pool-worker.ts', import.meta.url))).href;
  const limits = { threads: 1, waitingMax: 9, heapMaxMb: 256, timeLimitMs: 40 };
  const pool = startThreads({ script, runDirectory, fileRoots: [], ...limits });
  const summaryOf = (args: Record<string, number>) => {
    const argsText = JSON.stringify({ million_steps: 1_000_000, ...args });
    const call = { toolName: 'compute_slowly', argsText, progress: undefined };
    return runOnThread(pool, call, () => {}, new AbortController().signal);
  };
  expect(JSON.stringify(await summaryOf({}))).toContain('time limit of 40 ms reached');
  expect(JSON.stringify(await summaryOf({ time_limit_ms: 70 }))).toContain('time limit of 70 ms reached');
  await pool.terminate(true);
  await rm(runDirectory, { recursive: true });
});
