/**
 * Lazily enumerates the minimal quorums of a duplicate-free expression, smallest first, then lexicographic.
 *
 * This order is preserved by union with a disjoint set, so the k best sets of a product come from the k best sets of
 * its factors (the lazy k-best enumeration of Huang and Chiang, "Better k-best parsing", IWPT 2005, section 4.4). A
 * threshold picks its children by descending votes, so a coalition that stops as soon as it has enough votes is minimal
 * and no set is generated twice. Leaves with equal votes form a single choice of j out of m, so 501 of 1,000 nodes
 * needs no work before the first quorum.
 *
 * Each set costs one step per node. A stream ends early if the budget runs out; check `budget.exhausted` to detect
 * this.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { type Expression, type NodeSet, type Threshold, votesOf } from '../expressions/expression.ts';
import { compareSets, joinDisjoint } from './node-sets.ts';
import { createPriorityQueue } from './priority-queue.ts';

/** Step cost of creating one threshold state, which accounts for its memory. */
const STATE_STEPS = 16;

export interface QuorumStream {
  /** The `index`-th quorum; undefined past the end. */
  readonly at: (index: number) => NodeSet | undefined;
}

/** `expression` must be duplicate-free. */
export function quorumStream(expression: Expression, budget: Budget): QuorumStream {
  return expression.kind === 'node' ? single([expression.node]) : thresholdStream(expression, budget);
}

const EMPTY_STREAM: QuorumStream = { at: () => undefined };
const EMPTY_SET = single([]);

function single(set: NodeSet): QuorumStream {
  return { at: (index) => (index === 0 ? set : undefined) };
}

function memoize(next: () => NodeSet | undefined): QuorumStream {
  const cache: NodeSet[] = [];
  let ended = false;
  return {
    at: (index) => {
      while (!ended && cache.length <= index) {
        const set = next();
        if (set === undefined) ended = true;
        else cache.push(set);
      }
      return cache[index];
    },
  };
}

/** Children with equal votes that are chosen together: a set of leaves, or a single non-leaf child. */
interface Group {
  readonly votes: number;
  readonly size: number;
  /** Streams the ways to choose j members. */
  readonly choose: (j: number) => QuorumStream;
}

function thresholdStream(threshold: Threshold, budget: Budget): QuorumStream {
  const groups = groupChildren(threshold, budget);
  const votesFrom = suffixSums(groups.map(({ votes, size }) => votes * size));
  const states = new Map<number, QuorumStream>();

  /** Coalitions of the groups from `index` on that supply `missing` votes. */
  const coalitions = (index: number, missing: number): QuorumStream => {
    if (missing <= 0) return EMPTY_SET;
    const group = groups[index];
    if (group === undefined || (votesFrom[index] ?? 0) < missing) return EMPTY_STREAM;
    const key = index * (threshold.needed + 1) + missing;
    const cached = states.get(key);
    if (cached !== undefined) return cached;
    if (!budget.spend(STATE_STEPS)) return EMPTY_STREAM;
    const maxTaken = Math.min(group.size, Math.ceil(missing / group.votes));
    const minTaken = Math.max(0, Math.ceil((missing - (votesFrom[index + 1] ?? 0)) / group.votes));
    const ways: QuorumStream[] = [];
    for (let j = minTaken; j <= maxTaken; j++) {
      ways.push(product(group.choose(j), () => coalitions(index + 1, missing - j * group.votes), budget));
    }
    const stream = merge(ways);
    states.set(key, stream);
    return stream;
  };
  return coalitions(0, threshold.needed);
}

/** Groups by descending votes; for equal votes, leaves come first. */
function groupChildren(threshold: Threshold, budget: Budget): Group[] {
  const byVotes = new Map<number, { leaves: number[]; others: Expression[] }>();
  threshold.children.forEach((child, index) => {
    const votes = votesOf(threshold, index);
    const entry = byVotes.get(votes) ?? { leaves: [], others: [] };
    byVotes.set(votes, entry);
    if (child.kind === 'node') entry.leaves.push(child.node);
    else entry.others.push(child);
  });
  const descending = [...byVotes].sort(([a], [b]) => b - a);
  return descending.flatMap(([votes, { leaves, others }]) => [
    ...(leaves.length === 0 ? [] : [leafGroup(votes, leaves, budget)]),
    ...others.map((child) => childGroup(votes, child, budget)),
  ]);
}

