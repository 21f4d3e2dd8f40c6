import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { checkTransactions, type TransactionQuestion } from './check-transactions.ts';
import { decideEveryModel } from './every-model.ts';
import { randomTransactions } from './testdata/random-transactions.ts';

const SHAPE = { transactions: 6, processes: 3, keys: 3, most: 3, wrongInTen: 4, failedInTen: 1, openInTen: 1 };

test.each(['rw-register', 'list-append'] as const)(
  'of a %s every model has the verdict that it has if asked',
  (workload) => {
    const prng = createPrng(7);
    const tally = new Map<string, number>();
    for (let run = 0; run < 120; run++) {
      const history = randomTransactions(prng, { ...SHAPE, workload });
      for (const definitions of ['adya', 'axiomatic'] as const) {
        const question: TransactionQuestion = { workload, consistency: 'serializable', definitions };
        const first = checkTransactions(history, question, stepBudget(1e7));
        for (const [consistency, verdict] of decideEveryModel(history, question, first, stepBudget(1e8))) {
          const asked = checkTransactions(history, { ...question, consistency }, stepBudget(1e7));
          expect([run, definitions, consistency, verdict]).toEqual([run, definitions, consistency, asked.verdict]);
          tally.set(verdict, (tally.get(verdict) ?? 0) + 1);
        }
      }
    }
    expect(Math.min(tally.get('holds') ?? 0, tally.get('violated') ?? 0)).toBeGreaterThan(100);
  },
);

test('without a budget nothing else is called checked', () => {
  const question: TransactionQuestion = { workload: 'rw-register', consistency: 'read-committed' };
  const history = randomTransactions(createPrng(1), { ...SHAPE, workload: 'rw-register', wrongInTen: 0 });
  const first = checkTransactions(history, question, stepBudget(1e7));
  expect(first.verdict).toBe('holds');
  const verdicts = decideEveryModel(history, question, first, stepBudget(0));
  expect([verdicts.get('read-uncommitted'), verdicts.get('serializable')]).toEqual(['holds', 'unknown']);
});
