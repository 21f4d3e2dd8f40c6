/** Walks over a linked expression and the definitions that it uses. */
import { partsOf } from '../syntax/parts.ts';
import type { Declaration, Expression } from '../syntax/syntax-tree.ts';

/** Every declaration that the expression names, directly or through definitions. */
export function reachableFrom(expression: Expression): ReadonlySet<Declaration> {
  const found = new Set<Declaration>();
  const waiting = [expression];
  for (let each = waiting.pop(); each !== undefined; each = waiting.pop()) {
    const to = each.kind === 'name' ? each.to : undefined;
    if (to?.kind === 'definition' && !found.has(to)) waiting.push(to.body);
    if (to !== undefined) found.add(to);
    for (const part of partsOf(each)) waiting.push(part);
  }
  return found;
}
