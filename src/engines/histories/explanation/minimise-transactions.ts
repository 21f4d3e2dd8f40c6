/**
 * Reduces a history of transactions that violates a model to few transactions that still do, checked again at every
 * step (A. Zeller, R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE TSE 28(2), 2002), from the
 * transactions that the check blamed if these suffice.
 *
 * When a transaction is left out, what others saw of it goes too: its elements from the lists they read, or their reads
 * of the registers it wrote. An order of the whole, without that transaction, explains what is left; so what is left
 * having none proves that the whole has none.
 */

import type { Budget } from '../../../kernel/budget.ts';
import type { History, Operation, Value } from '../history.ts';
import {
  checkTransactions,
  type TransactionQuestion,
  type TransactionResult,
} from '../transactions/check-transactions.ts';
import { identityOf, isList } from '../values.ts';

export interface MinimalTransactions {
  /** With their own numbers and times, and reads without what was left out. */
  readonly operations: readonly Operation[];
  /** No single transaction can be left out. False when the budget ended first. */
  readonly isMinimal: boolean;
}

export function minimiseTransactions(
  history: History,
  question: TransactionQuestion,
  result: TransactionResult,
  budget: Budget,
): MinimalTransactions {
  const isViolated = (operations: readonly Operation[]): boolean => {
    const smaller = { ...history, operations: withoutTheRest(operations, history.operations) };
    return checkTransactions(smaller, question, budget).verdict === 'violated';
  };
  let left = blamed(history, result).find(isViolated) ?? history.operations;
  let size = Math.ceil(left.length / 2);
  while (size > 0 && budget.exhausted === undefined) {
    const before = left.length;
    for (let at = 0; at < left.length && budget.exhausted === undefined; ) {
      const smaller = [...left.slice(0, at), ...left.slice(at + size)];
      if (isViolated(smaller)) left = smaller;
      else at += size;
    }
    // Single ones are tried until none of them can go.
    if (size > 1) size = Math.ceil(size / 2);
    else if (left.length === before) size = 0;
  }
  return { operations: withoutTheRest(left, history.operations), isMinimal: budget.exhausted === undefined };
}

/** The transactions of each anomaly that the model forbids, fewest first. */
function blamed({ operations }: History, { anomalies, forbidden }: TransactionResult): (readonly Operation[])[] {
  return anomalies
    .filter(({ type }) => forbidden.includes(type))
    .map(({ transactions }) => operations.filter((_, t) => transactions.includes(t)))
    .sort((a, b) => a.length - b.length);
}

/** The operations as they would have been without the others of `all`. */
function withoutTheRest(kept: readonly Operation[], all: readonly Operation[]): readonly Operation[] {
  if (kept.length === all.length) return kept;
  const remain = writesOf(kept);
  const gone = writesOf(all);
  for (const write of remain) gone.delete(write);
  return kept.map((operation) => {
    const { output, outcome } = operation;
    return outcome === 'ok' && isList(output) ? { ...operation, output: withoutWrites(output, gone) } : operation;
  });
}

function writesOf(operations: readonly Operation[]): Set<string> {
  const writes = new Set<string>();
  for (const { input, output } of operations) {
    for (const micro of microsOf(output ?? input)) if (micro[0] !== 'r') writes.add(nameOf(micro[1], micro[2]));
  }
  return writes;
}

function withoutWrites(micros: readonly Value[], gone: ReadonlySet<string>): readonly Value[] {
  return microsOf(micros).flatMap((micro): Value[] => {
    const [f, key = null, value = null] = micro;
    if (f !== 'r') return [micro];
    if (isList(value)) return [[f, key, value.filter((element) => !gone.has(nameOf(key, element)))]];
    return gone.has(nameOf(key, value)) ? [] : [micro];
  });
}

function microsOf(value: Value): readonly (readonly Value[])[] {
  return isList(value) ? value.filter(isList) : [];
}

function nameOf(key: Value | undefined, value: Value | undefined): string {
  return JSON.stringify([identityOf(key ?? null), identityOf(value ?? null)]);
}
