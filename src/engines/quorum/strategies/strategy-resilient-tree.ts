/**
 * Finds the cheapest set that remains a quorum after any f of its nodes fail, for expressions without repeated nodes or
 * votes. Column generation calls this when there are too many such sets to enumerate.
 *
 * A set has level g for a branch if g removals are needed to make the branch false. A node in the set has level 1. "k
 * of n branches" becomes false once its n - k + 1 weakest branches do, so its level is the sum of the n - k + 1 lowest
 * levels of its branches. To reach level g at minimum cost, let v be the highest of those lowest levels: no branch
 * needs more than v, and the total shortfall from v may be (n - k + 1) v - g. A knapsack distributes the shortfall over
 * the branches. The result has level f + 1. O(n^2 f^3) per threshold.
 */
import type { Expression, NodeSet, Threshold } from '../expressions/expression.ts';

/** A node set, stored as a tree of parts until its nodes are needed. */
interface Choice {
  readonly cost: number;
  readonly node?: number;
  readonly parts?: readonly [Choice, Choice];
}

const EMPTY: Choice = { cost: 0 };
const IMPOSSIBLE: Choice = { cost: Number.POSITIVE_INFINITY };

export function cheapestResilientSet(
  expression: Expression,
  failures: number,
  priceOf: (node: number) => number,
): { readonly nodes: NodeSet; readonly weight: number } | undefined {
  const best = choicesByLevel(expression, failures + 1, priceOf)[failures + 1] ?? IMPOSSIBLE;
  if (best.cost === Number.POSITIVE_INFINITY) return undefined;
  return { nodes: collectNodes(best).sort((a, b) => a - b), weight: best.cost };
}

function choicesByLevel(expression: Expression, highest: number, priceOf: (node: number) => number): readonly Choice[] {
  if (expression.kind === 'node') return [EMPTY, { cost: priceOf(expression.node), node: expression.node }];
  const children = expression.children.map((child) => choicesByLevel(child, highest, priceOf));
  const levels: Choice[] = [EMPTY];
  for (let level = 1; level <= highest; level++) levels.push(cheapestAtLevel(expression, children, level));
  return levels;
}

function cheapestAtLevel(
  { needed, children }: Threshold,
  parts: readonly (readonly Choice[])[],
  level: number,
): Choice {
  const lowest = children.length - needed + 1;
  let best = IMPOSSIBLE;
  for (let top = Math.ceil(level / lowest); top <= level; top++) {
    const choice = distributeShortfall(parts, top, lowest * top - level);
    if (choice.cost < best.cost) best = choice;
  }
  return best;
}

/**
 * The cheapest choice with every branch at level `top` minus a shortfall, where the shortfalls sum to at most
 * `allowed`.
 */
function distributeShortfall(parts: readonly (readonly Choice[])[], top: number, allowed: number): Choice {
  let cheapest = new Array<Choice>(allowed + 1).fill(EMPTY);
  for (const levels of parts) {
    cheapest = cheapest.map((_, used) => {
      let best = IMPOSSIBLE;
      for (let shortfall = 0; shortfall <= Math.min(top, used); shortfall++) {
        const before = cheapest[used - shortfall] ?? IMPOSSIBLE;
        const current = levels[top - shortfall] ?? IMPOSSIBLE;
        const cost = before.cost + current.cost;
        if (cost < best.cost) best = { cost, parts: [before, current] };
      }
      return best;
    });
  }
  return cheapest[allowed] ?? IMPOSSIBLE;
}

function collectNodes(choice: Choice): number[] {
  const nodes: number[] = [];
  const open = [choice];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (next.node !== undefined) nodes.push(next.node);
    if (next.parts !== undefined) open.push(...next.parts);
  }
  return nodes;
}
