/**
 * Proves structurally that every quorum of one expression intersects every quorum of another, for trees with too many
 * quorums to enumerate. Three sound rules are applied wherever they match:
 *
 * 1. If the children of one tree that do not always intersect the other tree have fewer than `needed` votes, every
 * quorum of the first tree contains a child that does.
 * 2. For thresholds with the same votes and pairwise intersecting children, the children chosen by both have at least l
 * + r - V votes.
 * 3. Thresholds directly over nodes are decided by counting.
 *
 * Rules 2 and 3 prove that every expression intersects its dual; grids, walls and trees are proven to intersect
 * themselves. The procedure is incomplete, because the general problem is coNP-complete.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { type Expression, type Threshold, totalVotes, votesOf } from '../expressions/expression.ts';

const CHILDREN_PER_STEP = 8;

/** Returns false if no proof was found. */
export function alwaysIntersect(left: Expression, right: Expression, budget: Budget): boolean {
  return prove(left, right, { budget, cache: new Map(), nodeSets: new Map() });
}

interface ProofContext {
  readonly budget: Budget;
  readonly cache: Map<Expression, Map<Expression, boolean>>;
  readonly nodeSets: Map<Expression, ReadonlySet<number>>;
}

function prove(left: Expression, right: Expression, context: ProofContext): boolean {
  const cached = context.cache.get(left)?.get(right);
  if (cached !== undefined) return cached;
  const size = sizeOf(left) + sizeOf(right);
  if (!context.budget.spend(1 + Math.floor(size / CHILDREN_PER_STEP))) return false;
  const isProven =
    isFlat(left, context) && isFlat(right, context)
      ? flatIntersect(left, right, context)
      : childPairsIntersect(left, right, context) ||
        enoughChildrenIntersect(left, right, context) ||
        enoughChildrenIntersect(right, left, context);
  const leftCache = context.cache.get(left) ?? new Map<Expression, boolean>();
  context.cache.set(left, leftCache);
  leftCache.set(right, isProven);
  return isProven;
}

function sizeOf(expression: Expression): number {
  return expression.kind === 'node' ? 1 : expression.children.length;
}

/** Rule 1 for the children of `tree`. */
function enoughChildrenIntersect(tree: Expression, other: Expression, context: ProofContext): boolean {
  if (tree.kind === 'node') return false;
  let votesLeft = totalVotes(tree);
  return tree.children.some((child, index) => {
    if (prove(child, other, context)) votesLeft -= votesOf(tree, index);
    return votesLeft < tree.needed;
  });
}

/** Rule 2. */
function childPairsIntersect(left: Expression, right: Expression, context: ProofContext): boolean {
  if (left.kind === 'node' || right.kind === 'node' || !haveSameVotes(left, right)) return false;
  const sharedVotes = left.needed + right.needed - totalVotes(left);
  if (sharedVotes <= 0) return false;
  let unprovenVotes = 0;
  return left.children.every((child, index) => {
    const counterpart = right.children[index];
    if (counterpart !== undefined && !prove(child, counterpart, context)) unprovenVotes += votesOf(left, index);
    return unprovenVotes < sharedVotes;
  });
}

function haveSameVotes(left: Threshold, right: Threshold): boolean {
  return (
    left.children.length === right.children.length &&
    left.children.every((_child, index) => votesOf(left, index) === votesOf(right, index))
  );
}

/** A node, or a threshold over distinct nodes with one vote each. */
function isFlat(expression: Expression, context: ProofContext): boolean {
  if (expression.kind === 'node') return true;
  if (expression.votes !== undefined || expression.children.some(({ kind }) => kind !== 'node')) return false;
  return nodeSetOf(expression, context).size === expression.children.length;
}

/** Rule 3: counts the common nodes that each quorum must use after exhausting its exclusive nodes. */
function flatIntersect(left: Expression, right: Expression, context: ProofContext): boolean {
  const leftNodes = nodeSetOf(left, context);
  const rightNodes = nodeSetOf(right, context);
  let common = 0;
  for (const node of leftNodes) if (rightNodes.has(node)) common += 1;
  const fromLeft = Math.max(0, neededOf(left) - (leftNodes.size - common));
  const fromRight = Math.max(0, neededOf(right) - (rightNodes.size - common));
  return fromLeft + fromRight > common;
}

function neededOf(expression: Expression): number {
  return expression.kind === 'node' ? 1 : expression.needed;
}

function nodeSetOf(expression: Expression, { nodeSets }: ProofContext): ReadonlySet<number> {
  const cached = nodeSets.get(expression);
  if (cached !== undefined) return cached;
  const leaves = expression.kind === 'node' ? [expression] : expression.children;
  const nodes = new Set(leaves.flatMap((leaf) => (leaf.kind === 'node' ? [leaf.node] : [])));
  nodeSets.set(expression, nodes);
  return nodes;
}