function leafGroup(votes: number, leaves: readonly number[], budget: Budget): Group {
  const sorted = [...leaves].sort((a, b) => a - b);
  const streams = new Map<number, QuorumStream>();
  return {
    votes,
    size: sorted.length,
    choose: (j) => {
      const stream = streams.get(j) ?? subsets(sorted, j, budget);
      streams.set(j, stream);
      return stream;
    },
  };
}

function childGroup(votes: number, child: Expression, budget: Budget): Group {
  const stream = quorumStream(child, budget);
  return { votes, size: 1, choose: (j) => (j === 0 ? EMPTY_SET : stream) };
}

/** The subsets of `size` nodes in lexicographic order. */
function subsets(nodes: readonly number[], size: number, budget: Budget): QuorumStream {
  if (size === 0) return EMPTY_SET;
  let positions: number[] | undefined;
  return memoize(() => {
    if (!budget.spend(size)) return undefined;
    positions =
      positions === undefined
        ? Array.from({ length: size }, (_, index) => index)
        : nextCombination(positions, nodes.length);
    return positions?.map((position) => nodes[position] ?? 0);
  });
}

/** Increments the last position that can advance, and resets the later positions to follow it consecutively. */
function nextCombination(positions: readonly number[], count: number): number[] | undefined {
  const size = positions.length;
  const moving = positions.findLastIndex((position, index) => position < count - size + index);
  if (moving < 0) return undefined;
  const base = positions[moving] ?? 0;
  return positions.map((position, index) => (index < moving ? position : base + 1 + index - moving));
}

/** Unions of a set from `left` and a set from `right`, whose nodes are disjoint. `right` is created lazily. */
function product(left: QuorumStream, makeRight: () => QuorumStream, budget: Budget): QuorumStream {
  let right: QuorumStream | undefined;
  const frontier = createPriorityQueue<Pair>((a, b) => compareSets(a.union, b.union));
  const enqueue = (l: number, r: number): void => {
    const first = left.at(l);
    right ??= makeRight();
    const second = first === undefined ? undefined : right.at(r);
    if (first === undefined || second === undefined || !budget.spend(first.length + second.length)) return;
    frontier.push({ union: joinDisjoint(first, second), left: l, right: r });
  };
  let started = false;
  return memoize(() => {
    if (!started) enqueue(0, 0);
    started = true;
    const best = frontier.pop();
    if (best === undefined) return undefined;
    enqueue(best.left, best.right + 1);
    if (best.right === 0) enqueue(best.left + 1, 0);
    return best.union;
  });
}

interface Pair {
  readonly union: NodeSet;
  readonly left: number;
  readonly right: number;
}

/** Merges sorted streams that have no set in common. */
function merge(streams: readonly QuorumStream[]): QuorumStream {
  if (streams.length === 1) return streams[0] ?? EMPTY_STREAM;
  const heads = createPriorityQueue<Head>((a, b) => compareSets(a.set, b.set));
  const enqueue = (stream: QuorumStream, index: number): void => {
    const set = stream.at(index);
    if (set !== undefined) heads.push({ set, stream, index });
  };
  let started = false;
  return memoize(() => {
    if (!started) for (const stream of streams) enqueue(stream, 0);
    started = true;
    const best = heads.pop();
    if (best === undefined) return undefined;
    enqueue(best.stream, best.index + 1);
    return best.set;
  });
}

interface Head {
  readonly set: NodeSet;
  readonly stream: QuorumStream;
  readonly index: number;
}

function suffixSums(values: readonly number[]): number[] {
  const sums = [...values, 0];
  for (let index = values.length - 1; index >= 0; index--) sums[index] = (sums[index + 1] ?? 0) + (values[index] ?? 0);
  return sums;
}
