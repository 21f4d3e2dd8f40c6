import { expect, test } from 'vitest';
import { CacheStore, collectGarbage, createCallCache } from './call-cache.ts';

test('evicts the least recently used entries above the size limit, and keeps the entries of tools apart', () => {
  const store = new CacheStore(2500);
  const cacheOf = (tool: string) => createCallCache(store.entriesOf(tool), (use) => store.record(tool, use));
  const set = (key: string, bytes: number) =>
    cacheOf('logs').set(key, { value: key, buffers: [new SharedArrayBuffer(bytes)] });
  set('a', 1000);
  set('b', 1000);
  set('b', 1000);
  cacheOf('logs').get('a');
  set('c', 1000);
  set('oversized', 3000);
  expect(['a', 'b', 'c', 'oversized'].map((key) => cacheOf('logs').get(key)?.value)).toEqual([
    'a',
    undefined,
    'c',
    undefined,
  ]);
  expect(cacheOf('other').get('a')).toBeUndefined();
});

test('collects unreachable shared memory on request', async () => {
  const buffer = new WeakRef(new SharedArrayBuffer(1000));
  // A weak reference keeps its target alive until the end of the current job.
  await new Promise(setImmediate);
  collectGarbage();
  expect(buffer.deref()).toBeUndefined();
});
