/**
 * The built-in functions of the expression language, with their arity and return type. TLA+'s `Len` and `Cardinality`
 * are aliases.
 */
import type { FunctionName, Quantifier } from './expression.ts';
import type { ValueKind } from './values.ts';

/** `any` means that the type depends on the state. */
export type StaticKind = ValueKind | 'any';

interface FunctionSignature {
  readonly returns: StaticKind;
  /** Accepts either one list or several numbers. */
  readonly isVariadic?: true;
}

export const FUNCTIONS: Readonly<Record<FunctionName, FunctionSignature>> = {
  len: { returns: 'number' },
  last: { returns: 'any' },
  sum: { returns: 'number', isVariadic: true },
  min: { returns: 'number', isVariadic: true },
  max: { returns: 'number', isVariadic: true },
  distinct: { returns: 'list' },
  keys: { returns: 'list' },
  values: { returns: 'list' },
  abs: { returns: 'number' },
};

/** The return type of each quantifier. */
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
