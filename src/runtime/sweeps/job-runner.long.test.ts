import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { bundle } from '../threads/testdata/bundle.ts';
import { createJobRunner } from './job-runner.ts';

test('closes after a thread has exited while idle', async () => {
  const runDirectory = await mkdtemp(join(tmpdir(), 'quorate-jobs-'));
  const script = pathToFileURL(await bundle(new URL('../threads/testdata/pool-worker.ts', import.meta.url))).href;
  const runner = createJobRunner({ script, runDirectory, fileRoots: [] }, 1);
  const exited = once(process, 'worker').then(([thread]) => once(thread, 'exit'));
  // A thread with high memory use exits soon after its job.
  expect(await runner.run('misbehave', { how: 'grow' })).toBeDefined();
  await exited;
  await expect(runner.close()).resolves.toBeUndefined();
  await rm(runDirectory, { recursive: true });
});
