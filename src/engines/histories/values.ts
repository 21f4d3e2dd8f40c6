/** Helpers for the JSON values in a history. */
import { canonicalJson } from '../../kernel/canonical-json.ts';
import type { Operation, Value } from './history.ts';

export type JsonObject = Readonly<Record<string, Value>>;

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

export function isObject(value: Value | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !isList(value);
}

/**
 * A map key under which equal values collide. Primitives are their own key, which avoids copying long strings. Objects
 * and lists get a prefix that distinguishes them from strings.
 */
export function identityOf(value: Value): Value {
  return typeof value === 'object' && value !== null ? `\u0000${canonicalJson(value)}` : value;
}

export function sameValue(a: Value, b: Value): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  return canonicalJson(a) === canonicalJson(b);
}

/** The completion line, or else the invocation line. 0 if there is no operation. */
export function lineOf(operation: Operation | undefined): number {
  return operation?.completedLine ?? operation?.invokedLine ?? 0;
}

/** Formats a value for a message: a single word unquoted, and anything else as JSON. */
export function show(value: Value): string {
  return typeof value === 'string' && /^\S+$/.test(value) ? value : canonicalJson(value);
}
