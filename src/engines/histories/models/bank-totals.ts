/**
 * The invariants of Jepsen's bank test: transfers conserve money, so every read shows the same total, and no account is
 * overdrawn. Both snapshot isolation and serializability guarantee this. Whether individual balances are up to date is
 * left to the linearizability check.
 *
 * The first read defines the expected total.
 */

import type { Operation } from '../history.ts';
import { show } from '../values.ts';
import { failModelMismatch } from './actions.ts';
import { balancesIn } from './bank.ts';

export interface BankTotals {
  /** The total of the first read. Undefined if there are no reads. */
  readonly total: number | undefined;
  readonly first: Operation | undefined;
  readonly reads: number;
  /** The first read with a different total. */
  readonly wrong: Operation | undefined;
  readonly wrongReads: number;
  /** Minimum and maximum total over all reads. */
  readonly min: number;
  readonly max: number;
  /** The first read with a negative balance. Undefined if the initial read already has one. */
  readonly overdrawn: { readonly read: Operation; readonly account: string; readonly balance: number } | undefined;
}

export function bankTotals(operations: readonly Operation[]): BankTotals {
  const reads = operations
    .filter(({ f, outcome }) => f !== 'transfer' && outcome === 'ok')
    .sort((a, b) => a.completed - b.completed);
  const [first] = reads;
  const total = first === undefined ? undefined : totalOf(first);
  const totals = reads.map(totalOf);
  const wrong = reads.filter((_, index) => totals[index] !== total);
  const mayOverdraw = first !== undefined && overdrawnIn(first) !== undefined;
  const read = mayOverdraw ? undefined : reads.find((each) => overdrawnIn(each) !== undefined);
  const account = read === undefined ? undefined : overdrawnIn(read);
  return {
    total,
    first,
    reads: reads.length,
    wrong: wrong[0],
    wrongReads: wrong.length,
    min: totals.reduce((min, each) => Math.min(min, each), Infinity),
    max: totals.reduce((max, each) => Math.max(max, each), -Infinity),
    overdrawn:
      read === undefined || account === undefined ? undefined : { read, account: account[0], balance: account[1] },
  };
}

export function totalOf(read: Operation): number {
  return balancesOf(read).reduce((sum, [, balance]) => sum + balance, 0);
}

function overdrawnIn(read: Operation): readonly [string, number] | undefined {
  return balancesOf(read).find(([, balance]) => balance < 0);
}

function balancesOf(read: Operation): (readonly [string, number])[] {
  const { output } = read;
  const balances = balancesIn(output);
  if (balances === undefined) return failOnRead(read);
  // A missing account counts as 0, so that its balance is reported as missing from the total.
  return Object.entries(balances).map(([account, balance]) => {
    if (typeof balance === 'number' || balance === null) return [account, balance ?? 0] as const;
    return failOnRead(read);
  });
}

function failOnRead(read: Operation): never {
  return failModelMismatch(read, 'a bank read must return all balances', {
    received: show(read.output),
    expected: '{"a": 10, "b": 5} or [10, 5]',
    nextStep: 'record the balances of all accounts, or check which model the history is for',
  });
}
