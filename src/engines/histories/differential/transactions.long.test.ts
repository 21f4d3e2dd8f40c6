/** Transformations of a history that must preserve its verdict or make it unknown. */
import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { History, MicroOperation } from '../history.ts';
import { checkTransactions, DECIDED_MODELS, type DecidedModel } from '../transactions/check-transactions.ts';
import { decideEveryModel } from '../transactions/every-model.ts';
import { randomTransactions } from '../transactions/testdata/random-transactions.ts';

const SHAPE = {
  transactions: 6,
  processes: 3,
  keys: 2,
  microOperationsMax: 3,
  wrongInTen: 3,
  failedInTen: 1,
  openInTen: 1,
};

describe.each(['rw-register', 'list-append'] as const)('%s', (workload) => {
  const rng = createPrng(5);
  const histories = Array.from({ length: 30 }, () => randomTransactions(rng, { ...SHAPE, workload }));
  const verdictOf = (history: History, consistency: DecidedModel, steps = 1e7): string =>
    checkTransactions(history, { workload, consistency }, stepBudget(steps)).verdict;

  test('a transaction that only writes need not repeat its input as output', () => {
    for (const history of histories) {
      const operations = history.operations.map((operation) =>
        (operation.input as MicroOperation[]).some(([verb]) => verb === 'r')
          ? operation
          : { ...operation, output: null },
      );
      expect(verdictOf({ ...history, operations }, 'serializable')).toBe(verdictOf(history, 'serializable'));
    }
  });

  test('a small budget gives the same verdict or unknown', () => {
    const verdicts = new Set<string>();
    for (const [index, history] of histories.entries())
      for (const consistency of DECIDED_MODELS) {
        const verdict = verdictOf(history, consistency, 1 + 5 * index);
        expect([verdictOf(history, consistency), 'unknown']).toContain(verdict);
        verdicts.add(verdict);
      }
    expect(verdicts.size).toBe(3);
  });

  test('never reports that a real-time model holds without real-time order', () => {
    const options = { workload, consistency: 'serializable', hasRealTime: false } as const;
    for (const history of histories) {
      const first = checkTransactions(history, options, stepBudget(1e7));
      const verdicts = decideEveryModel(history, options, first, stepBudget(1e8));
      for (const model of ['strict-serializable', 'strong-snapshot-isolation', 'strong-read-committed'] as const)
        expect(verdicts.get(model)).not.toBe('holds');
    }
  });
});

test('processes without a committed transaction take no space in vector clocks', () => {
  const shape = { ...SHAPE, workload: 'rw-register', transactions: 1000, wrongInTen: 0, openInTen: 0 } as const;
  const history = { ...randomTransactions(createPrng(1), shape), processes: new Array<string>(300_000).fill('idle') };
  expect(checkTransactions(history, { workload: 'rw-register', consistency: 'causal' }, stepBudget(1e8)).verdict).toBe(
    'holds',
  );
});
