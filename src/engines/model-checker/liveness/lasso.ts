/** Builds lassos: the shortest stem to a trap, and a fair cycle inside it. */
import { invariant } from '../../../kernel/invariant.ts';
import { type Edges, OUTSIDE } from './components.ts';
import type { StateGraph } from './state-graph.ts';

export interface Stem {
  readonly state: number;
  /** The first element is the index of the initial state. */
  readonly actions: readonly number[];
}

/**
 * A shortest path from an initial state that visits a start state and then stays in `isInside` until `isGoal`. The
 * search visits each (state, started) pair at most once.
 */
export function shortestStem(
  graph: StateGraph,
  isStart: (state: number) => boolean,
  isInside: (state: number) => boolean,
  isGoal: (state: number) => boolean,
): Stem {
  const { count } = graph.states;
  // Search nodes 0 to count - 1 have not visited a start state; nodes count to 2 * count - 1 have.
  const parents = new Int32Array(2 * count).fill(-2);
  const actions = new Int32Array(2 * count);
  const queue: number[] = [];
  const visit = (state: number, isStarted: boolean, parent: number, action: number): void => {
    // Leaving `isInside` satisfies the property, so the path needs a new start state.
    const started = (isStarted || isStart(state)) && isInside(state);
    const node = started ? count + state : state;
    if (parents[node] !== -2) return;
    parents[node] = parent;
    actions[node] = action;
    queue.push(node);
  };
  for (let state = 0; state < graph.initialStates; state++) visit(state, false, -1, state);
  for (let head = 0; head < queue.length; head++) {
    const node = queue[head] as number;
    const state = node % count;
    const isStarted = node >= count;
    if (isStarted && isGoal(state)) return { state, actions: actionsTo(node, parents, actions) };
    for (let edge = graph.firstEdge(state); edge < graph.firstEdge(state + 1); edge++)
      if (graph.target(edge) !== OUTSIDE) visit(graph.target(edge), isStarted, node, graph.action(edge));
  }
  invariant(false, 'a trap must be reachable from a start state');
}

function actionsTo(node: number, parents: Int32Array, actions: Int32Array): readonly number[] {
  const path: number[] = [];
  for (let each = node; each !== -1; each = parents[each] as number) path.push(actions[each] as number);
  return path.reverse();
}

/** An edge with its source state. */
export interface PathEdge {
  readonly state: number;
  readonly edge: number;
}

/** A fairness obligation. Returns whether taking this edge from this state meets it. */
export type Obligation = (state: number, edge: number) => boolean;

/** A cycle through `start` that stays in `isInside` and meets every obligation. */
export function loopThrough(
  graph: Edges,
  isInside: (state: number) => boolean,
  start: number,
  obligations: readonly Obligation[],
  isMetBy: (step: PathEdge, obligation: Obligation) => boolean = ({ state, edge }, obligation) =>
    obligation(state, edge),
): readonly PathEdge[] {
  const loop: PathEdge[] = [];
  let at = start;
  for (const obligation of obligations) {
    if (loop.some((step) => isMetBy(step, obligation))) continue;
    loop.push(...shortestPath(graph, [at], isInside, obligation));
    at = graph.target((loop.at(-1) as PathEdge).edge);
  }
  // A cycle needs at least one edge, which may be a self-loop.
  if (at !== start || loop.length === 0)
    loop.push(...shortestPath(graph, [at], isInside, (_, edge) => graph.target(edge) === start));
  return loop;
}

/** The shortest path within `isInside` whose last edge satisfies `isGoal`. */
export function shortestPath(
  graph: Edges,
  starts: readonly number[],
  isInside: (state: number) => boolean,
  isGoal: Obligation,
): readonly PathEdge[] {
  const predecessors = new Map<number, PathEdge | undefined>(starts.map((state) => [state, undefined]));
  // The map doubles as the breadth-first queue.
  for (const state of predecessors.keys())
    for (let edge = graph.firstEdge(state); edge < graph.firstEdge(state + 1); edge++) {
      const target = graph.target(edge);
      if (!isInside(target)) continue;
      if (isGoal(state, edge)) return [...pathTo(predecessors, state), { state, edge }];
      if (!predecessors.has(target)) predecessors.set(target, { state, edge });
    }
  invariant(false, 'the states of a trap must be strongly connected');
}

function pathTo(predecessors: ReadonlyMap<number, PathEdge | undefined>, state: number): readonly PathEdge[] {
  const path: PathEdge[] = [];
  for (let each = predecessors.get(state); each !== undefined; each = predecessors.get(each.state)) path.push(each);
  return path.reverse();
}
