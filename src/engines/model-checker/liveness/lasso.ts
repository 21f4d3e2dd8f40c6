/**
 * Stems and loops: the shortest way to where a run is trapped, and a loop in which a fair run can stay.
 */
import { invariant } from '../../../kernel/invariant.ts';
import { type Edges, OUTSIDE } from './components.ts';
import type { StateGraph } from './state-graph.ts';

export interface Stem {
  readonly state: number;
  /** The first is the number of the initial state. */
  readonly actions: readonly number[];
}

/**
 * A shortest path from an initial state that passes a start and stays inside from there on until `isGoal`. A pair of a
 * state and whether a start was passed is searched at most once.
 */
export function shortestStem(
  graph: StateGraph,
  isStart: (state: number) => boolean,
  isInside: (state: number) => boolean,
  isGoal: (state: number) => boolean,
): Stem {
  const { count } = graph.states;
  // Places 0 to count - 1: no start was passed yet; count to 2 count - 1: one was.
  const parents = new Int32Array(2 * count).fill(-2);
  const actions = new Int32Array(2 * count);
  const queue: number[] = [];
  const visit = (state: number, isStarted: boolean, parent: number, action: number): void => {
    // Once started, a path that leaves the inside has got what it awaited; it may start anew.
    const started = (isStarted || isStart(state)) && isInside(state);
    const place = started ? count + state : state;
    if (parents[place] !== -2) return;
    parents[place] = parent;
    actions[place] = action;
    queue.push(place);
  };
  for (let state = 0; state < graph.initialStates; state++) visit(state, false, -1, state);
  for (let head = 0; head < queue.length; head++) {
    const place = queue[head] as number;
    const state = place % count;
    const isStarted = place >= count;
    if (isStarted && isGoal(state)) return { state, actions: actionsTo(place, parents, actions) };
    for (let edge = graph.firstEdge(state); edge < graph.firstEdge(state + 1); edge++)
      if (graph.target(edge) !== OUTSIDE) visit(graph.target(edge), isStarted, place, graph.action(edge));
  }
  invariant(false, 'a trap is reached from a start');
}

function actionsTo(place: number, parents: Int32Array, actions: Int32Array): readonly number[] {
  const path: number[] = [];
  for (let each = place; each !== -1; each = parents[each] as number) path.push(actions[each] as number);
  return path.reverse();
}

/** An edge and the state that it leaves. */
export interface Taken {
  readonly state: number;
  readonly edge: number;
}

/** What must happen again and again: whether it does on this edge from this state. */
export type Demand = (state: number, edge: number) => boolean;

/** A loop from `start` back to it inside, on which every demand is met. */
export function loopThrough(
  graph: Edges,
  isInside: (state: number) => boolean,
  start: number,
  demands: readonly Demand[],
  isMetBy: (taken: Taken, demand: Demand) => boolean = ({ state, edge }, demand) => demand(state, edge),
): readonly Taken[] {
  const loop: Taken[] = [];
  let at = start;
  for (const demand of demands) {
    if (loop.some((taken) => isMetBy(taken, demand))) continue;
    loop.push(...walk(graph, [at], isInside, demand));
    at = graph.target((loop.at(-1) as Taken).edge);
  }
  // At least one step, even where the loop is that one step.
  if (at !== start || loop.length === 0)
    loop.push(...walk(graph, [at], isInside, (_, edge) => graph.target(edge) === start));
  return loop;
}

/** The shortest walk inside whose last edge is a goal. */
export function walk(
  graph: Edges,
  starts: readonly number[],
  isInside: (state: number) => boolean,
  isGoal: Demand,
): readonly Taken[] {
  const cameBy = new Map<number, Taken | undefined>(starts.map((state) => [state, undefined]));
  // The map grows while it is gone through.
  for (const state of cameBy.keys())
    for (let edge = graph.firstEdge(state); edge < graph.firstEdge(state + 1); edge++) {
      const target = graph.target(edge);
      if (!isInside(target)) continue;
      if (isGoal(state, edge)) return [...wayTo(cameBy, state), { state, edge }];
      if (!cameBy.has(target)) cameBy.set(target, { state, edge });
    }
  invariant(false, 'the states of a trap reach each other');
}

function wayTo(cameBy: ReadonlyMap<number, Taken | undefined>, state: number): readonly Taken[] {
  const way: Taken[] = [];
  for (let each = cameBy.get(state); each !== undefined; each = cameBy.get(each.state)) way.push(each);
  return way.reverse();
}
