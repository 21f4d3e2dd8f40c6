/** Constructors for syntax tree nodes. */
import type { Place } from './source.ts';
import type { BinaryOperator, Declaration, Expression, Name } from './syntax-tree.ts';

/** Operators of the language itself, which no module defines. */
const BINARY: ReadonlySet<string> = new Set(
  '=> <=> = # \\in \\notin \\subseteq \\cup \\cap \\ ~> -+-> \\cdot'.split(' '),
);

/** What an infix operator makes of its operands: more than two only in a list of equal ones. */
export function infixNode(at: Place, name: string, operands: readonly Expression[]): Expression {
  if (name === '\\X') return { kind: 'product', at, sets: operands };
  if (name === '/\\' || name === '\\/') return { kind: name === '/\\' ? 'and' : 'or', at, items: operands };
  const [left, right] = operands as [Expression, Expression];
  return BINARY.has(name)
    ? { kind: 'binary', at, operator: name as BinaryOperator, left, right }
    : nameNode(at, name, operands);
}

export function nameNode(at: Place, name: string, given: readonly Expression[] = []): Name {
  return { kind: 'name', at, name, arguments: given, path: [], to: undefined };
}

/** A use of what is declared. */
export function nameOf(to: Extract<Declaration, { readonly at: Place }>): Name {
  return { ...nameNode(to.at, to.name), to };
}
