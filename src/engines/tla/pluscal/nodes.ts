/** Expressions and definitions that a translation is made of. */
import type { Place } from '../syntax/source.ts';
import type { BoundVariable, Definition, Expression, Parameter } from '../syntax/syntax-tree.ts';

export function text(at: Place, value: string): Expression {
  return { kind: 'string', at, value };
}

/** The name of the process in \E self \in S : P(self) and the like. */
export function boundSelf(at: Place): BoundVariable {
  return { kind: 'bound', at, name: 'self' };
}

export function quantified(
  at: Place,
  quantifier: '\\A' | '\\E',
  variable: BoundVariable,
  set: Expression,
  body: Expression,
): Expression {
  const binders = [{ variables: [variable], isTuple: false, set }];
  return { kind: 'quantified', at, quantifier, binders, unbounded: [], body };
}

export function quantifiedSelf(at: Place, quantifier: '\\A' | '\\E', set: Expression, body: Expression): Expression {
  return quantified(at, quantifier, boundSelf(at), set, body);
}

export function definition(at: Place, name: string, parameters: readonly Parameter[], body: Expression): Definition {
  const flags = { local: false, isFunction: false, isRecursive: false };
  return { kind: 'definition', at, name, parameters, body, ...flags, level: 'constant' };
}

export function junction(at: Place, kind: 'and' | 'or', items: readonly Expression[]): Expression {
  return { kind, at, items };
}

export function equal(at: Place, left: Expression, right: Expression): Expression {
  return { kind: 'binary', at, operator: '=', left, right };
}
