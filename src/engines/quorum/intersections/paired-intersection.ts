/**
 * Computes in closed form the minimum overlap between quorums of two trees of the same shape.
 *
 * Two leaves of the same node overlap in that node. Two thresholds that need r and w of n children, where corresponding
 * children cover the same nodes, must have at least r + w - n children in common; the children with the smallest
 * overlap are chosen. With votes, a knapsack over both tallies selects the common children. Flat thresholds over
 * different node sets use their exclusive nodes first.
 *
 * Runs in linear time, apart from the sort and the knapsack.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { type Expression, isDuplicateFree, type NodeSet, nodesOf, votesOf } from '../expressions/expression.ts';
import { sortedNodes } from '../quorums/node-sets.ts';
import { minimizeQuorum, smallestQuorum } from '../quorums/smallest-quorum.ts';

const KNAPSACK_CELLS_MAX = 2_000_000;
const KNAPSACK_CELLS_PER_STEP = 4;

/** Returns one quorum of each tree, or undefined if the shapes differ, a node repeats, or the budget runs out. */
export function pairedIntersection(
  left: Expression,
  right: Expression,
  budget: Budget,
): { readonly left: NodeSet; readonly right: NodeSet } | undefined {
  if (!isDuplicateFree(left) || !isDuplicateFree(right)) return undefined;
  const pair = minOverlapPair(left, right, budget) ?? flatPair(left, right);
  if (pair === undefined) return undefined;
  return {
    left: minimizeQuorum(left, sortedNodes(pair.left)),
    right: minimizeQuorum(right, sortedNodes(pair.right)),
  };
}

interface Pair {
  readonly left: readonly number[];
  readonly right: readonly number[];
  readonly shared: number;
}

function minOverlapPair(left: Expression, right: Expression, budget: Budget): Pair | undefined {
  if (!budget.spend()) return undefined;
  if (left.kind === 'node' || right.kind === 'node') {
    const isSame = left.kind === 'node' && right.kind === 'node' && left.node === right.node;
    return isSame ? { left: [left.node], right: [right.node], shared: 1 } : undefined;
  }
  if (left.children.length !== right.children.length) return undefined;
  const members: ChildPair[] = [];
  for (const [index, child] of left.children.entries()) {
    const counterpart = right.children[index];
    const both = counterpart === undefined ? undefined : minOverlapPair(child, counterpart, budget);
    if (counterpart === undefined || both === undefined) return undefined;
    members.push({
      left: child,
      right: counterpart,
      both,
      leftVotes: votesOf(left, index),
      rightVotes: votesOf(right, index),
    });
  }
  const assignments =
    left.votes === undefined && right.votes === undefined
      ? assignChildren(members, left.needed, right.needed)
      : assignWeightedChildren(members, left.needed, right.needed, budget);
  return assignments === undefined ? undefined : assemble(members, assignments, budget);
}

interface ChildPair {
  readonly left: Expression;
  readonly right: Expression;
  /** The quorums of the two children with minimum overlap. */
  readonly both: Pair;
  readonly leftVotes: number;
  readonly rightVotes: number;
}

type Assignment = 'none' | 'left' | 'right' | 'both';

/** Assigns the r + w - n children with the smallest overlap to both quorums, and splits the rest between the two. */
function assignChildren(members: readonly ChildPair[], leftNeeded: number, rightNeeded: number): Assignment[] {
  const shared = Math.max(0, leftNeeded + rightNeeded - members.length);
  const order = [...members.keys()].sort((a, b) => (members[a]?.both.shared ?? 0) - (members[b]?.both.shared ?? 0));
  const assignments: Assignment[] = members.map(() => 'none');
  for (const [rank, member] of order.entries()) {
    if (rank < shared) assignments[member] = 'both';
    else if (rank < leftNeeded) assignments[member] = 'left';
    else if (rank < leftNeeded + rightNeeded - shared) assignments[member] = 'right';
  }
  return assignments;
}

const ASSIGNMENTS: readonly Assignment[] = ['none', 'left', 'right', 'both'];

