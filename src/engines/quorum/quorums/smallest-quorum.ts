/**
 * Finds a minimum-weight quorum: for example the smallest (all weights 1), the cheapest at given prices, or the quorum
 * with the least overlap with a set (weight 1 inside, 0 outside).
 *
 * Children with disjoint nodes are solved separately and the cheapest are chosen; an OR takes its cheapest child. If an
 * OR of node sets is ANDed with another condition (a full row and one node of every row), each set is tried in turn,
 * with its nodes charged once and then weighted 0. Only the remaining overlapping children need a search: a pass over
 * the tree yields a lower bound (a node's weight is split across its occurrences) and a feasible quorum (the nodes that
 * the pass chose), and branch and bound on including or excluding a node closes the gap. The problem generalizes
 * minimum hitting set.
 *
 * Weights are non-negative; Infinity forbids a node.
 */
import type { Budget } from '../../../kernel/budget.ts';
import {
  allOf,
  type Expression,
  isDuplicateFree,
  isSatisfied,
  type NodeSet,
  nodesOf,
  type Threshold,
} from '../expressions/expression.ts';
import { areIndependent } from '../expressions/independence.ts';
import { absorb } from './absorption.ts';
import { type Choice, cheapestCoalition } from './cheapest-coalition.ts';
import { sortedNodes } from './node-sets.ts';

const TOLERANCE = 1e-9;

export interface WeightedQuorum {
  readonly nodes: NodeSet;
  readonly weight: number;
}

type WeightOf = (node: number) => number;

/** Undefined when the budget ran out, or when every quorum needs a forbidden node. */
export function smallestQuorum(expression: Expression, weightOf: WeightOf, budget: Budget): WeightedQuorum | undefined {
  const hasNoDuplicates = isDuplicateFree(expression);
  const best = hasNoDuplicates ? relax(expression, weightOf, budget) : solve(expression, weightOf, budget);
  if (best === undefined || best.weight === Number.POSITIVE_INFINITY) return undefined;
  const nodes = sortedNodes(new Set(best.leaves));
  // With repeated nodes, zero-weight nodes may be redundant.
  const mayBeRedundant = !hasNoDuplicates && nodes.some((node) => weightOf(node) === 0);
  return { nodes: mayBeRedundant ? minimizeQuorum(expression, nodes) : nodes, weight: best.weight };
}

/** A one-pass lower bound on the quorum weight, exact if no node repeats. Returns undefined if the budget runs out. */
export function weightLowerBound(expression: Expression, weightOf: WeightOf, budget: Budget): number | undefined {
  const occurrences = countOccurrences(expression);
  return relax(expression, (node) => weightOf(node) / (occurrences.get(node) ?? 1), budget)?.weight;
}

/** Removes redundant nodes from a quorum, starting with the last. */
export function minimizeQuorum(expression: Expression, quorum: NodeSet): NodeSet {
  const kept = new Set(quorum);
  for (const node of quorum.toReversed()) {
    kept.delete(node);
    if (!isSatisfied(expression, (candidate) => kept.has(candidate))) kept.add(node);
  }
  return quorum.filter((node) => kept.has(node));
}

const IMPOSSIBLE: Choice = { weight: Number.POSITIVE_INFINITY, leaves: [] };

function solve(expression: Expression, weightOf: WeightOf, budget: Budget): Choice | undefined {
  if (expression.kind === 'node') return solveLeaf(expression.node, weightOf, budget);
  const isAnyOf = expression.needed === 1;
  if (!isAnyOf && !areIndependent(expression)) {
    const anyOfParts = absorb(expression);
    if (anyOfParts !== undefined) return solve(anyOfParts, weightOf, budget);
    const split = splitBySets(expression);
    return split === undefined
      ? branchAndBound(expression, weightOf, budget)
      : cheapestWithSet(split, weightOf, budget);
  }
  const choices = solveChildren(expression, (child) => solve(child, weightOf, budget));
  return choices === undefined ? undefined : cheapestCoalition(expression, choices, budget);
}

interface Split {
  /** Alternative node sets, one of which must be included. */
  readonly sets: readonly NodeSet[];
  /** The remaining condition, in which branches that are required together have disjoint nodes. */
  readonly rest: Expression;
}

function splitBySets({ needed, children, votes }: Threshold): Split | undefined {
  if (votes !== undefined || needed !== children.length) return undefined;
  for (const index of firstOverlap(children)) {
    const child = children[index] as Expression;
    if (child.kind === 'node' || child.votes !== undefined || child.needed !== 1) continue;
    if (!child.children.every(isOneSet)) continue;
    const rest = allOf(children.toSpliced(index, 1));
    if (isSeparable(rest)) return { sets: child.children.map(nodesOf), rest };
  }
  return undefined;
}

/** The indices of two children that share a node. The others can be independent only without one of these. */
function firstOverlap(children: readonly Expression[]): readonly number[] {
  const owners = new Map<number, number>();
  for (const [index, child] of children.entries()) {
    for (const node of nodesOf(child)) {
      const owner = owners.get(node) ?? index;
      if (owner !== index) return [owner, index];
      owners.set(node, index);
    }
  }
  return [];
}

