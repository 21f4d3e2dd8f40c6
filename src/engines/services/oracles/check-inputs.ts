/** Finds the relations and literals that the text of a SQL check mentions. */
import type { Json } from '../../../kernel/canonical-json.ts';
import { isMisspelling } from '../../../kernel/closest-name.ts';
import type { Check } from '../model/service-plan.ts';

const LITERAL_OR_COMMENT = /(->>?\s*)?'((?:[^']|'')*)'|--.*/g;
const NEAR_LENGTH_MIN = 4;

export interface Literal {
  readonly text: string;
  /** The literal selects a field of a JSON value. */
  readonly isField: boolean;
}

export function readsView(check: Check, view: string): boolean {
  return 'sql' in check && new RegExp(`quorate\\W+${view}\\b`, 'i').test(check.sql);
}

/** A table's name without its schema, in lower case. */
export function baseName(table: string): string {
  return table.slice(table.lastIndexOf('.') + 1).toLowerCase();
}

/** The base names of the tables that a query reads. Undefined if it may read others, through a view or a function. */
export function tablesOf(sql: string, tables: readonly string[]): string[] | undefined {
  const code = sql.replace(LITERAL_OR_COMMENT, ' ').replaceAll(/["`]/g, '').toLowerCase();
  const own = code.replaceAll(/quorate\.\w+/g, '()').replaceAll(/(?:distinct|extract\s*\(\s*\w+)\s+from/g, '');
  const captured = (pattern: RegExp): string[] => [...own.matchAll(pattern)].map((match) => baseName(match[1] ?? ''));
  const read = [...new Set(captured(/([\p{L}\w]+)/gu))].filter((word) => tables.includes(word));
  const known = [...read, ...captured(/(\w+)\s+as\s*\(/g)];
  const sources = [
    ...captured(/\b(?:from|join)\s+([\p{L}\w.]+)/gu),
    ...captured(/\bfrom\s+[\w.]+(?:\s+\w+){0,2}\s*,\s*([\w.]+)/g),
  ];
  return /\bfrom\b/.test(own) && sources.every((name) => known.includes(name)) ? read : undefined;
}

/** Omits `LIKE` patterns and the parts of a concatenation, which match no value exactly. */
export function literalsOf(check: Check): Literal[] {
  return [...('sql' in check ? check.sql : '').matchAll(LITERAL_OR_COMMENT)].flatMap((match) => {
    const [whole, arrow, quoted = ''] = match;
    const [before, after] = [match.input.slice(0, match.index), match.input.slice(match.index + whole.length)];
    if (arrow === undefined && (/(?:\|\|\s*|concat\([^)]*)$/i.test(before) || /^\s*\|\|/.test(after))) return [];
    const isPath = /^\$(?:\.\w+)+$/.test(quoted);
    const text = isPath ? quoted.slice(quoted.lastIndexOf('.') + 1) : quoted.replaceAll("''", "'");
    return text === '' || text.includes('%') ? [] : { text, isField: isPath || arrow !== undefined };
  });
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
