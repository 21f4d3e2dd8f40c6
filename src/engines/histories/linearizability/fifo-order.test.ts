import { expect, test } from 'vitest';
import type { Operation } from '../history.ts';
import { modelOf } from '../models/catalog.ts';
import { checkFifoQueue } from './fifo-order.ts';
import { interpretAll } from './partition.ts';

/** One process enqueues 1, 2 and 3, and then dequeues these elements. */
function isLinearizable(dequeued: readonly number[]): boolean {
  const calls = [
    ...[1, 2, 3].map((input) => ({ f: 'enqueue', input, output: null })),
    ...dequeued.map((output) => ({ f: 'dequeue', input: null, output })),
  ];
  const operations = calls.map(
    (call, id): Operation => ({
      ...call,
      id,
      process: 0,
      key: undefined,
      outcome: 'ok',
      invoked: 2 * id,
      completed: 2 * id + 1,
      invokedLine: id + 1,
    }),
  );
  return checkFifoQueue(interpretAll(operations, modelOf({ name: 'fifo-queue' })), [])!.conflict === undefined;
}

// The short random histories of the comparison with brute force miss an element that overtakes only its predecessor.
test.each([
  [[1, 2, 3], true],
  [[1, 2], true],
  [[2, 1, 3], false],
  [[1, 3, 2], false],
  [[1, 3], false],
])('dequeuing %j is linearizable: %s', (dequeued, expected) => {
  expect(isLinearizable(dequeued)).toBe(expected);
});
