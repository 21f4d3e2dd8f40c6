/**
 * The full reachable state graph, for liveness checking. It is built without symmetry reduction, which would confuse
 * the fairness obligations of different processes. Memory: 4 bytes per state word and 8 bytes per edge.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { ChunkedWordArray } from '../explore/chunked-word-array.ts';
import { ExactSet } from '../explore/state-set.ts';
import { Successors } from '../successors.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { type Edges, OUTSIDE } from './components.ts';

export interface StateGraph extends Edges {
  readonly states: ExactSet;
  readonly initialStates: number;
  /** The edges of state s are `firstEdge(s)` up to, but excluding, `firstEdge(s + 1)`. */
  firstEdge(state: number): number;
  /**
   * {@link OUTSIDE} if the successor is outside the boundary: the action is enabled, but its target is not explored.
   */
  target(edge: number): number;
  action(edge: number): number;
}

export interface GraphLimits {
  readonly statesMax: number;
  readonly bytesMax: number;
}

/** Returns undefined if a limit is reached or the budget runs out. */
export function buildStateGraph(system: TransitionSystem, limits: GraphLimits, budget: Budget): StateGraph | undefined {
  const states = new ExactSet(system.width);
  const firstEdges = new ChunkedWordArray();
  const targets = new ChunkedWordArray();
  const actions = new ChunkedWordArray();
  const successors = new Successors(system.width);
  system.initial(successors);
  for (let index = 0; index < successors.count; index++) states.insert(successors.words, index * system.width);
  const initialStates = states.count;
  for (let state = 0; state < states.count; state++) {
    firstEdges.push(targets.length);
    successors.clear();
    system.expand(states.chunkOf(state), states.offsetOf(state), successors);
    addEdges(system, successors, states, targets, actions);
    const bytes = states.bytes + targets.bytes + actions.bytes + firstEdges.bytes;
    const isTooLarge = states.count > limits.statesMax || bytes > limits.bytesMax;
    if (isTooLarge || !budget.spend(successors.count + 1)) return undefined;
  }
  firstEdges.push(targets.length);
  return {
    states,
    count: states.count,
    initialStates,
    firstEdge: (state) => firstEdges.at(state),
    target: (edge) => targets.at(edge),
    action: (edge) => actions.at(edge),
  };
}

function addEdges(
  system: TransitionSystem,
  { words, actions: codes, count, width }: Successors,
  states: ExactSet,
  targets: ChunkedWordArray,
  actions: ChunkedWordArray,
): void {
  for (let index = 0; index < count; index++) {
    const at = index * width;
    actions.push(codes[index] as number);
    if (system.isWithinBoundary?.(words, at) === false) {
      targets.push(OUTSIDE);
      continue;
    }
    const existing = states.find(words, at);
    targets.push(existing === -1 ? states.insert(words, at) : existing);
  }
}
