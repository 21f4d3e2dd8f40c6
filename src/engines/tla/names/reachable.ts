/** Traverses a resolved expression and the definitions that it uses. */
import { childrenOf } from '../syntax/children.ts';
import type { Declaration, Expression } from '../syntax/syntax-tree.ts';

/** The expression, its subexpressions, and those of every definition that it uses, directly or not. */
export function reachableExpressions(expression: Expression): readonly Expression[] {
  const reached = new Set([expression]);
  for (const each of reached) {
    if (each.kind === 'name' && each.to?.kind === 'definition') reached.add(each.to.body);
    for (const part of childrenOf(each)) reached.add(part);
  }
  return [...reached];
}

/** Every declaration that the expression names, directly or through definitions. */
export function reachableFrom(expression: Expression): ReadonlySet<Declaration> {
  return new Set(reachableExpressions(expression).flatMap((each) => (each.kind === 'name' ? (each.to ?? []) : [])));
}
