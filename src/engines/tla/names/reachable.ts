/** Walks over a linked expression and the definitions that it uses. */
import { partsOf } from '../syntax/parts.ts';
import type { Declaration, Expression } from '../syntax/syntax-tree.ts';

/** The expression, its subexpressions, and those of every definition that it uses, directly or not. */
export function reachableExpressions(expression: Expression): readonly Expression[] {
  const found = new Set([expression]);
  for (const each of found) {
    if (each.kind === 'name' && each.to?.kind === 'definition') found.add(each.to.body);
    for (const part of partsOf(each)) found.add(part);
  }
  return [...found];
}

/** Every declaration that the expression names, directly or through definitions. */
export function reachableFrom(expression: Expression): ReadonlySet<Declaration> {
  return new Set(reachableExpressions(expression).flatMap((each) => (each.kind === 'name' ? (each.to ?? []) : [])));
}
