/**
 * Recognizes and normalizes transactions: lists of reads, writes and appends. `read` and `write` become `r` and `w`.
 */

import type { Value } from '../history.ts';
import { isList } from '../values.ts';

const VERBS: Readonly<Record<string, 'r' | 'w' | 'append'>> = {
  r: 'r',
  read: 'r',
  w: 'w',
  write: 'w',
  append: 'append',
};

/** Whether the value is a non-empty list of micro-operations. */
export function isTransaction(value: Value): value is readonly Value[] {
  return isList(value) && value.length > 0 && value.every(isMicroOperation);
}

function isMicroOperation(value: Value): boolean {
  if (!isList(value) || value.length < 2 || value.length > 3) return false;
  const [verb] = value;
  return typeof verb === 'string' && Object.hasOwn(VERBS, verb);
}

/** Normalizes each micro-operation to [verb, key, value] with the short verb. */
export function normalizeTransaction(transaction: readonly Value[]): Value {
  return transaction.every(isNormalized) ? transaction : transaction.map(normalizeMicroOperation);
}

function isNormalized(micro: Value): boolean {
  return isList(micro) && micro.length === 3 && micro[0] !== 'read' && micro[0] !== 'write';
}

function normalizeMicroOperation(micro: Value): Value {
  if (!isList(micro)) return micro;
  const [verb, key = null, value = null] = micro;
  return [typeof verb === 'string' ? (VERBS[verb] ?? verb) : null, key, value];
}

/** Whether a completion matches the invoked transaction: the same verbs and keys, and the same written values. */
export function completesTransaction(invoked: readonly Value[], completed: readonly Value[]): boolean {
  return (
    invoked.length === completed.length &&
    invoked.every((micro, index) => {
      const other = completed[index];
      if (!isList(micro) || !isList(other)) return false;
      return sameJson(micro.slice(0, 2), other.slice(0, 2)) && (micro[0] === 'r' || sameJson(micro[2], other[2]));
    })
  );
}

export function sameJson(a: Value | undefined, b: Value | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
