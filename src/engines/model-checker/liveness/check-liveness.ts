/**
 * Checks the liveness properties `eventually` and `leads to` on every fair path within the bounds.
 *
 * A counterexample is a lasso: a stem, then a fair cycle of states in which the goal is false. A stem that ends in a
 * deadlock also counts. If there is no lasso but some path leaves the bounds before reaching the goal, the result is
 * unknown.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { Fairness } from '../check-request.ts';
import type { PropertyOf, TransitionSystem } from '../transition-system.ts';
import { componentsOf, OUTSIDE } from './components.ts';
import { loopThrough, type Obligation, shortestStem } from './lasso.ts';
import { buildStateGraph, type GraphLimits, type StateGraph } from './state-graph.ts';

export type LivenessProperty = PropertyOf<'eventually'> | PropertyOf<'leads_to'>;

export interface Lasso {
  /** The actions from the initial state. The first is the index of that state. */
  readonly stem: readonly number[];
  /** The actions that repeat forever; empty if the stem ends in a deadlock. */
  readonly loop: readonly number[];
}

export type LivenessResult =
  | { readonly property: string; readonly status: 'holds' }
  | { readonly property: string; readonly status: 'violated'; readonly lasso: Lasso }
  | { readonly property: string; readonly status: 'unknown'; readonly reason: 'too_large' | 'leaves_bounds' };

export function checkLiveness(
  system: TransitionSystem,
  properties: readonly LivenessProperty[],
  fairness: Fairness,
  limits: GraphLimits,
  budget: Budget,
): readonly LivenessResult[] {
  const graph = properties.length === 0 ? undefined : buildStateGraph(system, limits, budget);
  return properties.map((property): LivenessResult => {
    const { name } = property;
    if (graph === undefined) return { property: name, status: 'unknown', reason: 'too_large' };
    return { property: name, ...checkProperty(system, graph, property, fairness) };
  });
}

type LivenessVerdict =
  | { readonly status: 'holds' }
  | { readonly status: 'violated'; readonly lasso: Lasso }
  | { readonly status: 'unknown'; readonly reason: 'leaves_bounds' };

function checkProperty(
  system: TransitionSystem,
  graph: StateGraph,
  property: LivenessProperty,
  fairness: Fairness,
): LivenessVerdict {
  const goal = property.kind === 'eventually' ? property.holds : property.to;
  const isPending = statesWhere(graph, (words, at) => !goal(words, at));
  const starts = startsOf(graph, property, isPending);
  const isInside = (state: number): boolean => isPending[state] === 1;
  const components = componentsOf(graph, starts, isInside);
  const traps = trapsIn(system, graph, components, fairness);
  if (traps.length > 0)
    return { status: 'violated', lasso: shortestLasso(system, graph, property, traps, isInside, fairness) };
  const leaves = components.some((component) => component.some((state) => leavesBounds(graph, state)));
  return leaves ? { status: 'unknown', reason: 'leaves_bounds' } : { status: 'holds' };
}

/** A set of states in which a fair run can stay forever, or a single deadlocked state. */
type Trap = readonly number[];

function trapsIn(
  system: TransitionSystem,
  graph: StateGraph,
  components: readonly (readonly number[])[],
  fairness: Fairness,
): readonly Trap[] {
  return components.flatMap((component): Trap[] => {
    const [only] = component;
    if (component.length === 1 && only !== undefined && isDeadlock(graph, only)) return [component];
    const fair = fairPartOf(system, graph, component, fairness);
    return fair === undefined ? [] : [fair];
  });
}

function shortestLasso(
  system: TransitionSystem,
  graph: StateGraph,
  property: LivenessProperty,
  traps: readonly Trap[],
  isInside: (state: number) => boolean,
  fairness: Fairness,
): Lasso {
  const trapOf = new Map(traps.flatMap((trap) => trap.map((state) => [state, trap] as const)));
  const isStart =
    property.kind === 'eventually'
      ? (state: number) => state < graph.initialStates
      : startOf(graph, property, isInside);
  const stem = shortestStem(graph, isStart, isInside, (state) => trapOf.has(state));
  const end = stem.state;
  if (isDeadlock(graph, end)) return { stem: stem.actions, loop: [] };
  const trap = new Set(trapOf.get(end));
  const obligations = fairness === 'none' ? [] : obligationsOf(system, graph, trap, fairness);
  const loop = loopThrough(graph, (state) => trap.has(state), end, obligations);
  return { stem: stem.actions, loop: loop.map(({ edge }) => graph.action(edge)) };
}

/**
 * The cycle must take every enabled fairness class or, under weak fairness, visit a state where the class is disabled.
 */
