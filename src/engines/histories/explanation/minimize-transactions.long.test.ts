import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { History, Operation, Value } from '../history.ts';
import { checkTransactions, type TransactionCheckOptions } from '../transactions/check-transactions.ts';
import { someCommitOrder } from '../transactions/testdata/every-commit-order.ts';
import { randomTransactions } from '../transactions/testdata/random-transactions.ts';
import { minimizeTransactions } from './minimize-transactions.ts';

const minimal = (history: History, options: TransactionCheckOptions, steps = 1e7) => {
  const result = checkTransactions(history, options, stepBudget(1e7));
  return minimizeTransactions(history, options, result, stepBudget(steps));
};

describe.each(['list-append', 'rw-register'] as const)('%s', (workload) => {
  test('shrinks to a small history that brute force confirms is a violation', () => {
    const rng = createPrng(5);
    const shape = {
      workload,
      transactions: 6,
      processes: 3,
      keys: 2,
      microOperationsMax: 3,
      wrongInTen: 3,
      failedInTen: 1,
      openInTen: 1,
    };
    const options = { workload, consistency: 'strict-serializable' } as const;
    const sizes: number[] = [];
    while (sizes.length < 150) {
      const history = randomTransactions(rng, shape);
      if (someCommitOrder(history, 'serializable', 'realtime')) continue;
      const { operations, isMinimal } = minimal(history, options);
      if (!isMinimal || someCommitOrder({ ...history, operations }, 'serializable', 'realtime'))
        expect({ history, operations, isMinimal }).toBeUndefined();
      sizes.push(operations.length);
    }
    expect(sizes.reduce((sum, size) => sum + size, 0) / sizes.length).toBeLessThan(3);
  });
});

test('shrinks a long history to the two transactions of a write skew', () => {
  const appends = Array.from({ length: 200 }, (_, index): Value[] => [['append', index % 2 === 0 ? 'x' : 'y', index]]);
  const observed = (parity: number): number[] => Array.from({ length: 100 }, (_, index) => 2 * index + parity);
  const skew: Value[][] = [
    [
      ['r', 'x', observed(0)],
      ['append', 'y', 1000],
    ],
    [
      ['r', 'y', observed(1)],
      ['append', 'x', 1001],
    ],
  ];
  const operations = [...appends, ...skew].map((micros, id): Operation => {
    const isLast = id >= appends.length;
    const times = { invoked: 2 * id, completed: isLast ? 1000 + id : 2 * id + 1, invokedLine: id + 1 };
    return {
      id,
      process: isLast ? id : 0,
      f: 'txn',
      key: undefined,
      input: micros,
      output: micros,
      outcome: 'ok',
      ...times,
    };
  });
  const history = { operations, processes: operations.map(({ id }) => `${id}`), remarks: [] };
  const options = { workload: 'list-append', consistency: 'serializable' } as const;
  const shrunk = minimal(history, options);
  expect(shrunk.operations.map(({ id, output }) => [id, output])).toEqual([
    [
      200,
      [
        ['r', 'x', []],
        ['append', 'y', 1000],
      ],
    ],
    [
      201,
      [
        ['r', 'y', []],
        ['append', 'x', 1001],
      ],
    ],
  ]);
  expect(shrunk.isMinimal).toBe(true);
  expect(minimal(history, options, 10).isMinimal).toBe(false);
});
