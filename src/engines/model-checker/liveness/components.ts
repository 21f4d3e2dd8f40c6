/**
 * Finds the strongly connected components of a subgraph with an iterative version of Tarjan's algorithm (R. Tarjan,
 * SIAM Journal on Computing 1(2), 1972). Linear in states and edges.
 */

/** Target of an edge that leaves the state constraint. */
export const OUTSIDE = -1;

/**
 * A graph in compressed sparse row form: the edges of node n are `firstEdge(n)` up to, but excluding, `firstEdge(n +
 * 1)`.
 */
export interface Edges {
  readonly count: number;
  firstEdge(node: number): number;
  target(edge: number): number;
}

/** The components of the subgraph selected by `isInside`, each as a list of states, in reverse topological order. */
export function componentsOf(
  graph: Edges,
  roots: readonly number[],
  isInside: (state: number) => boolean,
): readonly (readonly number[])[] {
  const search = new TarjanSearch(graph, isInside);
  for (const root of roots) if (isInside(root)) search.from(root);
  return search.components;
}

class TarjanSearch {
  readonly components: number[][] = [];
  private readonly graph: Edges;
  private readonly isInside: (state: number) => boolean;
  /** Per state: discovery index plus one, low-link value, and whether the state is on the component stack. */
  private readonly orders: Int32Array;
  private readonly lowLinks: Int32Array;
  private readonly isOnStack: Uint8Array;
  private readonly stack: number[] = [];
  /** The depth-first path: its states, and the next edge of each. */
  private readonly path: number[] = [];
  private readonly edges: number[] = [];
  private discovered = 0;

  constructor(graph: Edges, isInside: (state: number) => boolean) {
    this.graph = graph;
    this.isInside = isInside;
    this.orders = new Int32Array(graph.count);
    this.lowLinks = new Int32Array(graph.count);
    this.isOnStack = new Uint8Array(graph.count);
  }

  from(root: number): void {
    if (this.orders[root] !== 0) return;
    this.enter(root);
    while (this.path.length > 0) this.advance();
  }

  private enter(state: number): void {
    this.discovered += 1;
    this.orders[state] = this.discovered;
    this.lowLinks[state] = this.discovered;
    this.isOnStack[state] = 1;
    this.stack.push(state);
    this.path.push(state);
    this.edges.push(this.graph.firstEdge(state));
  }

  private advance(): void {
    const { graph, path, edges, orders, lowLinks } = this;
    const state = path[path.length - 1] as number;
    const edge = edges[edges.length - 1] as number;
    if (edge === graph.firstEdge(state + 1)) {
      this.leave(state);
      return;
    }
    edges[edges.length - 1] = edge + 1;
    const target = graph.target(edge);
    if (target === OUTSIDE || !this.isInside(target)) return;
    if (orders[target] === 0) this.enter(target);
    else if (this.isOnStack[target] === 1)
      lowLinks[state] = Math.min(lowLinks[state] as number, orders[target] as number);
  }

  private leave(state: number): void {
    const { path, edges, orders, lowLinks } = this;
    path.pop();
    edges.pop();
    const parent = path.at(-1);
    if (parent !== undefined) lowLinks[parent] = Math.min(lowLinks[parent] as number, lowLinks[state] as number);
    if (lowLinks[state] !== orders[state]) return;
    const component: number[] = [];
    let member: number;
    do {
      member = this.stack.pop() as number;
      this.isOnStack[member] = 0;
      component.push(member);
    } while (member !== state);
    this.components.push(component);
  }
}
