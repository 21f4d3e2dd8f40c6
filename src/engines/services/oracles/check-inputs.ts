/** Finds the relations and literals that the text of a SQL check mentions. */

import type { Json } from '../../../kernel/canonical-json.ts';
import { isMisspelling } from '../../../kernel/closest-name.ts';
import { type Literal, literalsIn, namesView } from '../../../kernel/services/sql/check-query.ts';
import type { Check } from '../model/service-plan.ts';

const NEAR_LENGTH_MIN = 4;

export function readsView(check: Check, view: string): boolean {
  return 'sql' in check && namesView(check, view);
}

/** A table's name without its schema, in lower case. */
export function baseName(table: string): string {
  return table.slice(table.lastIndexOf('.') + 1).toLowerCase();
}

export function literalsOf(check: Check): Literal[] {
  return 'sql' in check ? literalsIn(check) : [];
}

/** Values that differ in their digits, such as `user1` and `user2`, are distinct on purpose. */
export function isNearMatch(literal: string, value: string): boolean {
  if (literal.toLowerCase() === value.toLowerCase()) return true;
  if (Math.min(literal.length, value.length) < NEAR_LENGTH_MIN) return false;
  if (value.startsWith('/') && (value.endsWith(literal) || literal.endsWith(value))) return true;
  return Math.abs(literal.length - value.length) <= 2 && !/\d/.test(literal + value) && isMisspelling(literal, [value]);
}

/** The field names and scalar values of `value`, at any depth. */
export function textsOf(value: Json): string[] {
  if (typeof value !== 'object' || value === null) return [String(value)];
  return Array.isArray(value)
    ? value.flatMap(textsOf)
    : Object.entries(value).flatMap(([name, each]) => [name, ...textsOf(each)]);
}
