/**
 * What a bank test asks: transfers move money and make none, so every read shows the same total, and no account is
 * overdrawn. Snapshot isolation promises that as much as serializability does. Which balances a read may show at its
 * time is not looked at; linearizability asks that.
 *
 * One pass over the reads. The first one tells the total.
 */

import type { Operation } from '../history.ts';
import { show } from '../values.ts';
import { balancesIn } from './bank.ts';
import { misfit } from './fit.ts';

export interface BankTotals {
  /** Of the first read; undefined where nobody read. */
  readonly total: number | undefined;
  readonly first: Operation | undefined;
  readonly reads: number;
  /** The first read with another total. */
  readonly wrong: Operation | undefined;
  readonly wrongReads: number;
  /** Over all reads. */
  readonly least: number;
  readonly most: number;
  /** The first read that shows an account below zero, where the first of all shows none. */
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
    least: totals.reduce((least, each) => Math.min(least, each), Infinity),
    most: totals.reduce((most, each) => Math.max(most, each), -Infinity),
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
  // An account that a read does not find counts as empty, so that its money is missed.
  return Object.entries(balances).map(([account, balance]) => {
    if (typeof balance === 'number' || balance === null) return [account, balance ?? 0] as const;
    return failOnRead(read);
  });
}

function failOnRead(read: Operation): never {
  return misfit(read, 'a read of a bank returns all balances', {
    received: show(read.output),
    expected: '{"a": 10, "b": 5} or [10, 5]',
    nextStep: 'record the balances of all accounts, or check which model the history is for',
  });
}
