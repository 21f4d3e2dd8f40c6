/** What readers, models and checkers ask of plain values. */
import { canonicalJson } from '../../kernel/canonical-json.ts';
import type { Operation, Value } from './history.ts';

export type Members = Readonly<Record<string, Value>>;

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

export function isObject(value: Value | undefined): value is Members {
  return typeof value === 'object' && value !== null && !isList(value);
}

/**
 * Equal values have the same identity, and a text is never taken for something else. Texts and numbers stand for
 * themselves, without making another text of a long one.
 */
export function identityOf(value: Value): Value {
  return typeof value === 'object' && value !== null ? `\u0000${canonicalJson(value)}` : value;
}

export function sameValue(a: Value, b: Value): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  return canonicalJson(a) === canonicalJson(b);
}

/** The line of its completion, or else of its invocation; 0 where there is no operation. */
export function lineOf(operation: Operation | undefined): number {
  return operation?.completedLine ?? operation?.invokedLine ?? 0;
}

/** A value in a sentence: a word stands for itself, any other text in quotes. */
export function show(value: Value): string {
  return typeof value === 'string' && /^\S+$/.test(value) ? value : canonicalJson(value);
}
