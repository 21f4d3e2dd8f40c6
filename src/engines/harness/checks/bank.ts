/**
 * Checks the history of the bank workload. Every read must show the initial total and no negative balance, and may be
 * stale. Each final balance must result from the acknowledged transfers and a subset of the indeterminate ones. That is
 * a subset sum per account, computed with a bit set in O(u²) for u indeterminate transfers.
 */

import type { ClientOperation } from '../operation-log.ts';
import type { OperationSummary } from '../workloads/request.ts';
import type { Finding, RecordedRun } from './finding.ts';
import { mergeFindings } from './finding.ts';
import { responderOf } from './write-text.ts';

export const ACCOUNTS = 5;
export const INITIAL_BALANCE = 100;
const TOTAL = ACCOUNTS * INITIAL_BALANCE;
/** This many indeterminate transfers give an account about 64 possible balances. */
const MASKING_TRANSFERS = 15;

export function checkBank(run: RecordedRun): Finding[] {
  const reads = run.record.operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
  const totalOf = (read: ClientOperation): number => sum(balancesOf(read));
  const describe = (read: ClientOperation): string =>
    `a read on ${responderOf(run, read)} returned the balances ${JSON.stringify(balancesOf(read))}`;
  const findings = [
    ...mergeFindings(
      reads.filter((read) => totalOf(read) !== TOTAL),
      'wrong-sum',
      (read) => `${describe(read)}, whose total is ${totalOf(read)} instead of ${TOTAL}`,
    ),
    ...mergeFindings(
      reads.filter((read) => balancesOf(read).some((balance) => balance < 0)),
      'wrong-answer',
      (read) => `an account was overdrawn: ${describe(read)}`,
    ),
  ];
  return findings.length > 0 ? findings : findLost(run);
}

export function bankNotes({ record }: RecordedRun): string[] {
  const count = record.operations.filter(({ f, outcome }) => f === 'transfer' && outcome === 'open').length;
  return count < MASKING_TRANSFERS
    ? []
    : [`${count} transfers had an unknown outcome, which can hide a lost transfer.`];
}

/** Describes the first account whose balance the transfers cannot explain. */
export function unexplainedBalance(
  balances: readonly number[],
  history: readonly OperationSummary[],
): string | undefined {
  for (const [account, balance] of balances.entries()) {
    const expected = INITIAL_BALANCE + sum(changesOf(account, 'ok', history));
    // A larger transfer, which only a scenario can send, cannot have taken effect.
    const possible = changesOf(account, 'open', history).filter((change) => Math.abs(change) <= TOTAL);
    if (isSubsetSum(balance - expected, possible)) continue;
    const others = possible.length > 0 ? ', and those with an unknown outcome cannot explain the difference' : '';
    return `account ${account} has ${balance}, but the acknowledged transfers leave it ${expected}${others}`;
  }
  return undefined;
}

function findLost(run: RecordedRun): Finding[] {
  const { operations, conclusion } = run.record;
  const read = conclusion?.final.at(-1);
  if (read === undefined || conclusion?.isUnfinished === true) return [];
  // The read need not show a transfer that was still in progress when it began.
  const history = operations.map(
    (each): OperationSummary => ((each.endMs ?? Infinity) > read.startMs ? { ...each, outcome: 'open' } : each),
  );
  const problem = unexplainedBalance(balancesOf(read), history);
  if (problem === undefined) return [];
  const text = `a transfer was lost, repeated, or applied although it failed: in the final read on ${responderOf(run, read)}, ${problem}`;
  return mergeFindings([read], 'lost', () => text);
}

function changesOf(account: number, outcome: 'ok' | 'open', history: readonly OperationSummary[]): number[] {
  return history.flatMap((operation) => {
    if (operation.f !== 'transfer' || operation.outcome !== outcome) return [];
    const { from, to, amount } = operation.input as Record<'from' | 'to' | 'amount', number>;
    const sign = Number(to === account) - Number(from === account);
    return sign === 0 ? [] : [sign * amount];
  });
}

/** Bit i stands for the smallest possible sum plus i. */
function isSubsetSum(target: number, terms: readonly number[]): boolean {
  const bit = target - sum(terms.filter((term) => term < 0));
  const sums = terms.reduce((bits, term) => bits | (bits << BigInt(Math.abs(term))), 1n);
  return bit >= 0 && ((sums >> BigInt(bit)) & 1n) === 1n;
}

function balancesOf({ output }: ClientOperation): readonly number[] {
  return (output as { value: readonly number[] }).value;
}

function sum(terms: readonly number[]): number {
  return terms.reduce((total, term) => total + term, 0);
}
