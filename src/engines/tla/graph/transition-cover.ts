/**
 * A small set of behaviors that covers the edges of a state graph. The algorithm is greedy: a behavior takes a shortest
 * path to the shallowest uncovered edge, and then keeps moving to the nearest uncovered edge. The lookahead is bounded,
 * so the time is linear in the length of the output. The set is not always minimal.
 */
import { type Edge, type Path, START, type StateGraph } from './state-graph.ts';

/** A behavior is not extended beyond this many steps after its shortest prefix. */
const EXTENSION_MAX = 1000;
const LOOKAHEAD_STATES = 256;

/** Covers the reachable edges that are not in `alreadyCovered`. */
export function* transitionCover(graph: StateGraph, alreadyCovered: Iterable<Edge> = []): Generator<Path> {
  const covered = new Set(alreadyCovered);
  const tree = shortestPathTree(graph);
  for (const state of tree.keys())
    for (const edge of graph.get(state) ?? []) {
      if (covered.has(edge)) continue;
      const path = pathThrough(tree, edge);
      const lengthMax = path.length + EXTENSION_MAX;
      covered.add(edge);
      while (path.length < lengthMax) {
        const extension = pathToUncovered(graph, (path.at(-1) as Edge).to, covered);
        if (extension === undefined) break;
        path.push(...extension);
        covered.add(extension.at(-1) as Edge);
      }
      yield path;
    }
}

/** The last edge of a shortest path to each state, in breadth-first order. */
export type PathTree = ReadonlyMap<number, Edge | undefined>;

export function shortestPathTree(graph: StateGraph): PathTree {
  const tree = new Map<number, Edge | undefined>([[START, undefined]]);
  for (const state of tree.keys())
    for (const edge of graph.get(state) ?? []) if (!tree.has(edge.to)) tree.set(edge.to, edge);
  return tree;
}

/** The path from the root of the tree that ends with `last`. */
export function pathThrough(tree: PathTree, last: Edge): Edge[] {
  const path: Edge[] = [];
  for (let edge: Edge | undefined = last; edge !== undefined; edge = tree.get(edge.from)) path.push(edge);
  return path.reverse();
}

function pathToUncovered(graph: StateGraph, from: number, covered: ReadonlySet<Edge>): Path | undefined {
  const tree = new Map<number, Edge | undefined>([[from, undefined]]);
  for (const state of tree.keys()) {
    const edges = graph.get(state) ?? [];
    // Self-loops come first, because the behavior may not return to this state.
    const uncovered =
      edges.find((edge) => edge.to === state && !covered.has(edge)) ?? edges.find((edge) => !covered.has(edge));
    if (uncovered !== undefined) return pathThrough(tree, uncovered);
    for (const edge of edges) if (tree.size < LOOKAHEAD_STATES && !tree.has(edge.to)) tree.set(edge.to, edge);
  }
  return undefined;
}