function obligationsOf(
  system: TransitionSystem,
  graph: StateGraph,
  trap: ReadonlySet<number>,
  fairness: Fairness,
): readonly Obligation[] {
  const classOf = (state: number, edge: number): number =>
    system.fairnessClass?.(graph.states.chunkOf(state), graph.states.offsetOf(state), graph.action(edge)) ?? -1;
  const enabledIn = (state: number): number[] => {
    const first = graph.firstEdge(state);
    return Array.from({ length: graph.firstEdge(state + 1) - first }, (_, index) => classOf(state, first + index));
  };
  const classes = new Set([...trap].flatMap(enabledIn));
  classes.delete(-1);
  return [...classes].map(
    (classId): Obligation =>
      (state, edge) =>
        classOf(state, edge) === classId || (fairness === 'weak' && !enabledIn(state).includes(classId)),
  );
}

/** Returns a predicate for the states in which the trigger is true and the goal is false. */
function startOf(
  graph: StateGraph,
  property: PropertyOf<'leads_to'>,
  isInside: (state: number) => boolean,
): (state: number) => boolean {
  return (state) => isInside(state) && property.from(graph.states.chunkOf(state), graph.states.offsetOf(state));
}

function startsOf(graph: StateGraph, property: LivenessProperty, isPending: Uint8Array): readonly number[] {
  if (property.kind === 'eventually') return Array.from({ length: graph.initialStates }, (_, state) => state);
  const isStart = startOf(graph, property, (state) => isPending[state] === 1);
  return Array.from({ length: graph.states.count }, (_, state) => state).filter(isStart);
}

function statesWhere(graph: StateGraph, isTrue: (words: Int32Array, at: number) => boolean): Uint8Array {
  const flags = new Uint8Array(graph.states.count);
  for (let state = 0; state < flags.length; state++)
    if (isTrue(graph.states.chunkOf(state), graph.states.offsetOf(state))) flags[state] = 1;
  return flags;
}

/** Whether no action is enabled, including actions that leave the bounds. */
function isDeadlock(graph: StateGraph, state: number): boolean {
  return graph.firstEdge(state) === graph.firstEdge(state + 1);
}

function leavesBounds(graph: StateGraph, state: number): boolean {
  for (let edge = graph.firstEdge(state); edge < graph.firstEdge(state + 1); edge++)
    if (graph.target(edge) === OUTSIDE) return true;
  return false;
}

/**
 * Returns a subset of the component whose states a fair run can visit infinitely often, or undefined if there is none.
 *
 * Weak fairness: a component is unfair if some class is enabled in all its states and has no edge inside it; every
 * subset is then unfair too. Strong fairness: a class that is enabled somewhere and has no edge inside the component
 * rules out only the states where it is enabled. The remaining states split into smaller components, which are checked
 * recursively (E. Emerson, C.-L. Lei, "Modalities for Model Checking", 1987).
 */
function fairPartOf(
  system: TransitionSystem,
  graph: StateGraph,
  component: readonly number[],
  fairness: Fairness,
): readonly number[] | undefined {
  const members = new Set(component);
  if (!hasInnerEdge(graph, component, members)) return undefined;
  if (fairness === 'none' || system.fairnessClass === undefined) return component;
  const classes = classesOf(system, graph, component, members);
  const untaken = [...classes.values()].filter(({ taken }) => !taken);
  if (fairness === 'weak')
    return untaken.some(({ enabledIn }) => enabledIn.size === component.length) ? undefined : component;
  const [starved] = untaken;
  if (starved === undefined) return component;
  const isInside = (state: number): boolean => members.has(state) && !starved.enabledIn.has(state);
  for (const part of componentsOf(graph, component.filter(isInside), isInside)) {
    const fair = fairPartOf(system, graph, part, fairness);
    if (fair !== undefined) return fair;
  }
  return undefined;
}

interface ActionClass {
  readonly enabledIn: Set<number>;
  /** Whether the class has an edge inside the component. */
  taken: boolean;
}

function classesOf(
  system: TransitionSystem,
  graph: StateGraph,
  component: readonly number[],
  members: ReadonlySet<number>,
): ReadonlyMap<number, ActionClass> {
  const classes = new Map<number, ActionClass>();
  for (const state of component) {
    const words = graph.states.chunkOf(state);
    const at = graph.states.offsetOf(state);
    for (let edge = graph.firstEdge(state); edge < graph.firstEdge(state + 1); edge++) {
      const classId = system.fairnessClass?.(words, at, graph.action(edge)) ?? -1;
      if (classId < 0) continue;
      const actionClass = classes.get(classId) ?? { enabledIn: new Set(), taken: false };
      actionClass.enabledIn.add(state);
      actionClass.taken ||= members.has(graph.target(edge));
      classes.set(classId, actionClass);
    }
  }
  return classes;
}

function hasInnerEdge(graph: StateGraph, component: readonly number[], members: ReadonlySet<number>): boolean {
  return component.some((state) => {
    for (let edge = graph.firstEdge(state); edge < graph.firstEdge(state + 1); edge++)
      if (members.has(graph.target(edge))) return true;
    return false;
  });
}
