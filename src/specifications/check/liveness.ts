/**
 * Temporal properties: one is violated by a behaviour that is fair and of which its negation is true. Such a behaviour
 * ends in a loop, which lies in a strongly connected part of the product of the steps and the automaton of the negation.
 * There no promise may be put off forever, and fair actions must be taken or be disabled; what spoils strong fairness is
 * cut out, and the rest is searched again (E. Emerson, C.-L. Lei, "Modalities for Model Checking", 1987).
 */
import type { Budget } from '../../kernel/budget.ts';
import { componentsOf } from '../../model-checking/liveness/components.ts';
import { type Demand, loopThrough, type Taken, walk } from '../../model-checking/liveness/lasso.ts';
import { type Automaton, automatonOf } from './automaton.ts';
import { open } from './formula-parts.ts';
import { Product } from './product.ts';
import type { Search, SearchLimits } from './search.ts';
import { StepGraph } from './step-graph.ts';
import { type FairAction, type Formula, FormulaReader } from './temporal-formula.ts';
import { stepsThrough, type TraceStep } from './trace.ts';

export interface Loop {
  /** States from an initial one on, then those that repeat forever; the last leads to the first of them again. */
  readonly stem: readonly number[];
  readonly loop: readonly number[];
}

/** A fair behaviour that the automaton accepts, or that there is none. */
function findFairLoop(
  graph: StepGraph,
  automaton: Automaton,
  fair: readonly FairAction[],
  budget: Budget,
): Loop | 'none' | 'unfinished' {
  const product = new Product(graph, automaton, budget);
  if (!product.isComplete) return 'unfinished';
  const roots = Array.from({ length: product.initialNodes }, (_, node) => node);
  const search = new LoopSearch(product, fair);
  const traps: Trap[] = [];
  for (const component of componentsOf(product, roots, () => true)) {
    const trap = search.fairPartOf(component);
    if (trap !== undefined) traps.push(trap);
    if (budget.spend(component.length)) continue;
    if (traps.length === 0) return 'unfinished';
    break;
  }
  return traps.length === 0 ? 'none' : search.loopIn(traps);
}

/** Nodes of a component. */
interface Members extends Iterable<number> {
  has(node: number): boolean;
}

/** Some step must stay inside at all. */
const ANY_STEP: Demand = () => true;

interface Trap {
  readonly members: Members;
  readonly demands: readonly Demand[];
}

class LoopSearch {
  private readonly product: Product;
  /** Promises kept and, for each weakly fair action, taken or disabled. */
  private readonly demands: readonly Demand[];
  private readonly strong: readonly { readonly taken: Demand; readonly enabled: Demand }[];

  constructor(product: Product, fair: readonly FairAction[]) {
    const { graph, automaton } = product;
    this.product = product;
    const isTrue =
      (atom: number, wanted: boolean): Demand =>
      (node, edge) =>
        graph.isTrue(atom, product.stateOf(node), product.stepOf(edge)) === wanted;
    const promises = automaton.promises.map(
      (promise): Demand =>
        (node, edge) =>
          !product.putsOff(node, edge, promise),
    );
    const weak = fair
      .filter(({ isStrong }) => !isStrong)
      .map(({ taken, enabled }): Demand => {
        const [isTaken, isDisabled] = [isTrue(taken, true), isTrue(enabled, false)];
        return (node, edge) => isTaken(node, edge) || isDisabled(node, edge);
      });
    this.demands = [...promises, ...weak];
    this.strong = fair
      .filter(({ isStrong }) => isStrong)
      .map(({ taken, enabled }) => ({ taken: isTrue(taken, true), enabled: isTrue(enabled, true) }));
  }

  fairPartOf(component: readonly number[]): Trap | undefined {
    const { product } = this;
    const [only] = component;
    // Most components are one node.
    const members: Members =
      component.length === 1
        ? { has: (node) => node === only, [Symbol.iterator]: () => component.values() }
        : new Set(component);
    if (!this.isMet(members, ANY_STEP)) return undefined;
    for (const demand of this.demands) if (!this.isMet(members, demand)) return undefined;
    const demands = [...this.demands];
    for (const { taken, enabled } of this.strong) {
      if (this.isMet(members, taken)) demands.push(taken);
      else if (this.isMet(members, enabled)) {
        // It must stay disabled from some time on: only without the states where it is enabled can a run stay here.
        const isRest = (node: number): boolean => members.has(node) && !enabled(node, product.firstEdge(node));
        for (const part of componentsOf(product, component.filter(isRest), isRest)) {
          const found = this.fairPartOf(part);
          if (found !== undefined) return found;
        }
        return undefined;
      }
    }
    return { members, demands: [...demands, ANY_STEP] };
  }

