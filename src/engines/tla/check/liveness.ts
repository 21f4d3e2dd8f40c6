/**
 * Checks the liveness properties once all states are known. A property is violated by a behavior that satisfies the
 * fairness conditions and the negation of the property. That formula is split into cases (`acceptance.ts`); a case has
 * a behavior if the product of the step graph and its automaton has an accepting loop (`accepting-loops.ts`).
 */
import { located, type Meter } from '../values/meter.ts';
import { type Acceptance, type Case, casesOf } from './acceptance.ts';
import { type AcceptingRegion, type Condition, type Lasso, LoopSearch } from './accepting-loops.ts';
import { Automaton } from './automaton.ts';
import { conjunctsOf, open, type Part } from './formula-parts.ts';
import { Product } from './product.ts';
import type { Search } from './search.ts';
import { StepGraph } from './step-graph.ts';
import { type Formula, FormulaReader } from './temporal-formula.ts';
import { stepsThrough, type TraceStep } from './trace.ts';

/** The result for one liveness conjunct of a property. */
export interface TemporalResult {
  readonly property: string;
  /** `vacuous`: no fair behavior exists, so it would be true whatever it says. */
  readonly status: 'holds' | 'violated' | 'vacuous';
}

export interface TemporalCounterexample {
  readonly property: string;
  readonly trace: readonly TraceStep[];
  /** The step of the trace that follows the last one, forever. */
  readonly backTo: number;
}

/** The accepting regions of a product, of which there is at least one. */
interface Witness {
  readonly loops: LoopSearch;
  readonly regions: AcceptingRegion[];
}

/** Setting up a product, in units of the meter. */
const WORK_PER_CASE = 2 ** 14;

export class LivenessCheck {
  /** The conjuncts that were decided, also if a limit ended the check. */
  readonly results: TemporalResult[] = [];
  private readonly search: Search;
  private readonly meter: Meter;
  private violation: (Witness & { readonly property: string; readonly graph: StepGraph }) | undefined;

  constructor(search: Search) {
    this.search = search;
    this.meter = search.model.machine.store.meter;
  }

  /** Throws a `LimitError` at a limit. */
  run(): void {
    const { search, meter } = this;
    const { machine, step, behavior, properties } = search.model;
    if (properties.temporal.length === 0 || behavior === undefined) return;
    let subject = 'the liveness properties';
    try {
      const reader = new FormulaReader(machine, step);
      const graph = new StepGraph(search, reader.atoms);
      const assumed = behavior.assumed.map((part) => reader.read(part, true));
      const asked = properties.temporal.map(({ name, part }) => ({
        property: name,
        negation: reader.read(part, false),
        premises: this.fairnessPremisesOf(part).map((premise) => reader.read(premise, true)),
      }));
      meter.track(graph);
      graph.build();
      let hasFairBehavior = assumed.length === 0;
      for (const { property, negation, premises } of asked) {
        subject = `the property ${property}`;
        if (this.isViolated(graph, property, [negation, ...assumed])) continue;
        const isExercised =
          (hasFairBehavior && premises.length === 0) || this.hasBehavior(graph, [...premises, ...assumed]);
        hasFairBehavior ||= isExercised;
        this.results.push({ property, status: isExercised ? 'holds' : 'vacuous' });
      }
    } catch (error) {
      throw located(error, undefined, subject);
    }
  }

  /** A behavior that violates the first violated property. */
  counterexample(): TemporalCounterexample | undefined {
    if (this.violation === undefined) return undefined;
    const { property, graph, loops, regions } = this.violation;
    const { stem, loop } = withoutStuttering(loops.lassoInto(regions));
    const states = [...stem, ...loop].map((state) => graph.wordsOf(state));
    return { property, trace: stepsThrough(this.search, states), backTo: stem.length };
  }

  /** The WF and SF conditions in the premise of `Fairness => P`: they can be as unsatisfiable as those of Spec. */
  private fairnessPremisesOf(part: Part): readonly Part[] {
    const { machine, step } = this.search.model;
    const opened = open(machine, part, step);
    const { expression } = opened;
    if (expression.kind !== 'binary' || expression.operator !== '=>') return [];
    const premises = conjunctsOf(machine, { ...opened, expression: expression.left }, step);
    return premises.filter((premise) => premise.expression.kind === 'fairness');
  }

  private isViolated(graph: StepGraph, property: string, formulas: readonly Formula[]): boolean {
    const regions: AcceptingRegion[] = [];
    for (const { loops, region } of this.acceptingRegions(graph, formulas)) {
      if (regions.length === 0) this.results.push({ property, status: 'violated' });
      this.violation ??= { property, graph, loops, regions };
      if (this.violation.regions !== regions) return true;
      // The remaining regions only serve to find the shortest counterexample.
      regions.push(region);
    }
    return regions.length > 0;
  }

  private hasBehavior(graph: StepGraph, formulas: readonly Formula[]): boolean {
    for (const _ of this.acceptingRegions(graph, formulas)) return true;
    return false;
  }

  /** The accepting regions of the first case that has any. */
  private *acceptingRegions(
    graph: StepGraph,
    formulas: readonly Formula[],
  ): Generator<{ readonly loops: LoopSearch; readonly region: AcceptingRegion }> {
    const { meter } = this;
    for (const each of casesOf({ kind: 'and', parts: formulas })) {
      meter.spend(WORK_PER_CASE);
      const automaton = new Automaton(each.others, meter);
      const product = new Product(graph, automaton);
      let isFound = false;
      meter.track(product);
      try {
        product.build(meter);
        const loops = new LoopSearch(product, meter);
        for (const region of loops.acceptingRegions(conditionOf(each, automaton, product))) {
          isFound = true;
          yield { loops, region };
        }
      } finally {
        meter.release(product);
      }
      if (isFound) return;
    }
  }
}

/** Eventualities come first: they are cheap to test and rule out most components before ENABLED is evaluated. */
function conditionOf({ conditions }: Case, { eventualities }: Automaton, product: Product): Condition {
  const onEdges = (condition: Acceptance<Formula>): Condition =>
    'parts' in condition
      ? { kind: condition.kind, parts: condition.parts.map(onEdges) }
      : { kind: condition.kind, predicate: (node, edge) => product.satisfies(condition.predicate, node, edge) };
  const fulfilled = eventualities.map(
    (eventuality): Condition => ({ kind: 'some', predicate: (_, edge) => !product.postpones(edge, eventuality) }),
  );
  return { kind: 'and', parts: [...fulfilled, ...conditions.map(onEdges)] };
}

/** Removes stuttering steps, unless the behavior ends by stuttering forever. */
function withoutStuttering({ stem, loop }: Lasso): Lasso {
  const turns = loop.filter((state, index) => state !== loop[(index + 1) % loop.length]);
  const around = turns.length === 0 ? loop.slice(0, 1) : turns;
  const way = [...stem, ...around.slice(0, 1)];
  return { stem: way.filter((state, index) => index < way.length - 1 && state !== way[index + 1]), loop: around };
}
