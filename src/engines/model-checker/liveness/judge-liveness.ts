/**
 * Whether what must come true does, on every fair path within the bounds: `eventually` and `leads to`.
 *
 * A breach is a lasso: a stem to a state from which the awaited thing is not true, and a loop through such states that
 * a fair run can repeat forever; or a stem to a state where nothing can happen any more. Where there is no lasso, but
 * a path leaves the bounds while the thing is still awaited, nobody knows what comes true beyond: then it is unknown.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { Fairness } from '../check-request.ts';
import type { PropertyOf, TransitionSystem } from '../transition-system.ts';
import { componentsOf, OUTSIDE } from './components.ts';
import { type Demand, loopThrough, shortestStem } from './lasso.ts';
import { buildStateGraph, type GraphLimits, type StateGraph } from './state-graph.ts';

export type LivenessProperty = PropertyOf<'eventually'> | PropertyOf<'leads_to'>;

export interface Lasso {
  /** Actions from the initial state on; the first is the number of the initial state. */
  readonly stem: readonly number[];
  /** Actions repeated forever; none where nothing can happen any more. */
  readonly loop: readonly number[];
}

export type LivenessResult =
  | { readonly property: string; readonly status: 'holds' }
  | { readonly property: string; readonly status: 'violated'; readonly lasso: Lasso }
  | { readonly property: string; readonly status: 'unknown'; readonly because: 'too_large' | 'leaves_bounds' };

export function judgeLiveness(
  system: TransitionSystem,
  properties: readonly LivenessProperty[],
  fairness: Fairness,
  limits: GraphLimits,
  budget: Budget,
): readonly LivenessResult[] {
  const graph = properties.length === 0 ? undefined : buildStateGraph(system, limits, budget);
  return properties.map((property): LivenessResult => {
    const { name } = property;
    if (graph === undefined) return { property: name, status: 'unknown', because: 'too_large' };
    return { property: name, ...judgeOne(system, graph, property, fairness) };
  });
}

type Judgement =
  | { readonly status: 'holds' }
  | { readonly status: 'violated'; readonly lasso: Lasso }
  | { readonly status: 'unknown'; readonly because: 'leaves_bounds' };

function judgeOne(
  system: TransitionSystem,
  graph: StateGraph,
  property: LivenessProperty,
  fairness: Fairness,
): Judgement {
  const awaited = property.kind === 'eventually' ? property.holds : property.to;
  const isOpen = statesWhere(graph, (words, at) => !awaited(words, at));
  const starts = startsOf(graph, property, isOpen);
  const isInside = (state: number): boolean => isOpen[state] === 1;
  const components = componentsOf(graph, starts, isInside);
  const traps = trapsIn(system, graph, components, fairness);
  if (traps.length > 0)
    return { status: 'violated', lasso: shortestLasso(system, graph, property, traps, isInside, fairness) };
  const leaves = components.some((component) => component.some((state) => leavesBounds(graph, state)));
  return leaves ? { status: 'unknown', because: 'leaves_bounds' } : { status: 'holds' };
}

/** A set of states that a fair run never leaves; or one state where nothing can happen. */
type Trap = readonly number[];