/** True if the expression is a node or an AND of nodes. */
function isOneSet(part: Expression): boolean {
  if (part.kind === 'node') return true;
  return part.votes === undefined && part.needed === part.children.length && part.children.every(isOneSet);
}

function isSeparable(expression: Expression): boolean {
  if (expression.kind === 'node') return true;
  return (expression.needed === 1 || areIndependent(expression)) && expression.children.every(isSeparable);
}

function cheapestWithSet({ sets, rest }: Split, weightOf: WeightOf, budget: Budget): Choice | undefined {
  let best = IMPOSSIBLE;
  for (const set of sets) {
    const paid = new Set(set);
    const others = solve(rest, (node) => (paid.has(node) ? 0 : weightOf(node)), budget);
    if (others === undefined) return undefined;
    const weight = set.reduce((sum, node) => sum + weightOf(node), others.weight);
    if (weight < best.weight) best = { weight, leaves: [...set, ...others.leaves] };
  }
  return best;
}

function solveLeaf(node: number, weightOf: WeightOf, budget: Budget): Choice | undefined {
  return budget.spend() ? { weight: weightOf(node), leaves: [node] } : undefined;
}

function solveChildren(
  { children }: Threshold,
  solveChild: (child: Expression) => Choice | undefined,
): readonly Choice[] | undefined {
  const choices: Choice[] = [];
  for (const child of children) {
    const choice = solveChild(child);
    if (choice === undefined) return undefined;
    choices.push(choice);
  }
  return choices;
}

/** Solves the relaxation in which every leaf is charged separately. Exact if no node repeats. */
function relax(expression: Expression, shareOf: WeightOf, budget: Budget): Choice | undefined {
  if (expression.kind === 'node') return solveLeaf(expression.node, shareOf, budget);
  const choices = solveChildren(expression, (child) => relax(child, shareOf, budget));
  return choices === undefined ? undefined : cheapestCoalition(expression, choices, budget);
}

/** Depth-first search. An included node is charged once and then has weight 0. */
function branchAndBound(expression: Expression, weightOf: WeightOf, budget: Budget): Choice | undefined {
  const occurrences = countOccurrences(expression);
  const decisions: Decisions = new Map();
  const isInteger = [...occurrences.keys()].every((node) => Number.isInteger(weightOf(node)));
  const share = (node: number): number => {
    const decision = decisions.get(node);
    if (decision === undefined) return weightOf(node) / (occurrences.get(node) ?? 1);
    return decision === 'in' ? 0 : Number.POSITIVE_INFINITY;
  };
  let best = IMPOSSIBLE;
  let isOutOfBudget = false;

  const explore = (paid: number): void => {
    const relaxed = relax(expression, share, budget);
    if (relaxed === undefined) isOutOfBudget = true;
    if (relaxed === undefined || isOutOfBudget) return;
    const bound = tightened(paid + relaxed.weight, isInteger);
    if (!isBelow(bound, best.weight)) return;
    const nodes = sortedNodes(new Set(relaxed.leaves));
    const weight = nodes.reduce((sum, node) => sum + weightOf(node), 0);
    if (isBelow(weight, best.weight)) best = { weight, leaves: nodes };
    const branching = branchingNode(relaxed.leaves, weightOf, occurrences, decisions);
    if (branching === undefined || !isBelow(bound, best.weight)) return;
    decisions.set(branching, 'in');
    explore(paid + weightOf(branching));
    decisions.set(branching, 'out');
    explore(paid);
    decisions.delete(branching);
  };
  explore(0);
  return isOutOfBudget ? undefined : best;
}

type Decisions = Map<number, 'in' | 'out'>;

function countOccurrences(expression: Expression, counts: Map<number, number> = new Map()): Map<number, number> {
  if (expression.kind === 'node') counts.set(expression.node, (counts.get(expression.node) ?? 0) + 1);
  else for (const child of expression.children) countOccurrences(child, counts);
  return counts;
}

/** True if `weight` is below `best` by more than rounding error. */
function isBelow(weight: number, best: number): boolean {
  return best === Number.POSITIVE_INFINITY ? weight < best : weight < best * (1 - TOLERANCE);
}

function tightened(bound: number, isInteger: boolean): number {
  return isInteger ? Math.ceil(bound * (1 - TOLERANCE)) : bound;
}

/** The undecided node that the relaxation undercharges most; branching on it improves the bound most. */
function branchingNode(
  leaves: readonly number[],
  weightOf: WeightOf,
  occurrences: ReadonlyMap<number, number>,
  decisions: Decisions,
): number | undefined {
  const used = new Map<number, number>();
  for (const node of leaves) if (!decisions.has(node)) used.set(node, (used.get(node) ?? 0) + 1);
  let bestNode: number | undefined;
  let maxShortfall = 0;
  for (const [node, count] of used) {
    const shortfall = weightOf(node) * (1 - count / (occurrences.get(node) ?? 1));
    if (shortfall > maxShortfall) {
      bestNode = node;
      maxShortfall = shortfall;
    }
  }
  return bestNode;
}
