/**
 * Finds the shortest cycle of each of Adya's classes in a strongly connected component, by breadth-first search from
 * every edge that the class requires back to its source. The classes differ in the edges they allow: only ww (G0), ww
 * and wr (G1c), exactly one rw (G-single), no two adjacent rw (G-nonadjacent, which snapshot isolation forbids), or any
 * (G2-item). Each class is searched with data dependencies only, then with process order, then with real time.
 *
 * Quadratic in the edges of a component. If the budget of a class runs out, the shortest cycle so far is returned.
 */
import { type Budget, stepBudget, subBudget } from '../../../kernel/budget.ts';
import type { CycleAnomaly } from './anomaly.ts';
import { EdgeList, PROCESS, REALTIME, type Rows, RW, rowsOf, WR, WW } from './edge-list.ts';
import { type Components, strongComponents } from './strong-components.ts';

interface CycleShape {
  /** The kind of edge that the search starts from. */
  readonly through: number;
  /** The kinds of edges allowed on the path back. */
  readonly back: number;
  readonly isNonadjacent: boolean;
}

interface CycleClass extends CycleShape {
  readonly name: 'G0' | 'G1c' | 'G-single-item' | 'G-nonadjacent-item' | 'G2-item';
  /** This class is redundant once a cycle of any of these classes has been found. */
  readonly impliedBy: readonly string[];
}

const CLASSES: readonly CycleClass[] = [
  { name: 'G0', through: WW, back: WW, isNonadjacent: false, impliedBy: ['G0'] },
  { name: 'G1c', through: WR, back: WW | WR, isNonadjacent: false, impliedBy: ['G1c'] },
  { name: 'G-single-item', through: RW, back: WW | WR, isNonadjacent: false, impliedBy: ['G-single-item'] },
  {
    name: 'G-nonadjacent-item',
    through: RW,
    back: WW | WR | RW,
    isNonadjacent: true,
    impliedBy: ['G-single-item', 'G-nonadjacent-item'],
  },
  {
    name: 'G2-item',
    through: RW,
    back: WW | WR | RW,
    isNonadjacent: false,
    impliedBy: ['G-single-item', 'G-nonadjacent-item', 'G2-item'],
  },
];

const ORDERS = [
  { suffix: '', kinds: 0 },
  { suffix: '-process', kinds: PROCESS },
  { suffix: '-realtime', kinds: REALTIME },
] as const;

const STEPS_PER_CLASS_MAX = 5_000_000;

export interface FoundCycle {
  readonly type: CycleAnomaly;
  /** Edge indexes, in cycle order. */
  readonly edges: readonly number[];
}

export interface CycleFindings {
  readonly cycles: readonly FoundCycle[];
  /** Whether a search ran out of budget without finding a cycle. */
  readonly isIncomplete: boolean;
}

/** `nodes` is one component. `local` is scratch space for node indexes and must be filled with -1. */
export function cyclesOf(
  list: EdgeList,
  rows: Rows,
  nodes: Int32Array,
  local: Int32Array,
  transactions: number,
  budget: Budget,
): CycleFindings {
  const subgraph = subgraphOf(list, rows, nodes, local);
  const cycles: FoundCycle[] = [];
  const found = new Set<string>();
  let isIncomplete = false;
  for (const order of ORDERS) {
    for (const kind of CLASSES) {
      if (kind.impliedBy.some((name) => found.has(name))) continue;
      const search = newSearch(
        subgraph,
        nodes,
        transactions,
        kind,
        order.kinds,
        subBudget(budget, STEPS_PER_CLASS_MAX),
      );
      const cycle = shortestCycle(search);
      if (cycle !== undefined) {
        found.add(kind.name);
        cycles.push({ type: `${kind.name}${order.suffix}`, edges: cycle.map((e) => subgraph.origin[e] as number) });
      } else if (search.budget.exhausted !== undefined) {
        isIncomplete = true;
      }
    }
  }
  return { cycles, isIncomplete };
}

/** A shortest cycle of any edge kinds in the first cyclic component. The graph must have a cycle. */
export function shortestCycleIn(
  list: EdgeList,
  nodes: number,
  components: Components,
  budget: Budget,
): readonly number[] {
  const component = components.cyclic[0] ?? new Int32Array();
  const subgraph = subgraphOf(list, rowsOf(list, nodes, ~0), component, new Int32Array(nodes).fill(-1));
  const any: CycleShape = { through: ~0, back: ~0, isNonadjacent: false };
  // A cycle must be returned even without budget. A linear fallback suffices, since every edge of a component is on a
  // cycle.
  const search = newSearch(subgraph, component, nodes, any, 0, subBudget(budget, STEPS_PER_CLASS_MAX));
  const fallback = { ...search, seenIn: search.seenIn.slice(), budget: stepBudget(2 * (list.count + nodes) + 2) };
  const cycle = shortestCycle(search) ?? shortestCycle(fallback);
  return (cycle ?? []).map((e) => subgraph.origin[e] as number);
}

