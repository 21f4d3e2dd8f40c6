/**
 * Solves a commit-order problem exactly. It first guesses the version orders from a topological order that prefers
 * early completions; if the resulting graph is acyclic, the model holds, in linear time. Otherwise it propagates
 * constraints to a fixpoint (if one order of two writers closes a cycle, the other is forced), guesses again, and
 * branches on a pair that the guess got wrong. NP-complete in general (Papadimitriou 1979), so large or hard instances
 * end in `unknown`.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { formatThousands } from '../../../kernel/format-time.ts';
import { type Closure, closureOf, copyOf, extend, reaches } from './closure.ts';
import { type CommitProblem, someEdgeOfOrder } from './commit-order-problem.ts';
import { shortestCycleIn } from './cycle-search.ts';
import { EdgeList, INFERRED, RW, rowsOf, WW } from './edge-list.ts';
import { strongComponents } from './strong-components.ts';
import { topologicalOrder } from './topological-order.ts';

export type CommitOutcome =
  | { readonly verdict: 'holds' }
  /** The graph is cyclic after propagation ordered the writer pairs in `inferences`. */
  | {
      readonly verdict: 'violated';
      readonly edges: EdgeList;
      readonly cycle: readonly number[];
      readonly inferences: readonly WritePair[];
    }
  /** Every version order was refuted. */
  | { readonly verdict: 'violated'; readonly refuted: number; readonly pair: WritePair }
  | { readonly verdict: 'unknown'; readonly reason: string };

/** An ordered pair of transactions that write the same key. */
export interface WritePair {
  readonly key: number;
  readonly before: number;
  readonly after: number;
}

interface State {
  readonly closure: Closure;
  readonly edges: EdgeList;
  readonly open: readonly WritePair[];
  readonly inferences: WritePair[];
}

const NODES_MAX = 16_384;
const PAIRS_MAX = 2_000_000;
const DEPTH_MAX = 48;
/** Each level of branching holds its own closure. */
const CLOSURE_BYTES_MAX = 256 * 1024 * 1024;
/** Number of closure words that can be joined for the cost of one step. */
const WORDS_PER_STEP = 1024;

export function searchCommitOrder(problem: CommitProblem, budget: Budget): CommitOutcome {
  const { nodes, known } = problem;
  const components = strongComponents(known, rowsOf(known, nodes, ~0));
  if (components.cyclic.length > 0) {
    return {
      verdict: 'violated',
      edges: known,
      cycle: shortestCycleIn(known, nodes, components, budget),
      inferences: [],
    };
  }
  if (!budget.spend(nodes + known.count)) return { verdict: 'unknown', reason: budget.exhausted?.reason ?? '' };
  if (guess(problem, known) === undefined) return { verdict: 'holds' };
  if (nodes > NODES_MAX) return { verdict: 'unknown', reason: describeSizeLimit(problem) };
  const open = openPairs(problem);
  if (open === undefined)
    return {
      verdict: 'unknown',
      reason: `more than ${formatThousands(PAIRS_MAX)} pairs of writes have no known order`,
    };
  const closure = closureOf(known, nodes);
  if (closure === undefined) return { verdict: 'unknown', reason: 'the graph changed during the search' };
  const counter = { refuted: 0 };
  return solve(problem, { closure, edges: known, open, inferences: [] }, budget, counter, 0);
}

/** Converts the node limit to transactions, since some models use two nodes per transaction. */
function describeSizeLimit({ nodes, transactionOf }: CommitProblem): string {
  const count = new Set(transactionOf.filter((transaction) => transaction >= 0)).size;
  const limit = Math.floor((count * NODES_MAX) / nodes);
  return `the reads do not reveal the version order, and the search for it supports at most ${formatThousands(limit)} transactions, not ${formatThousands(count)}`;
}

