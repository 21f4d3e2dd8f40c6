/** Constructors for the TLA+ nodes of a translation. */
import type { Span } from '../syntax/source.ts';
import type { BoundVariable, Definition, Expression, Parameter } from '../syntax/syntax-tree.ts';

export function text(at: Span, value: string): Expression {
  return { kind: 'string', at, value };
}

/** The name of the process in \E self \in S : P(self) and the like. */
export function boundSelf(at: Span): BoundVariable {
  return { kind: 'bound', at, name: 'self' };
}

export function quantified(
  at: Span,
  quantifier: '\\A' | '\\E',
  variable: BoundVariable,
  set: Expression,
  body: Expression,
): Expression {
  const binders = [{ variables: [variable], isTuple: false, set }];
  return { kind: 'quantified', at, quantifier, binders, unbounded: [], body };
}

export function quantifiedSelf(at: Span, quantifier: '\\A' | '\\E', set: Expression, body: Expression): Expression {
  return quantified(at, quantifier, boundSelf(at), set, body);
}

export function definition(at: Span, name: string, parameters: readonly Parameter[], body: Expression): Definition {
  const flags = { local: false, isFunction: false, isRecursive: false };
  return { kind: 'definition', at, name, parameters, body, ...flags, level: 'constant' };
}

export function junction(at: Span, kind: 'and' | 'or', items: readonly Expression[]): Expression {
  return { kind, at, items };
}

export function equal(at: Span, left: Expression, right: Expression): Expression {
  return { kind: 'binary', at, operator: '=', left, right };
}
