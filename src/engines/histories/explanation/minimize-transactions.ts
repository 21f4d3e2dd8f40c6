/**
 * Shrinks a transactional history that violates a consistency model by delta debugging (A. Zeller, R. Hildebrandt,
 * "Simplifying and Isolating Failure-Inducing Input", IEEE TSE 28(2), 2002), rechecking after every removal. Starts
 * from the transactions of a reported anomaly if they violate the model on their own.
 *
 * Removing a transaction also removes its effects: its elements from list reads, and reads of the register values it
 * wrote. Any valid order of the full history therefore yields a valid order of the subset, so a violation in the subset
 * proves a violation in the full history.
 */

import type { Budget } from '../../../kernel/budget.ts';
import { chunksToRemove } from '../../../kernel/delta-debugging.ts';
import type { History, Operation, Value } from '../history.ts';
import {
  checkTransactions,
  type TransactionCheckOptions,
  type TransactionResult,
} from '../transactions/check-transactions.ts';
import { identityOf, isList } from '../values.ts';

export interface MinimalTransactions {
  /** The operations keep their ids and times. Their reads omit the writes of removed transactions. */
  readonly operations: readonly Operation[];
  /** Whether no single transaction can be removed. False if the budget ran out first. */
  readonly isMinimal: boolean;
}

export function minimizeTransactions(
  history: History,
  options: TransactionCheckOptions,
  result: TransactionResult,
  budget: Budget,
): MinimalTransactions {
  const isViolated = (operations: readonly Operation[]): boolean => {
    const smaller = { ...history, operations: projectOnto(operations, history.operations) };
    return checkTransactions(smaller, options, budget).verdict === 'violated';
  };
  let remaining = anomalyTransactions(history, result).find(isViolated) ?? history.operations;
  for (const { start, end } of chunksToRemove(() => remaining.length, { repeatsLastPass: true })) {
    if (budget.exhausted !== undefined) break;
    const smaller = remaining.toSpliced(start, end - start);
    if (isViolated(smaller)) remaining = smaller;
  }
  return { operations: projectOnto(remaining, history.operations), isMinimal: budget.exhausted === undefined };
}

/** The transactions of each forbidden anomaly, smallest set first. */
function anomalyTransactions(
  { operations }: History,
  { anomalies, forbidden }: TransactionResult,
): (readonly Operation[])[] {
  return anomalies
    .filter(({ type }) => forbidden.includes(type))
    .map(({ transactions }) => operations.filter((_, t) => transactions.includes(t)))
    .sort((a, b) => a.length - b.length);
}

/** Strips from the reads of `kept` every value written by a transaction outside `kept`. */
function projectOnto(kept: readonly Operation[], all: readonly Operation[]): readonly Operation[] {
  if (kept.length === all.length) return kept;
  const keptWrites = writesOf(kept);
  const removed = writesOf(all);
  for (const write of keptWrites) removed.delete(write);
  return kept.map((operation) => {
    const { output, outcome } = operation;
    return outcome === 'ok' && isList(output) ? { ...operation, output: withoutWrites(output, removed) } : operation;
  });
}

function writesOf(operations: readonly Operation[]): Set<string> {
  const writes = new Set<string>();
  for (const { input, output } of operations) {
    for (const micro of microsOf(output ?? input)) if (micro[0] !== 'r') writes.add(writeId(micro[1], micro[2]));
  }
  return writes;
}

function withoutWrites(micros: readonly Value[], removed: ReadonlySet<string>): readonly Value[] {
  return microsOf(micros).flatMap((micro): Value[] => {
    const [f, key = null, value = null] = micro;
    if (f !== 'r') return [micro];
    if (isList(value)) return [[f, key, value.filter((element) => !removed.has(writeId(key, element)))]];
    return removed.has(writeId(key, value)) ? [] : [micro];
  });
}

function microsOf(value: Value): readonly (readonly Value[])[] {
  return isList(value) ? value.filter(isList) : [];
}

function writeId(key: Value | undefined, value: Value | undefined): string {
  return JSON.stringify([identityOf(key ?? null), identityOf(value ?? null)]);
}
