import { expect, test } from 'vitest';
import { selectHistories } from './history-files.ts';

test('selects one history per Jepsen store folder, and ignores the other files in and below it', () => {
  const store = ['history.edn', 'history.txt', 'jepsen.log', 'results.edn', 'n1/etcd.log', 'test.jepsen'];
  const files = [...store.map((name) => `store/run 1/${name}`), 'store/run 2/history.txt', 'store/run 2/jepsen.log'];
  expect(selectHistories([...files, 'store/mine.jsonl'])).toEqual([
    'store/run 1/history.edn',
    'store/run 2/history.txt',
    'store/mine.jsonl',
  ]);
});
