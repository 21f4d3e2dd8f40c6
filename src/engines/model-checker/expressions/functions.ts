/**
 * The functions of the expression language: how many arguments they take, and what they give. TLA+'s names of two are
 * understood.
 */
import type { FunctionName, Quantifier } from './expression.ts';
import type { ValueKind } from './values.ts';

/** Where it depends on the state, `any`. */
export type StaticKind = ValueKind | 'any';

interface FunctionShape {
  readonly gives: StaticKind;
  /** It takes one list, or the numbers one by one. */
  readonly takesMany?: true;
}

export const FUNCTIONS: Readonly<Record<FunctionName, FunctionShape>> = {
  len: { gives: 'number' },
  last: { gives: 'any' },
  sum: { gives: 'number', takesMany: true },
  min: { gives: 'number', takesMany: true },
  max: { gives: 'number', takesMany: true },
  distinct: { gives: 'list' },
  keys: { gives: 'list' },
  values: { gives: 'list' },
  abs: { gives: 'number' },
};

/** What each quantifier gives. */
export const QUANTIFIERS: Readonly<Record<Quantifier, ValueKind>> = {
  all: 'boolean',
  some: 'boolean',
  count: 'number',
  sum: 'number',
  min: 'number',
  max: 'number',
  filter: 'list',
  map: 'list',
};

export const FUNCTION_ALIASES: Readonly<Record<string, FunctionName>> = { Len: 'len', Cardinality: 'len' };

export function canonicalFunction(name: string): string {
  return Object.hasOwn(FUNCTION_ALIASES, name) ? (FUNCTION_ALIASES[name] ?? name) : name;
}

export function isFunction(name: string): name is FunctionName {
  return Object.hasOwn(FUNCTIONS, name);
}

export function isQuantifier(name: string): name is Quantifier {
  return Object.hasOwn(QUANTIFIERS, name);
}
