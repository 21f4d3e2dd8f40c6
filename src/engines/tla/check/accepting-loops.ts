/**
 * Finds the loops of a product that meet an acceptance condition (C. Baier et al., "Generic Emptiness Check for Fun and
 * Profit", 2019; E. Emerson, C.-L. Lei, "Modalities for Model Checking", 1987).
 *
 * A loop through all edges of a strongly connected component meets every `some` that any loop in it meets. To meet an
 * `every`, the edges that fail it are removed and the rest is searched again. That is polynomial for any number of weak
 * and strong fairness conditions; only a conjunction of disjunctions of `every` needs backtracking.
 */
import { componentsOf, type Edges, OUTSIDE } from '../../model-checker/liveness/components.ts';
import { loopThrough, type Obligation, type PathEdge, shortestPath } from '../../model-checker/liveness/lasso.ts';
import type { Meter } from '../values/meter.ts';
import type { Acceptance } from './acceptance.ts';
import { type Product, WORK_PER_EDGE } from './product.ts';

export type Condition = Acceptance<Obligation>;

/** A part of the product: these nodes, and the edges between them that pass all filters. */
interface Region {
  readonly nodes: readonly number[];
  readonly filters: readonly Obligation[];
}

/** A strongly connected region in which a loop that meets all demands is accepting. */
export interface AcceptingRegion extends Region {
  readonly demands: readonly Obligation[];
}

export interface Lasso {
  /** The states from an initial state up to the loop. The last state of `loop` leads back to its first. */
  readonly stem: readonly number[];
  readonly loop: readonly number[];
}

const TRUE: Condition = { kind: 'and', parts: [] };
const FALSE: Condition = { kind: 'or', parts: [] };
const ANY_EDGE: Obligation = () => true;

export class LoopSearch {
  private readonly product: Product;
  private readonly meter: Meter;
  /** The nodes of the current region. `indexes` maps each to its index here; its other entries are stale. */
  private members: readonly number[] = [];
  private readonly indexes: Int32Array;

  constructor(product: Product, meter: Meter) {
    this.product = product;
    this.meter = meter;
    this.indexes = new Int32Array(product.count);
  }

  /** Generated on demand, terminal components first. */
  acceptingRegions(condition: Condition): Iterable<AcceptingRegion> {
    const nodes = Array.from({ length: this.product.count }, (_, node) => node);
    return this.inRegion({ nodes, filters: [] }, condition);
  }

  private *inRegion(region: Region, condition: Condition): Generator<AcceptingRegion> {
    const conjuncts = conjunctsOf(condition);
    const required = conjuncts.flatMap((each) => (each.kind === 'every' ? [each.predicate] : []));
    const filters = [...region.filters, ...required];
    const rest: Condition = { kind: 'and', parts: conjuncts.filter(({ kind }) => kind !== 'every') };
    for (const nodes of this.componentsOf({ nodes: region.nodes, filters })) {
      const component = { nodes, filters };
      this.enter(nodes);
      if (!this.hasEdge(component, ANY_EDGE)) continue;
      const possible = this.simplify(component, rest);
      if (possible !== FALSE) yield* this.inComponent(component, possible);
    }
  }

  /** `condition` is simplified: the component as a whole meets each `some` in it, and no `every`. */
  private *inComponent(component: Region, condition: Condition): Generator<AcceptingRegion> {
    const demands = demandsOf(condition);
    if (demands !== undefined) {
      yield { ...component, demands };
      return;
    }
    const conjuncts = conjunctsOf(condition);
    const unmet = conjuncts.find((each) => demandsOf(each) === undefined);
    if (unmet?.kind !== 'or' || conjuncts.some(({ kind }) => kind === 'every')) {
      yield* this.inRegion(component, condition);
      return;
    }
    const others = conjuncts.filter((each) => each !== unmet);
    for (const alternative of unmet.parts) {
      let isFound = false;
      for (const region of this.inRegion(component, { kind: 'and', parts: [alternative, ...others] })) {
        isFound = true;
        yield region;
      }
      if (isFound) return;
    }
  }

  /**
   * Replaces conditions that no loop in the component can meet by FALSE, and an `every` that all its loops meet by
   * TRUE.
   */
  private simplify(component: Region, condition: Condition): Condition {
    if ('predicate' in condition) {
      const { kind, predicate } = condition;
      if (!this.hasEdge(component, predicate)) return FALSE;
      return kind === 'some' || this.hasEdge(component, (node, edge) => !predicate(node, edge)) ? condition : TRUE;
    }
    const decisive = condition.kind === 'and' ? FALSE : TRUE;
    const neutral = condition.kind === 'and' ? TRUE : FALSE;
    const parts: Condition[] = [];
    for (const each of condition.parts) {
      const part = this.simplify(component, each);
      if (part === decisive) return decisive;
      if (part !== neutral) parts.push(part);
    }
    return parts.length > 1 ? { kind: condition.kind, parts } : (parts[0] ?? neutral);
  }

  private enter(nodes: readonly number[]): void {
    this.members = nodes;
    for (let index = 0; index < nodes.length; index++) this.indexes[nodes[index] as number] = index;
  }

