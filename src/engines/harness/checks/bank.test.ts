import { expect, test } from 'vitest';
import { itemAt } from '../../../kernel/invariant.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Outcome } from '../../histories/history.ts';
import type { ClientOperation } from '../operation-log.ts';
import { operations, recordedRun } from '../testdata/recorded-run.ts';
import { checkBank } from './bank.ts';

/** Changes account 0 at the expense of account 1. */
function transfer(change: number, outcome: Outcome, atMs = 0): ClientOperation[] {
  const input = { from: Number(change > 0), to: Number(change <= 0), amount: Math.abs(change) };
  return operations(1, atMs, { f: 'transfer', input, outcome });
}

function kindsOf(transfers: readonly ClientOperation[], first: number, second = 200 - first): string[] {
  const final = operations(1, 10, { f: 'read', output: { value: [first, second, 100, 100, 100] } });
  return checkBank(recordedRun({ operations: [...transfers, ...final], conclusion: { final } })).map(
    ({ kind }) => kind,
  );
}

test('accepts exactly the final balances that an enumeration reaches', () => {
  const rng = createPrng(1);
  for (let round = 0; round < 50; round++) {
    let reachable = [100];
    const transfers = Array.from({ length: 6 }, () => {
      const change = rng.nextInt(21) - 10;
      const outcome = itemAt(['ok', 'open', 'failed'] as const, rng.nextInt(3));
      const applied = reachable.map((balance) => balance + change);
      reachable = { ok: applied, failed: reachable, open: [...reachable, ...applied] }[outcome];
      return transfer(change, outcome);
    }).flat();
    for (let balance = 70; balance <= 130; balance++)
      expect(kindsOf(transfers, balance)).toEqual(reachable.includes(balance) ? [] : ['lost']);
  }
});

test('reports a wrong total and an overdraft', () => {
  expect(kindsOf([], 100, 99)).toEqual(['wrong-sum']);
  expect(kindsOf(transfer(-101, 'ok'), -1)).toEqual(['wrong-answer']);
  expect(kindsOf(transfer(-100, 'ok'), 0)).toEqual([]);
});

test('the final read need not show a concurrent transfer', () => {
  expect(kindsOf(transfer(5, 'ok', 9.5), 100)).toEqual([]);
});
