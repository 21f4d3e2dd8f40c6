/**
 * Enumerates the f-resilient contact sets: sets that remain quorums after any f nodes are removed.
 *
 * A set contains a quorum iff it intersects every minimal quorum T of the dual, so it survives f removals iff it has at
 * least f + 1 nodes in every T: a multicover of the dual's quorums. Minimal covers suffice for load and network, but
 * not for latency, because adding a fast node to a minimal cover can complete a quorum sooner. A set with latency t is
 * then useful iff it is minimal among the covers whose nodes with latency at most t contain a quorum, that is,
 * intersect every T. Covers are therefore enumerated once per distinct latency.
 *
 * The search branches on including or excluding a node; it is exponential in the worst case and bounded by the budget.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { dual } from '../expressions/dual.ts';
import { type Expression, type NodeSet, nodesOf, votesOf } from '../expressions/expression.ts';
import { minimalQuorums } from '../quorums/minimal-quorums.ts';
import { compareSets } from '../quorums/node-sets.ts';

const DUAL_QUORUMS_MAX = 5_000;

export interface ContactSet {
  readonly nodes: NodeSet;
  /** Response time of the fastest quorum in the set; 0 if latency is ignored. */
  readonly latencyMs: number;
}

export interface ResilientSetsOptions {
  readonly failures: number;
  /** Response time of each node; undefined if latency is ignored. */
  readonly latencyOf: ((node: number) => number) | undefined;
  readonly limit: number;
  readonly budget: Budget;
}

/** Returns all useful contact sets, or undefined if the limit or the budget is exceeded. */
export function resilientSets(
  expression: Expression,
  { failures, latencyOf, limit, budget }: ResilientSetsOptions,
): readonly ContactSet[] | undefined {
  const { quorums, complete } = minimalQuorums(dual(expression), { limit: DUAL_QUORUMS_MAX, budget });
  if (!complete) return undefined;
  const nodes = nodesOf(expression);
  const all = quorums.map((within) => ({ within, demand: failures + 1 }));
  if (latencyOf === undefined)
    return minimalCovers(nodes, all, limit, budget)?.map((set) => ({ nodes: set, latencyMs: 0 }));
  const sets: ContactSet[] = [];
  for (const latencyMs of [...new Set(nodes.map(latencyOf))].sort((a, b) => a - b)) {
    const inTime = quorums.map((within) => ({
      within: within.filter((node) => latencyOf(node) <= latencyMs),
      demand: 1,
    }));
    const covers = minimalCovers(nodes, [...all, ...inTime], limit - sets.length, budget);
    if (covers === undefined) return undefined;
    // Faster sets were already found at their own latency.
    const exact = covers.filter((set) => latencyOfSet(expression, set, latencyOf) === latencyMs);
    sets.push(...exact.map((set) => ({ nodes: set, latencyMs })));
  }
  return sets;
}

/** Response time of the fastest quorum within `nodes`. */
export function latencyOfSet(expression: Expression, nodes: NodeSet, latencyOf: (node: number) => number): number {
  const members = new Set(nodes);
  const timeOf = (part: Expression): number => {
    if (part.kind === 'node') return members.has(part.node) ? latencyOf(part.node) : Number.POSITIVE_INFINITY;
    const responses = part.children.map((child, index) => ({ time: timeOf(child), votes: votesOf(part, index) }));
    let missing = part.needed;
    for (const { time, votes } of responses.sort((a, b) => a.time - b.time)) {
      missing -= votes;
      if (missing <= 0) return time;
    }
    return Number.POSITIVE_INFINITY;
  };
  return timeOf(expression);
}

interface Demand {
  readonly within: NodeSet;
  readonly demand: number;
}

/** Every minimal set that has at least `demand` nodes in each `within` set. */
function minimalCovers(
  nodes: NodeSet,
  demands: readonly Demand[],
  limit: number,
  budget: Budget,
): readonly NodeSet[] | undefined {
  const missing = demands.map(({ demand }) => demand);
  const open = demands.map(({ within }) => within.length);
  if (missing.some((count, index) => count > (open[index] ?? 0))) return [];
  const demandsOf = new Map(nodes.map((node) => [node, [] as number[]]));
  demands.forEach(({ within }, index) => {
    for (const node of within) demandsOf.get(node)?.push(index);
  });
  const state = new Map<number, 'in' | 'out'>();
  const covers: NodeSet[] = [];

  /** Applies (sign 1) or undoes (sign -1) a decision. Returns false if a demand can no longer be met. */
  const decide = (node: number, choice: 'in' | 'out', sign: 1 | -1): boolean => {
    if (sign === 1) state.set(node, choice);
    else state.delete(node);
    let isPossible = true;
    for (const index of demandsOf.get(node) ?? []) {
      open[index] = (open[index] ?? 0) - sign;
      if (choice === 'in') missing[index] = (missing[index] ?? 0) - sign;
      if ((missing[index] ?? 0) > (open[index] ?? 0)) isPossible = false;
    }
    return isPossible;
  };
  const isNeeded = (node: number): boolean => (demandsOf.get(node) ?? []).some((index) => (missing[index] ?? 0) >= 0);
  const areAllNeeded = (): boolean => [...state].every(([node, choice]) => choice === 'out' || isNeeded(node));

  const search = (): boolean => {
    if (!budget.spend(1 + (demands.length >> 1))) return false;
    const tight = tightest(missing, open);
    if (tight < 0) {
      covers.push([...state].flatMap(([node, choice]) => (choice === 'in' ? [node] : [])).sort((a, b) => a - b));
      return covers.length <= limit;
    }
    const node = demands[tight]?.within.find((candidate) => !state.has(candidate)) ?? -1;
    for (const choice of ['in', 'out'] as const) {
      const shouldContinue = decide(node, choice, 1) && areAllNeeded() ? search() : true;
      decide(node, choice, -1);
      if (!shouldContinue) return false;
    }
    return true;
  };
  return search() ? covers.sort(compareSets) : undefined;
}

/** Index of the unmet demand with the least slack; -1 if all are met. */
function tightest(missing: readonly number[], open: readonly number[]): number {
  let best = -1;
  let minSlack = Number.POSITIVE_INFINITY;
  missing.forEach((count, index) => {
    const slack = (open[index] ?? 0) - count;
    if (count > 0 && slack < minSlack) {
      best = index;
      minSlack = slack;
    }
  });
  return best;
}
