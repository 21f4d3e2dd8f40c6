import { expect, test } from 'vitest';
import type { ToolThread } from '../../kernel/call-services.ts';
import { createToolThreads } from './tool-threads.ts';

/** Starts a thread that runs `body` for each message. */
function startWith(body: string, signal = new AbortController().signal): ToolThread {
  const source = `import { parentPort as port, workerData } from 'node:worker_threads';
    port.on('message', (message) => { ${body} });`;
  const script = `data:text/javascript,${encodeURIComponent(source)}`;
  const limits = { limitMs: 1000, remainingMs: () => 1000, signal };
  return createToolThreads({ script, fileRoots: [] }, 'any', limits).start();
}

test('a thread that exits rejects its pending and later calls, after it has answered the earlier ones', async () => {
  const thread = startWith('if (message === 0) process.exit(7); port.postMessage({ result: 2 * message });');
  const results = await Promise.allSettled([1, 2, 0, 3].map((message) => thread.call(message)));
  expect(results.map((each) => (each.status === 'fulfilled' ? each.value : 'rejected'))).toEqual([
    2,
    4,
    'rejected',
    'rejected',
  ]);
  await expect(thread.call(4)).rejects.toThrow('exited with code 7');
});

test('an uncaught error rejects the call with that error', async () => {
  await expect(startWith('throw new Error("broken");').call(1)).rejects.toThrow('broken');
});

test('closing ends a thread that computes', async () => {
  const thread = startWith('for (;;);');
  await Promise.all([expect(thread.call(1)).rejects.toThrow('exited'), thread.close()]);
});

test('a thread that computes sees that its call was canceled', async () => {
  const abort = new AbortController();
  const thread = startWith(
    'while (Atomics.load(workerData.cancelled, 0) === 0); port.postMessage({ result: 1 });',
    abort.signal,
  );
  const reply = thread.call(0);
  abort.abort();
  expect(await reply).toBe(1);
  await thread.close();
});