/** The subgraph induced by a component. */
interface Subgraph {
  readonly edges: EdgeList;
  /** For each edge, its index in the full graph. */
  readonly origin: readonly number[];
}

function subgraphOf(list: EdgeList, rows: Rows, nodes: Int32Array, local: Int32Array): Subgraph {
  nodes.forEach((node, index) => {
    local[node] = index;
  });
  const edges = new EdgeList();
  const origin: number[] = [];
  for (const node of nodes) {
    for (let at = rows.starts[node] as number; at < (rows.starts[node + 1] as number); at++) {
      const e = rows.edges[at] as number;
      const to = local[list.to[e] as number] as number;
      if (to < 0) continue;
      edges.add(local[node] as number, to, list.kind[e] as number, e);
      origin.push(e);
    }
  }
  for (const node of nodes) local[node] = -1;
  return { edges, origin };
}

interface Search {
  readonly subgraph: Subgraph;
  readonly kind: CycleShape;
  readonly rows: Rows;
  readonly components: Components;
  readonly budget: Budget;
  /** 1 for real-time barriers, which do not count toward the length of a cycle. */
  readonly isBarrier: Uint8Array;
  /** Indexed by search state: a node, plus whether it was entered by an rw edge (for G-nonadjacent). */
  readonly seenIn: Int32Array;
  readonly enteredBy: Int32Array;
  readonly enteredFrom: Int32Array;
}

function newSearch(
  subgraph: Subgraph,
  nodes: Int32Array,
  transactions: number,
  kind: CycleShape,
  order: number,
  budget: Budget,
): Search {
  const rows = rowsOf(subgraph.edges, nodes.length, kind.through | kind.back | order);
  return {
    subgraph,
    kind,
    rows,
    components: strongComponents(subgraph.edges, rows),
    budget,
    isBarrier: Uint8Array.from(nodes, (node) => (node >= transactions ? 1 : 0)),
    seenIn: new Int32Array(nodes.length * 2).fill(-1),
    enteredBy: new Int32Array(nodes.length * 2),
    enteredFrom: new Int32Array(nodes.length * 2),
  };
}

function shortestCycle(search: Search): readonly number[] | undefined {
  const { edges } = search.subgraph;
  const { of } = search.components;
  let best: readonly number[] | undefined;
  let bestLength = Infinity;
  for (let e = 0; e < edges.count; e++) {
    if (!((edges.kind[e] as number) & search.kind.through)) continue;
    if (of[edges.from[e] as number] !== of[edges.to[e] as number]) continue;
    const back = findPathBack(search, e, bestLength - 2);
    if (back !== undefined) {
      best = [e, ...back.edges];
      bestLength = back.length + 1;
    }
    if (bestLength <= 2 || search.budget.exhausted !== undefined) break;
  }
  return best;
}

/** Breadth-first search from the target of edge `start` back to its source, in at most `limit` steps. */
function findPathBack(search: Search, start: number, limit: number): { edges: number[]; length: number } | undefined {
  const { subgraph, kind, seenIn } = search;
  const goal = (subgraph.edges.from[start] as number) * 2;
  const origin = (subgraph.edges.to[start] as number) * 2 + (kind.isNonadjacent ? 1 : 0);
  seenIn[origin] = start;
  let level = [origin];
  for (let length = 1; level.length > 0 && length <= limit; length++) {
    const next: number[] = [];
    // `level` grows during the loop, because crossing a barrier does not advance the level.
    for (let index = 0; index < level.length; index++) {
      if (expand(search, start, level[index] as number, level, next, goal))
        return { edges: trace(search, origin, goal), length };
    }
    if (search.budget.exhausted !== undefined) return undefined;
    level = next;
  }
  return undefined;
}

/** Follows the outgoing edges of a state. Returns true if the goal was reached. */
function expand(search: Search, start: number, state: number, level: number[], next: number[], goal: number): boolean {
  const { subgraph, kind, rows, components, isBarrier, seenIn } = search;
  const node = state >> 1;
  const fromBarrier = isBarrier[node] === 1;
  const first = rows.starts[node] as number;
  const end = rows.starts[node + 1] as number;
  if (!search.budget.spend(end - first + 1)) return false;
  for (let at = first; at < end; at++) {
    const e = rows.edges[at] as number;
    const edgeKind = subgraph.edges.kind[e] as number;
    const isRw = edgeKind === RW;
    if (isRw && (!(kind.back & RW) || (state & 1) === 1)) continue;
    const to = subgraph.edges.to[e] as number;
    if (components.of[to] !== components.of[node]) continue;
    const after = to * 2 + (isRw && kind.isNonadjacent ? 1 : 0);
    if (seenIn[after] === start) continue;
    seenIn[after] = start;
    search.enteredBy[after] = e;
    search.enteredFrom[after] = state;
    if (after === goal) return true;
    (fromBarrier ? level : next).push(after);
  }
  return false;
}

function trace(search: Search, origin: number, goal: number): number[] {
  const edges: number[] = [];
  for (let state = goal; state !== origin; state = search.enteredFrom[state] as number) {
    edges.push(search.enteredBy[state] as number);
  }
  return edges.reverse();
}