function trapsIn(
  system: TransitionSystem,
  graph: StateGraph,
  components: readonly (readonly number[])[],
  fairness: Fairness,
): readonly Trap[] {
  return components.flatMap((component): Trap[] => {
    const [only] = component;
    if (component.length === 1 && only !== undefined && isEnd(graph, only)) return [component];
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
  if (isEnd(graph, end)) return { stem: stem.actions, loop: [] };
  const trap = new Set(trapOf.get(end));
  const demands = fairness === 'none' ? [] : demandsOf(system, graph, trap, fairness);
  const loop = loopThrough(graph, (state) => trap.has(state), end, demands);
  return { stem: stem.actions, loop: loop.map(({ edge }) => graph.action(edge)) };
}

/** Every class of actions that fairness speaks of must be taken or, for weak fairness, be disabled somewhere. */
function demandsOf(
  system: TransitionSystem,
  graph: StateGraph,
  trap: ReadonlySet<number>,
  fairness: Fairness,
): readonly Demand[] {
  const classOf = (state: number, edge: number): number =>
    system.fairnessClass?.(graph.states.chunkOf(state), graph.states.offsetOf(state), graph.action(edge)) ?? -1;
  const enabledIn = (state: number): number[] => {
    const first = graph.firstEdge(state);
    return Array.from({ length: graph.firstEdge(state + 1) - first }, (_, index) => classOf(state, first + index));
  };
  const classes = new Set([...trap].flatMap(enabledIn));
  classes.delete(-1);
  return [...classes].map(
    (number): Demand =>
      (state, edge) =>
        classOf(state, edge) === number || (fairness === 'weak' && !enabledIn(state).includes(number)),
  );
}

/** Whether a state is one from which something is awaited. */
function startOf(
  graph: StateGraph,
  property: PropertyOf<'leads_to'>,
  isInside: (state: number) => boolean,
): (state: number) => boolean {
  return (state) => isInside(state) && property.from(graph.states.chunkOf(state), graph.states.offsetOf(state));
}

function startsOf(graph: StateGraph, property: LivenessProperty, isOpen: Uint8Array): readonly number[] {
  if (property.kind === 'eventually') return Array.from({ length: graph.initialStates }, (_, state) => state);
  const isStart = startOf(graph, property, (state) => isOpen[state] === 1);
  return Array.from({ length: graph.states.count }, (_, state) => state).filter(isStart);
}

function statesWhere(graph: StateGraph, isTrue: (words: Int32Array, at: number) => boolean): Uint8Array {
  const found = new Uint8Array(graph.states.count);
  for (let state = 0; state < found.length; state++)
    if (isTrue(graph.states.chunkOf(state), graph.states.offsetOf(state))) found[state] = 1;
  return found;
}

/** Nothing can happen any more, not even beyond the bounds. */
function isEnd(graph: StateGraph, state: number): boolean {
  return graph.firstEdge(state) === graph.firstEdge(state + 1);
}

function leavesBounds(graph: StateGraph, state: number): boolean {
  for (let edge = graph.firstEdge(state); edge < graph.firstEdge(state + 1); edge++)
    if (graph.target(edge) === OUTSIDE) return true;
  return false;
}

/**
 * The part of a component that can repeat forever under fairness.
 *
 * Weak fairness: no class of actions stays enabled forever without being taken. A component fails it if some class is
 * enabled in all its states and none of its actions stays inside; then so does every part of it. Strong fairness: no
 * class is enabled again and again without being taken. A class that is enabled somewhere inside and never stays inside
 * spoils just the states where it is enabled: without them the rest falls into smaller components, which are judged
 * anew (E. Emerson, C.-L. Lei, "Modalities for Model Checking", 1987).
 *
 * A set of states that a fair run can stay in forever, all of them again and again; undefined where there is none.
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
  const owed = [...classes.values()].filter(({ taken }) => !taken);
  if (fairness === 'weak')
    return owed.some(({ enabledIn }) => enabledIn.size === component.length) ? undefined : component;
  const [spoiling] = owed;
  if (spoiling === undefined) return component;
  const isInside = (state: number): boolean => members.has(state) && !spoiling.enabledIn.has(state);
  for (const part of componentsOf(graph, component.filter(isInside), isInside)) {
    const fair = fairPartOf(system, graph, part, fairness);
    if (fair !== undefined) return fair;
  }
  return undefined;
}

interface ActionClass {
  readonly enabledIn: Set<number>;
  /** One of its actions stays inside the component. */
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
      const number = system.fairnessClass?.(words, at, graph.action(edge)) ?? -1;
      if (number < 0) continue;
      const known = classes.get(number) ?? { enabledIn: new Set(), taken: false };
      known.enabledIn.add(state);
      known.taken ||= members.has(graph.target(edge));
      classes.set(number, known);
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
