/** Constructors for syntax tree nodes. */
import type { Span } from './source.ts';
import type { BinaryOperator, Declaration, Expression, Name } from './syntax-tree.ts';

/** Operators that are part of the language rather than of a module. */
const BINARY: ReadonlySet<string> = new Set(
  '=> <=> = # \\in \\notin \\subseteq \\cup \\cap \\ ~> -+-> \\cdot'.split(' '),
);

/** Builds the node for an infix operator. Only /\, \/ and \X take more than two operands. */
export function infixNode(at: Span, name: string, operands: readonly Expression[]): Expression {
  if (name === '\\X') return { kind: 'product', at, sets: operands };
  if (name === '/\\' || name === '\\/') return { kind: name === '/\\' ? 'and' : 'or', at, items: operands };
  const [left, right] = operands as [Expression, Expression];
  return BINARY.has(name)
    ? { kind: 'binary', at, operator: name as BinaryOperator, left, right }
    : nameNode(at, name, operands);
}

export function nameNode(at: Span, name: string, args: readonly Expression[] = []): Name {
  return { kind: 'name', at, name, arguments: args, path: [], to: undefined };
}

/** Builds a resolved reference to a declaration. */
export function nameOf(to: Extract<Declaration, { readonly at: Span }>): Name {
  return { ...nameNode(to.at, to.name), to };
}

/** The operator of a binary node or of a call of a built-in operator, such as "=", ".." or "Len". */
export function operatorOf(expression: Expression): string | undefined {
  if (expression.kind === 'binary') return expression.operator;
  return expression.kind === 'name' && expression.to?.kind === 'built-in' ? expression.to.name : undefined;
}