  private isMember(node: number): boolean {
    return this.members[this.indexes[node] as number] === node;
  }

  /** The region must have been entered. */
  private isInside({ filters }: Region, node: number, edge: number): boolean {
    this.meter.spend(WORK_PER_EDGE);
    if (!this.isMember(this.product.target(edge))) return false;
    for (const filter of filters) if (!filter(node, edge)) return false;
    return true;
  }

  private hasEdge(region: Region, predicate: Obligation): boolean {
    const { product } = this;
    for (const node of region.nodes)
      for (let edge = product.firstEdge(node); edge < product.firstEdge(node + 1); edge++)
        if (this.isInside(region, node, edge) && predicate(node, edge)) return true;
    return false;
  }

  /** Works on a renumbered view of the region, so that the cost does not depend on the size of the product. */
  private componentsOf(region: Region): readonly (readonly number[])[] {
    const { product, indexes, meter } = this;
    const { nodes } = region;
    if (nodes.length === 1) return [nodes];
    if (nodes.length === product.count && region.filters.length === 0)
      return componentsOf(product, nodes, () => {
        meter.spend(WORK_PER_EDGE);
        return true;
      });
    this.enter(nodes);
    const firstEdges = new Int32Array(nodes.length + 1);
    for (let index = 0; index < nodes.length; index++) {
      const node = nodes[index] as number;
      firstEdges[index + 1] = (firstEdges[index] as number) + product.firstEdge(node + 1) - product.firstEdge(node);
    }
    const targets = new Int32Array(firstEdges[nodes.length] as number);
    let at = 0;
    for (const node of nodes)
      for (let edge = product.firstEdge(node); edge < product.firstEdge(node + 1); edge++)
        targets[at++] = this.isInside(region, node, edge) ? (indexes[product.target(edge)] as number) : OUTSIDE;
    const view: Edges = {
      count: nodes.length,
      firstEdge: (index) => firstEdges[index] as number,
      target: (edge) => {
        meter.spend(WORK_PER_EDGE);
        return targets[edge] as number;
      },
    };
    const components = componentsOf(view, [...nodes.keys()], () => true);
    return components.map((component) => component.map((index) => nodes[index] as number));
  }

  /** A shortest path into one of the regions, and a loop there that meets all its demands. */
  lassoInto(regions: readonly AcceptingRegion[]): Lasso {
    const { product } = this;
    // Maps each node to the 1-based number of its region.
    const regionOf = new Uint32Array(product.count);
    for (const [index, { nodes }] of regions.entries()) for (const node of nodes) regionOf[node] = index + 1;
    const starts = Array.from({ length: product.initialNodes }, (_, node) => node);
    const first = starts.find((node) => regionOf[node] !== 0);
    const isEntry: Obligation = (_, edge) => regionOf[product.target(edge)] !== 0;
    const stem = first === undefined ? shortestPath(product, starts, () => true, isEntry) : [];
    const start = first ?? product.target((stem.at(-1) as PathEdge).edge);
    const loop = this.loopIn(regions[(regionOf[start] as number) - 1] as AcceptingRegion, start);
    const statesOf = (path: readonly PathEdge[]): number[] => path.map(({ state }) => product.stateOf(state));
    return { stem: statesOf(stem), loop: statesOf(loop) };
  }

  private loopIn(region: AcceptingRegion, start: number): readonly PathEdge[] {
    const { product } = this;
    this.enter(region.nodes);
    const isKept = new Uint8Array(product.firstEdge(product.count));
    for (const node of region.nodes)
      for (let edge = product.firstEdge(node); edge < product.firstEdge(node + 1); edge++)
        if (this.isInside(region, node, edge)) isKept[edge] = 1;
    const view: Edges = {
      count: product.count,
      firstEdge: (node) => product.firstEdge(node),
      target: (edge) => (isKept[edge] === 1 ? product.target(edge) : OUTSIDE),
    };
    // A counterexample lists only states, so any parallel edge between two of them can satisfy a demand.
    const isMetByParallelEdge = ({ state: node, edge: taken }: PathEdge, demand: Obligation): boolean => {
      for (let edge = product.firstEdge(node); edge < product.firstEdge(node + 1); edge++)
        if (view.target(edge) === view.target(taken) && demand(node, edge)) return true;
      return false;
    };
    return loopThrough(view, (node) => node !== OUTSIDE, start, region.demands, isMetByParallelEdge);
  }
}

function conjunctsOf(condition: Condition): readonly Condition[] {
  return condition.kind === 'and' ? condition.parts.flatMap(conjunctsOf) : [condition];
}

/** Predicates that satisfy the condition if a loop meets each of them; undefined if it depends on an `every`. */
function demandsOf(condition: Condition): readonly Obligation[] | undefined {
  if ('predicate' in condition) return condition.kind === 'some' ? [condition.predicate] : undefined;
  const parts = condition.parts.map(demandsOf);
  if (condition.kind === 'or') return parts.find((part) => part !== undefined);
  return parts.every((part) => part !== undefined) ? parts.flat() : undefined;
}
