import { expect, test } from 'vitest';
import { historiesAmong } from './history-files.ts';

test('a folder of a store has one history, whatever lies beside and below it', () => {
  const store = ['history.edn', 'history.txt', 'jepsen.log', 'results.edn', 'n1/etcd.log', 'test.jepsen'];
  const files = [...store.map((name) => `store/run 1/${name}`), 'store/run 2/history.txt', 'store/run 2/jepsen.log'];
  expect(historiesAmong([...files, 'store/mine.jsonl'])).toEqual([
    'store/run 1/history.edn',
    'store/run 2/history.txt',
    'store/mine.jsonl',
  ]);
});