function openPairs({ writers }: CommitProblem): WritePair[] | undefined {
  const pairs: WritePair[] = [];
  for (let key = 0; key < writers.length; key++) {
    const list = writers[key] ?? [];
    if (pairs.length + (list.length * (list.length - 1)) / 2 > PAIRS_MAX) return undefined;
    for (let i = 0; i < list.length; i++) {
      for (let j = i + 1; j < list.length; j++)
        pairs.push({ key, before: list[i] as number, after: list[j] as number });
    }
  }
  return pairs;
}

function solve(
  problem: CommitProblem,
  start: State,
  budget: Budget,
  counter: { refuted: number },
  depth: number,
): CommitOutcome {
  const propagated = propagate(problem, start, budget);
  if ('verdict' in propagated) return propagated;
  const suspects = guess(problem, propagated.edges);
  if (suspects === undefined) return { verdict: 'holds' };
  if (depth === DEPTH_MAX || (depth + 2) * start.closure.bits.byteLength > CLOSURE_BYTES_MAX)
    return {
      verdict: 'unknown',
      reason: `${propagated.open.length} pairs of writes are still undecided after ${depth} assumptions`,
    };
  const pair = pairToBranchOn(propagated.open, suspects);
  if (pair === undefined) return { verdict: 'unknown', reason: 'a guess failed with nothing left to decide' };
  for (const choice of [{ ...pair, before: pair.after, after: pair.before }, pair]) {
    const assumed = assume(problem, propagated, choice);
    const outcome = assumed === undefined ? undefined : solve(problem, assumed, budget, counter, depth + 1);
    if (outcome !== undefined && outcome.verdict !== 'violated') return outcome;
    counter.refuted++;
  }
  return { verdict: 'violated', refuted: counter.refuted, pair };
}

function assume(
  problem: CommitProblem,
  { closure, edges, open, inferences }: State,
  choice: WritePair,
): State | undefined {
  const state = {
    closure: copyOf(closure),
    edges: copyEdges(edges),
    open: open.filter((pair) => !isSamePair(pair, choice)),
    inferences: [...inferences],
  };
  return orderPair(problem, state, choice) ? state : undefined;
}

function isSamePair(one: WritePair, other: WritePair): boolean {
  const same = one.before === other.before && one.after === other.after;
  return one.key === other.key && (same || (one.before === other.after && one.after === other.before));
}

/** Orders every pair that has only one acyclic order, until a fixpoint. */
function propagate(problem: CommitProblem, start: State, budget: Budget): State | CommitOutcome {
  let state: State = { ...start, edges: copyEdges(start.edges), inferences: [...start.inferences] };
  const joinCost = Math.ceil(state.closure.bits.length / WORDS_PER_STEP);
  for (;;) {
    const open: WritePair[] = [];
    for (const pair of state.open) {
      if (!budget.spend()) return { verdict: 'unknown', reason: budget.exhausted?.reason ?? '' };
      const reverse = { key: pair.key, before: pair.after, after: pair.before };
      const forward = isPossible(problem, state.closure, pair);
      const backward = isPossible(problem, state.closure, reverse);
      const isForced = forward !== backward;
      if (isForced && !budget.spend(joinCost)) return { verdict: 'unknown', reason: budget.exhausted?.reason ?? '' };
      if (forward && backward) open.push(pair);
      else if (!forward && !backward) return contradiction(problem, state, pair, budget);
      else if (!orderPair(problem, state, forward ? pair : reverse))
        return cyclic(problem, state.edges, state.inferences, budget);
    }
    if (open.length === state.open.length) return state;
    state = { ...state, open };
  }
}

function isPossible(problem: CommitProblem, closure: Closure, { key, before, after }: WritePair): boolean {
  return !someEdgeOfOrder(problem, key, before, after, (from, to) => from === to || reaches(closure, to, from));
}

/** Adds the edges implied by ordering a pair. Returns false if the last added edge closes a cycle. */
function orderPair(problem: CommitProblem, state: State, pair: WritePair): boolean {
  const { key, before, after } = pair;
  const label = state.inferences.length;
  state.inferences.push(pair);
  return !someEdgeOfOrder(problem, key, before, after, (from, to, kind) => {
    // Redundant edges are kept too, because they shorten the reported cycles.
    state.edges.add(from, to, kind | INFERRED, label);
    if (reaches(state.closure, to, from)) return true;
    extend(state.closure, from, to);
    return false;
  });
}