/** minOverlap[l][r] is the minimum overlap with l votes still missing on the left and r on the right. */
function assignWeightedChildren(
  members: readonly ChildPair[],
  leftNeeded: number,
  rightNeeded: number,
  budget: Budget,
): Assignment[] | undefined {
  const width = rightNeeded + 1;
  const cells = (leftNeeded + 1) * width;
  const work = cells * members.length;
  if (work > KNAPSACK_CELLS_MAX || !budget.spend(1 + Math.floor(work / KNAPSACK_CELLS_PER_STEP))) return undefined;
  let minOverlap = new Float64Array(cells).fill(Number.POSITIVE_INFINITY);
  minOverlap[cells - 1] = 0;
  const backPointers = members.map(() => new Int32Array(cells).fill(-1));
  for (const [index, member] of members.entries()) {
    const next = new Float64Array(cells).fill(Number.POSITIVE_INFINITY);
    for (let cell = 0; cell < cells; cell++) {
      const before = minOverlap[cell] ?? Number.POSITIVE_INFINITY;
      if (before === Number.POSITIVE_INFINITY) continue;
      for (const [code, assignment] of ASSIGNMENTS.entries()) {
        const { cell: after, shared } = move(member, assignment, cell, width);
        if (before + shared >= (next[after] ?? 0)) continue;
        next[after] = before + shared;
        const backPointer = backPointers[index];
        if (backPointer !== undefined) backPointer[after] = cell * ASSIGNMENTS.length + code;
      }
    }
    minOverlap = next;
  }
  return backtrack(backPointers);
}

function move(
  member: ChildPair,
  assignment: Assignment,
  cell: number,
  width: number,
): { cell: number; shared: number } {
  const takesLeft = assignment === 'left' || assignment === 'both';
  const takesRight = assignment === 'right' || assignment === 'both';
  const left = Math.max(0, Math.floor(cell / width) - (takesLeft ? member.leftVotes : 0));
  const right = Math.max(0, (cell % width) - (takesRight ? member.rightVotes : 0));
  return { cell: left * width + right, shared: assignment === 'both' ? member.both.shared : 0 };
}

function backtrack(backPointers: readonly Int32Array[]): Assignment[] {
  const assignments: Assignment[] = backPointers.map(() => 'none');
  let cell = 0;
  for (let index = backPointers.length - 1; index >= 0; index--) {
    const backPointer = backPointers[index]?.[cell] ?? 0;
    assignments[index] = ASSIGNMENTS[backPointer % ASSIGNMENTS.length] ?? 'none';
    cell = Math.floor(backPointer / ASSIGNMENTS.length);
  }
  return assignments;
}

/** A child that is assigned to only one side contributes any of its quorums. */
function assemble(members: readonly ChildPair[], assignments: readonly Assignment[], budget: Budget): Pair | undefined {
  const left: number[] = [];
  const right: number[] = [];
  let shared = 0;
  for (const [index, member] of members.entries()) {
    const assignment = assignments[index];
    if (assignment === 'both') {
      left.push(...member.both.left);
      right.push(...member.both.right);
      shared += member.both.shared;
    } else if (assignment === 'left' || assignment === 'right') {
      const alone = smallestQuorum(assignment === 'left' ? member.left : member.right, () => 1, budget);
      if (alone === undefined) return undefined;
      (assignment === 'left' ? left : right).push(...alone.nodes);
    }
  }
  return { left, right, shared };
}

/** For thresholds directly over nodes, possibly different sets: each quorum uses its exclusive nodes first. */
function flatPair(left: Expression, right: Expression): Omit<Pair, 'shared'> | undefined {
  if (!isFlat(left) || !isFlat(right)) return undefined;
  const leftNodes = nodesOf(left);
  const rightNodes = nodesOf(right);
  const inLeft = new Set(leftNodes);
  const inRight = new Set(rightNodes);
  const common = leftNodes.filter((node) => inRight.has(node));
  const ownLeft = leftNodes.filter((node) => !inRight.has(node));
  const ownRight = rightNodes.filter((node) => !inLeft.has(node));
  const takenLeft = [...ownLeft, ...common].slice(0, neededOf(left));
  const takenRight = [...ownRight, ...common.toReversed()].slice(0, neededOf(right));
  return { left: takenLeft, right: takenRight };
}

function isFlat(expression: Expression): boolean {
  return (
    expression.kind === 'node' ||
    (expression.votes === undefined && expression.children.every(({ kind }) => kind === 'node'))
  );
}

function neededOf(expression: Expression): number {
  return expression.kind === 'node' ? 1 : expression.needed;
}
