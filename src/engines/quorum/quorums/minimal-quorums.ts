/**
 * Lists and counts the minimal quorums of an expression.
 *
 * Without repeated nodes, quorums come from an ordered lazy enumeration (`quorum-stream.ts`) and are counted in closed
 * form: elementary symmetric sums of the children's counts, generalized to votes. With repeated nodes, they are
 * expanded with absorption (`quorum-expansion.ts`); if the expansion exceeds its limits, the listing is partial and
 * marked incomplete.
 */
import { type Budget, stepBudget, subBudget } from '../../../kernel/budget.ts';
import { type Expression, isDuplicateFree, type NodeSet, type Threshold, votesOf } from '../expressions/expression.ts';
import { areIndependent } from '../expressions/independence.ts';
import { compareSets, sortedNodes } from './node-sets.ts';
import { expandQuorums } from './quorum-expansion.ts';
import { quorumStream } from './quorum-stream.ts';
import { minimizeQuorum } from './smallest-quorum.ts';

/** Step limit for the expansion. If the expansion fails, the remaining budget goes to a partial listing. */
const EXPANSION_STEPS = 1_500_000;
/** A stream nests a few calls per threshold, and more of them would overflow the stack. */
const STREAM_THRESHOLDS_MAX = 1_000;
const COUNT_STEPS = 1_000_000;
const COUNT_CELLS_MAX = 2_000_000;

export interface QuorumListing {
  /** Smallest first, then lexicographic. */
  readonly quorums: readonly NodeSet[];
  /** True if the list is exhaustive. A partial list holds the first quorums in order, unless the expansion failed. */
  readonly complete: boolean;
}

export interface ListingOptions {
  /** Maximum number of quorums to list. */
  readonly limit: number;
  readonly budget: Budget;
}

/** Returns at least one quorum, regardless of the budget. */
export function minimalQuorums(expression: Expression, { limit, budget }: ListingOptions): QuorumListing {
  if (isDuplicateFree(expression)) return listFromStream(expression, limit, budget);
  const all = expandQuorums(expression, subBudget(budget, EXPANSION_STEPS));
  if (all !== undefined) return { quorums: all.slice(0, limit), complete: all.length <= limit };
  return { quorums: someQuorums(expression, limit, budget), complete: false };
}

function listFromStream(expression: Expression, limit: number, budget: Budget): QuorumListing {
  const stream = quorumStream(expression, budget);
  const quorums: NodeSet[] = [];
  for (;;) {
    const quorum = stream.at(quorums.length);
    if (quorum === undefined && budget.exhausted !== undefined) {
      return { quorums: quorums.length > 0 ? quorums : [anyQuorum(expression)], complete: false };
    }
    if (quorum === undefined) return { quorums, complete: true };
    if (quorums.length === limit) return { quorums, complete: false };
    quorums.push(quorum);
  }
}

/** Finds minimal quorums by treating every leaf as a distinct node. */
function someQuorums(expression: Expression, limit: number, budget: Budget): readonly NodeSet[] {
  if (thresholdsIn(expression) > STREAM_THRESHOLDS_MAX) return [anyQuorum(expression)];
  const { tree, nodeOfLeaf } = separateLeaves(expression);
  const stream = quorumStream(tree, budget);
  const found = new Map<string, NodeSet>();
  for (let index = 0; found.size < limit; index++) {
    const leaves = stream.at(index);
    if (leaves === undefined) break;
    const nodes = sortedNodes(new Set(leaves.map((leaf) => nodeOfLeaf[leaf] ?? 0)));
    if (!budget.spend(nodes.length * nodeOfLeaf.length)) break;
    const quorum = minimizeQuorum(expression, nodes);
    found.set(quorum.join(), quorum);
  }
  return found.size === 0 ? [anyQuorum(expression)] : [...found.values()].sort(compareSets);
}

function thresholdsIn(expression: Expression): number {
  return expression.kind === 'node' ? 0 : expression.children.reduce((sum, child) => sum + thresholdsIn(child), 1);
}

/** Copies the tree with a distinct node at every leaf. */
function separateLeaves(expression: Expression): { tree: Expression; nodeOfLeaf: readonly number[] } {
  const nodeOfLeaf: number[] = [];
  const separate = (part: Expression): Expression =>
    part.kind === 'node'
      ? { kind: 'node', node: nodeOfLeaf.push(part.node) - 1 }
      : { ...part, children: part.children.map(separate) };
  return { tree: separate(expression), nodeOfLeaf };
}

/** Greedily builds a minimal quorum from the children with the most votes. */
function anyQuorum(expression: Expression): NodeSet {
  return minimizeQuorum(expression, sortedNodes(new Set(greedyLeaves(expression))));
}

function greedyLeaves(expression: Expression): readonly number[] {
  if (expression.kind === 'node') return [expression.node];
  const byVotes = expression.children
    .map((child, index) => ({ child, votes: votesOf(expression, index) }))
    .sort((a, b) => b.votes - a.votes);
  const leaves: number[] = [];
  let missing = expression.needed;
  for (const { child, votes } of byVotes) {
    if (missing <= 0) break;
    missing -= votes;
    leaves.push(...greedyLeaves(child));
  }
  return leaves;
}

/** Returns undefined if counting exceeds the step limit. */
export function countMinimalQuorums(expression: Expression, steps = COUNT_STEPS): bigint | undefined {
  return count(expression, stepBudget(steps));
}

function count(expression: Expression, budget: Budget): bigint | undefined {
  if (expression.kind === 'node') return 1n;
  if (!areIndependent(expression)) {
    const all = expandQuorums(expression, budget);
    return all === undefined ? undefined : BigInt(all.length);
  }
  const counts: bigint[] = [];
  for (const child of expression.children) {
    const childCount = count(child, budget);
    if (childCount === undefined) return undefined;
    counts.push(childCount);
  }
  return countCoalitions(expression, counts);
}

/**
 * Sums, over the minimal coalitions, the product of their members' counts. Members with equal votes and count are
 * grouped with a binomial coefficient. Groups are taken by descending votes, so a coalition ends as soon as it reaches
 * the threshold.
 */
function countCoalitions(threshold: Threshold, counts: readonly bigint[]): bigint | undefined {
  const { needed } = threshold;
  const groups = groupEqual(threshold, counts);
  if (groups.length * needed > COUNT_CELLS_MAX) return undefined;
  let ways = new Map<number, bigint>([[needed, 1n]]);
  let total = 0n;
  for (const { votes, count, size } of groups) {
    const next = new Map<number, bigint>();
    for (const [missing, before] of ways) {
      const maxTaken = Math.min(size, Math.ceil(missing / votes));
      let chosen = before;
      for (let j = 0; j <= maxTaken; j++) {
        const remaining = missing - j * votes;
        if (remaining <= 0) total += chosen;
        else next.set(remaining, (next.get(remaining) ?? 0n) + chosen);
        chosen = (chosen * BigInt(size - j) * count) / BigInt(j + 1);
      }
    }
    ways = next;
  }
  return total;
}

interface EqualMembers {
  readonly votes: number;
  readonly count: bigint;
  readonly size: number;
}

function groupEqual(threshold: Threshold, counts: readonly bigint[]): EqualMembers[] {
  const groups = new Map<string, EqualMembers>();
  counts.forEach((count, index) => {
    const votes = votesOf(threshold, index);
    const key = `${votes} ${count}`;
    groups.set(key, { votes, count, size: (groups.get(key)?.size ?? 0) + 1 });
  });
  return [...groups.values()].sort((a, b) => b.votes - a.votes);
}
