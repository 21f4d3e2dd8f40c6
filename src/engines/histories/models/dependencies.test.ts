/** The models report which operations and earlier values a result can depend on. */
import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import type { History } from '../history.ts';
import { checkLinearizability } from '../linearizability/linearizability.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { readHistory } from '../readers/read-history.ts';
import { modelOf } from './catalog.ts';
import { findPriorValues } from './prior-values.ts';

/** The operations are sequential unless they specify their own times. */
function historyOf(...operations: readonly object[]): History {
  const lines = operations.map((fields, index) =>
    JSON.stringify({ process: index, start_ns: 10 * index, end_ns: 10 * index + 5, ...fields }),
  );
  return readHistory([lines.join('\n')]);
}

test('a witness can drop an empty dequeue and keep an open dequeue', () => {
  const model = modelOf({ name: 'fifo-queue' });
  const { operations } = historyOf(
    { f: 'dequeue', output: null },
    { f: 'enqueue', input: 1 },
    { f: 'dequeue', end_ns: undefined },
  );
  const actions = interpretAll(operations, model);
  expect(model.dependents?.(actions, 0)).toEqual([]);
  expect(model.dependents?.(actions, 1)).toEqual([2]);
});

test.each([
  ['ok', [{ key: null, value: 5, line: 1 }]],
  ['failed', []],
  ['open', []],
])('a compare-and-set with the outcome %s implies the prior values %j', (outcome, expected) => {
  expect(findPriorValues(historyOf({ f: 'cas', input: [5, 6], outcome }).operations)).toEqual(expected);
});

test.each([
  [null, 'a', 'aa'],
  [null, 1, [1, 1]],
  [7, 'a', '7aa'],
  [7, 1, [7, 1, 1]],
])('a read that starts at the value %j can observe two later appends of %j', (first, input, output) => {
  const history = historyOf(
    { f: 'put', key: 'k', input: first },
    { f: 'get', key: 'k', output, end_ns: 100 },
    { f: 'append', key: 'k', input },
    { f: 'append', key: 'k', input },
  );
  expect(checkLinearizability(history, { name: 'kv', initial: null }, {}, stepBudget(1e6)).verdict).toBe('holds');
});
