import { expect, test } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { checkTransactions, type TransactionCheckOptions } from './check-transactions.ts';
import { decideEveryModel } from './every-model.ts';
import { randomTransactions } from './testdata/random-transactions.ts';

const SHAPE = {
  transactions: 6,
  processes: 3,
  keys: 3,
  microOperationsMax: 3,
  wrongInTen: 4,
  failedInTen: 1,
  openInTen: 1,
};

test.each(['rw-register', 'list-append'] as const)(
  '%s: the verdict for each model matches checking that model directly',
  (workload) => {
    const rng = createPrng(7);
    const tally = new Map<string, number>();
    for (let run = 0; run < caseCount(120); run++) {
      const history = randomTransactions(rng, { ...SHAPE, workload });
      for (const definitions of ['adya', 'axiomatic'] as const) {
        const options: TransactionCheckOptions = { workload, consistency: 'serializable', definitions };
        const first = checkTransactions(history, options, stepBudget(1e7));
        for (const [consistency, verdict] of decideEveryModel(history, options, first, stepBudget(1e8))) {
          const direct = checkTransactions(history, { ...options, consistency }, stepBudget(1e7));
          expect([run, definitions, consistency, verdict]).toEqual([run, definitions, consistency, direct.verdict]);
          tally.set(verdict, (tally.get(verdict) ?? 0) + 1);
        }
      }
    }
    expect(Math.min(tally.get('holds') ?? 0, tally.get('violated') ?? 0)).toBeGreaterThan(100);
  },
);

test('leaves stronger models unknown when the budget is exhausted', () => {
  const options: TransactionCheckOptions = { workload: 'rw-register', consistency: 'read-committed' };
  const history = randomTransactions(createPrng(1), { ...SHAPE, workload: 'rw-register', wrongInTen: 0 });
  const first = checkTransactions(history, options, stepBudget(1e7));
  expect(first.verdict).toBe('holds');
  const verdicts = decideEveryModel(history, options, first, stepBudget(0));
  expect([verdicts.get('read-uncommitted'), verdicts.get('serializable')]).toEqual(['holds', 'unknown']);
});