/** Neither order of the pair is possible, so this reports the cycle that one of them closes. */
function contradiction(problem: CommitProblem, state: State, pair: WritePair, budget: Budget): CommitOutcome {
  orderPair(problem, state, pair);
  return cyclic(problem, state.edges, state.inferences, budget);
}

function cyclic(
  problem: CommitProblem,
  edges: EdgeList,
  inferences: readonly WritePair[],
  budget: Budget,
): CommitOutcome {
  const components = strongComponents(edges, rowsOf(edges, problem.nodes, ~0));
  return { verdict: 'violated', edges, cycle: shortestCycleIn(edges, problem.nodes, components, budget), inferences };
}

/**
 * Guesses the version orders from a topological order. Returns undefined if the resulting graph is acyclic, and
 * otherwise the guessed pairs that lie on a cycle.
 */
function guess(problem: CommitProblem, known: EdgeList): WritePair[] | undefined {
  const { nodes, writers, readers, writeNode, transactionOf, observations } = problem;
  const { operations } = observations.table.history;
  const priority = Float64Array.from(transactionOf, (t) => (t < 0 ? -1 : (operations[t]?.completed ?? Infinity)));
  const ranks = topologicalOrder(known, nodes, priority);
  const edges = copyEdges(known);
  const pairs: WritePair[] = [];
  const target = problem.axiom === 'prefix' ? writeNode : problem.readNode;
  for (let key = 0; key < writers.length; key++) {
    const order = [...(writers[key] ?? [])].sort((a, b) => rankOf(ranks, writeNode, a) - rankOf(ranks, writeNode, b));
    for (let index = 0; index + 1 < order.length; index++) {
      const before = order[index] as number;
      const after = order[index + 1] as number;
      const label = pairs.length;
      pairs.push({ key, before, after });
      edges.add(writeNode[before] as number, target[after] as number, WW | INFERRED, label);
      for (const reader of readers[key]?.get(before) ?? []) {
        if (reader !== after)
          edges.add(problem.readNode[reader] as number, writeNode[after] as number, RW | INFERRED, label);
        // A reader that is also the next writer is already ordered by its own write.
      }
    }
  }
  return guessedOnCycle(edges, nodes, known.count, pairs);
}

function guessedOnCycle(
  edges: EdgeList,
  nodes: number,
  knownCount: number,
  pairs: readonly WritePair[],
): WritePair[] | undefined {
  const components = strongComponents(edges, rowsOf(edges, nodes, ~0));
  if (components.cyclic.length === 0) return undefined;
  const onCycle = new Set<WritePair>();
  for (let e = knownCount; e < edges.count; e++) {
    if (components.of[edges.from[e] as number] !== components.of[edges.to[e] as number]) continue;
    const pair = pairs[edges.label[e] as number];
    if (pair !== undefined) onCycle.add(pair);
  }
  return [...onCycle];
}

function rankOf(ranks: Int32Array, writeNode: Int32Array, t: number): number {
  return ranks[writeNode[t] as number] as number;
}

/** Prefers a suspect pair. If all are already ordered, falls back to an open pair on the same key. */
function pairToBranchOn(open: readonly WritePair[], suspects: readonly WritePair[]): WritePair | undefined {
  const first = suspects.find((pair) => open.some((other) => isSamePair(pair, other)));
  if (first !== undefined) return first;
  const keys = new Set(suspects.map(({ key }) => key));
  return open.find(({ key }) => keys.has(key)) ?? open[0];
}

function copyEdges(list: EdgeList): EdgeList {
  const copy = new EdgeList();
  copy.count = list.count;
  copy.from = list.from.slice();
  copy.to = list.to.slice();
  copy.kind = list.kind.slice();
  copy.label = list.label.slice();
  return copy;
}
