/**
 * Applies the absorption law (x + y)*z = x*z + y, where y implies z, to turn an AND of overlapping parts into an OR
 * whose parts can be solved separately. The dual of a crumbling wall has this form at every row.
 */
import { allOf, anyOf, type Expression, isSatisfied, nodesOf, type Threshold } from '../expressions/expression.ts';

const rewritten = new WeakMap<Threshold, Expression | undefined>();

/** Returns an equivalent OR, or undefined if the law does not apply. Memoized per tree. */
export function absorb(expression: Threshold): Expression | undefined {
  if (!rewritten.has(expression)) rewritten.set(expression, rewrite(expression));
  return rewritten.get(expression);
}

function rewrite({ needed, children, votes }: Threshold): Expression | undefined {
  if (votes !== undefined || needed !== children.length) return undefined;
  for (const [index, child] of children.entries()) {
    if (child.kind === 'node' || child.votes !== undefined || child.needed !== 1) continue;
    const others = children.toSpliced(index, 1);
    const implying = child.children.filter((part) => impliesAll(part, others));
    if (implying.length === 0) continue;
    const rest = child.children.filter((part) => !implying.includes(part));
    return anyOf(rest.length === 0 ? implying : [...implying, allOf([anyOf(rest), ...others])]);
  }
  return undefined;
}

/** Only handles parts with a single quorum: a node, or an AND of nodes. */
function impliesAll(part: Expression, others: readonly Expression[]): boolean {
  const isOneQuorum =
    part.kind === 'node' ||
    (part.needed === part.children.length &&
      part.votes === undefined &&
      part.children.every(({ kind }) => kind === 'node'));
  if (!isOneQuorum) return false;
  const nodes = new Set(nodesOf(part));
  return others.every((other) => isSatisfied(other, (node) => nodes.has(node)));
}
