/** Transaction histories that the small random histories of the differential tests do not produce. */
import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import type { History, Operation, Value } from '../history.ts';
import { checkTransactions, type TransactionCheckOptions, type TransactionResult } from './check-transactions.ts';
import { EdgeList, WW } from './edge-list.ts';
import { someCommitOrder } from './testdata/every-commit-order.ts';

const LISTS: TransactionCheckOptions = { workload: 'list-append', consistency: 'serializable' };
const REGISTERS: TransactionCheckOptions = { workload: 'rw-register', consistency: 'serializable' };

const read = (key: Value, value: Value): Value => ['r', key, value];
const write = (key: Value, value: Value): Value => ['w', key, value];
const append = (key: Value, value: Value): Value => ['append', key, value];
const times = (length: number, make: (index: number) => Value): Value[] =>
  Array.from({ length }, (_, index) => make(index));

/** All transactions overlap and complete in the given order. `failed` lists the indexes of the aborted transactions. */
function concurrent(transactions: readonly Value[], failed: readonly number[] = []): History {
  const operations = transactions.map(
    (micros, id): Operation => ({
      id,
      process: id,
      f: 'txn',
      key: undefined,
      input: micros,
      output: failed.includes(id) ? null : micros,
      outcome: failed.includes(id) ? 'failed' : 'ok',
      invoked: id,
      completed: transactions.length + id,
      invokedLine: id + 1,
    }),
  );
  return { operations, processes: operations.map(({ id }) => `p${id}`), remarks: [] };
}

function check(history: History, options: TransactionCheckOptions, steps = 10_000_000): TransactionResult {
  return checkTransactions(history, options, stepBudget(steps));
}

describe('commit order search', () => {
  /** Each order of the writes to x is possible on its own, and so is each order for y, but no combination is. */
  const conflicting = (lastReader: Value): Value[] => [
    [write('x', 1), write('a', 1)],
    [write('x', 2), write('b', 1)],
    [write('y', 1), write('c', 1)],
    [write('y', 2), write('d', 1)],
    [read('x', 1), read('c', 1), read('d', 1)],
    [read('x', 2), read('c', 1), read('d', 1)],
    [read('y', 1), read('a', 1), read('b', 1)],
    lastReader,
  ];
  const unsatisfiable = conflicting([read('y', 2), read('a', 1), read('b', 1)]);
  const satisfiable = conflicting([read('y', 2), read('a', 1)]);
  const blindWrites = times(30, (index) => [write('x', 100 + index)]);

  test('branches on the conflicting writes, not on unrelated writes to the same key', () => {
    expect(someCommitOrder(concurrent(unsatisfiable), 'serializable', 'none')).toBe(false);
    const result = check(concurrent([...blindWrites, ...unsatisfiable]), REGISTERS, 100_000);
    expect(result.verdict).toBe('violated');
    expect(result.anomalies).toMatchObject([{ type: 'no-commit-order', key: 'x', transactions: [30, 31] }]);
  });

  test('finds a commit order that differs from the completion order', () => {
    expect(someCommitOrder(concurrent(satisfiable), 'serializable', 'none')).toBe(true);
    expect(check(concurrent([...blindWrites, ...satisfiable]), REGISTERS, 100_000).verdict).toBe('holds');
  });

  test('reports the reason when the budget runs out during the search', () => {
    const history = concurrent([...blindWrites, ...unsatisfiable]);
    const budget = stepBudget(check(history, REGISTERS).steps - 100);
    const result = checkTransactions(history, REGISTERS, budget);
    expect(result.verdict).toBe('unknown');
    expect(result.unknownBecause).toEqual([budget.exhausted?.reason]);
  });
});

test('a long dependency cycle is found within a budget linear in its length', () => {
  const length = 200;
  const ring = times(length, (key) => [append(key, 1), read((key + 1) % length, [1])]);
  const result = check(concurrent(ring), LISTS, 20 * length);
  expect(result.forbidden).toEqual(['G1c']);
  expect(result.anomalies[0]?.cycle).toHaveLength(length);
});

describe('list-append', () => {
  test('two different reads of a key in one transaction are an internal anomaly', () => {
    const history = concurrent([[append('x', 1)], [append('x', 2)], [read('x', [1]), read('x', [1, 2])]]);
    expect(check(history, LISTS).anomalies).toMatchObject([{ type: 'internal', key: 'x', transactions: [2] }]);
  });

  test('an aborted first element is an aborted read (G1a), not also an intermediate read (G1b)', () => {
    const history = concurrent([[append('x', 1), append('x', 2)], [read('x', [1])]], [0]);
    expect(check(history, LISTS).anomalies).toMatchObject([{ type: 'G1a', transactions: [1, 0] }]);
  });

  test.each([
    { appends: 1024, verdict: 'holds', unknownBecause: [] },
    { appends: 1025, verdict: 'unknown', unknownBecause: ['1025 appends to key x were never read'] },
  ])('1024 empty reads and $appends unread appends: $verdict', ({ appends, verdict, unknownBecause }) => {
    const history = concurrent([
      ...times(1024, () => [read('x', [])]),
      ...times(appends, (element) => [append('x', element)]),
    ]);
    expect(check(history, LISTS)).toMatchObject({ verdict, unknownBecause });
  });
});

test.each<{ micro: Value }>([{ micro: ['r'] }, { micro: 'r' }, { micro: null }])(
  'the malformed micro-operation $micro is an input error',
  ({ micro }) => {
    expect(() => check(concurrent([[micro]]), LISTS)).toThrow('a micro-operation does not fit the workload');
  },
);

test('an edge list with an initial capacity of zero keeps its edges', () => {
  const edges = new EdgeList(0);
  edges.add(1, 2, WW, 0);
  edges.add(2, 3, WW, 0);
  expect([...edges.to.subarray(0, edges.count)]).toEqual([2, 3]);
});