  private isMet(members: Members, demand: Demand): boolean {
    const { product } = this;
    for (const node of members)
      for (let edge = product.firstEdge(node); edge < product.firstEdge(node + 1); edge++)
        if (members.has(product.target(edge)) && demand(node, edge)) return true;
    return false;
  }

  /** A shortest way into a trap, and a loop there that meets every demand. */
  loopIn(traps: readonly Trap[]): Loop {
    const { product } = this;
    // By node: the number of its trap, from 1.
    const trapOf = new Uint32Array(product.count);
    for (const [index, { members }] of traps.entries()) for (const node of members) trapOf[node] = index + 1;
    const starts = Array.from({ length: product.initialNodes }, (_, node) => node);
    const first = starts.find((node) => trapOf[node] !== 0);
    const isEntry: Demand = (_, edge) => trapOf[product.target(edge)] !== 0;
    const stem = first === undefined ? walk(product, starts, () => true, isEntry) : [];
    const start = first ?? product.target((stem.at(-1) as Taken).edge);
    const { members, demands } = traps[(trapOf[start] as number) - 1] as Trap;
    const isInside = (node: number): boolean => members.has(node);
    const loop = loopThrough(product, isInside, start, demands, (taken, demand) => this.isMetBeside(taken, demand));
    const statesOf = (way: readonly Taken[]): number[] => way.map(({ state }) => product.stateOf(state));
    return { stem: statesOf(stem), loop: statesOf(loop) };
  }

  /** Of a loop, the states are told: any step from one to the next may be the one that was taken. */
  private isMetBeside({ state, edge: taken }: Taken, demand: Demand): boolean {
    const { product } = this;
    for (let edge = product.firstEdge(state); edge < product.firstEdge(state + 1); edge++)
      if (product.target(edge) === product.target(taken) && demand(state, edge)) return true;
    return false;
  }
}

export type TemporalResult =
  /** `vacuous`: no fair behavior exists, so every liveness property is true. */
  | { readonly property: string; readonly status: 'holds' | 'vacuous' }
  | { readonly property: string; readonly status: 'unknown'; readonly reason: string }
  | {
      readonly property: string;
      readonly status: 'violated';
      readonly trace: readonly TraceStep[];
      /** The step of the trace that follows the last one, again and again. */
      readonly backTo: number;
    };

/** Judges the properties that speak of whole behaviours, after all states were found. */
export function judgeTemporal(search: Search, limits: SearchLimits, budget: Budget): readonly TemporalResult[] {
  const { machine, step, behavior, properties } = search.model;
  const { temporal } = properties;
  if (temporal.length === 0 || behavior === undefined) return [];
  const reader = new FormulaReader(machine, step);
  const fair: FairAction[] = [];
  const assumed: Formula[] = [];
  for (const part of behavior.assumed) {
    const opened = open(machine, part, step);
    if (opened.expression.kind === 'fairness') fair.push(reader.fairAction(opened, opened.expression));
    else assumed.push(reader.read(part, true));
  }
  const negations = temporal.map(({ part }) => reader.read(part, false));
  const graph = new StepGraph(search, reader.atoms);
  const isComplete = graph.build(limits, budget);
  let fairBehavior: ReturnType<typeof findFairLoop> | undefined;
  return temporal.map(({ name }, index): TemporalResult => {
    if (!isComplete)
      return {
        property: name,
        status: 'unknown',
        reason: budget.exhausted ?? 'the graph of all steps exceeds a limit',
      };
    const negation: Formula = { kind: 'and', parts: [negations[index] as Formula, ...assumed] };
    const found = findFairLoop(graph, automatonOf(negation), fair, budget);
    if (found === 'none') {
      fairBehavior ??= findFairLoop(graph, automatonOf({ kind: 'and', parts: assumed }), fair, budget);
      if (fairBehavior !== 'unfinished')
        return { property: name, status: fairBehavior === 'none' ? 'vacuous' : 'holds' };
    }
    if (typeof found === 'string')
      return { property: name, status: 'unknown', reason: budget.exhausted ?? 'it took too long' };
    const { stem, loop } = withoutPauses(found);
    const states = [...stem, ...loop].map((state) => graph.wordsOf(state));
    return { property: name, status: 'violated', trace: stepsThrough(search, states), backTo: stem.length };
  });
}

/** Steps in which nothing changes say nothing, unless nothing ever changes again. */
function withoutPauses({ stem, loop }: Loop): Loop {
  const turns = loop.filter((state, index) => state !== loop[(index + 1) % loop.length]);
  const around = turns.length === 0 ? loop.slice(0, 1) : turns;
  const way = [...stem, ...around.slice(0, 1)];
  return { stem: way.filter((state, index) => index < way.length - 1 && state !== way[index + 1]), loop: around };
}
