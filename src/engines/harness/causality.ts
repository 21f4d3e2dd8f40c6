/**
 * Causality tracking: finds the nodes on a message path from a request to its response.
 *
 *     client → n1 → n2 → n1 → client    the request reached 2 of 5 nodes, so no majority agreed to it
 *
 * A node on such a path may have ignored the request, so the count is an upper bound: a count below a majority proves
 * that the response had no quorum. Shared disks and read leases are not visible to this analysis.
 */

/** Sets of nodes are stored as bit masks. */
export const NODES_TRACKED_MAX = 30;

/** Maximum number of requests that are tracked at the same time. */
const REQUESTS_TRACKED_MAX = 300;

/** Maps each open request to the nodes that it has reached. Immutable, so that messages can share it. */
export type CausalContext = ReadonlyMap<number, number>;

const EMPTY: CausalContext = new Map();

export class CausalityTracker {
  private readonly contexts: CausalContext[];
  private readonly open = new Set<number>();
  private readonly allNodes: number;

  constructor(nodes: number) {
    this.contexts = Array.from({ length: nodes }, () => EMPTY);
    this.allNodes = 2 ** nodes - 1;
  }

  /** A client's request reached a node. */
  requested(request: number, node: number): void {
    this.open.add(request);
    // Sets iterate in insertion order, so the first request is the oldest and the least likely to get a response.
    const [oldest = request] = this.open;
    if (this.open.size > REQUESTS_TRACKED_MAX) this.open.delete(oldest);
    this.merge(node, new Map([[request, 0]]));
  }

  /** The causal context that a message from `node` carries. */
  of(node: number): CausalContext {
    return this.contexts[node] ?? EMPTY;
  }

  merge(node: number, incoming: CausalContext): void {
    const before = this.of(node);
    let after: Map<number, number> | undefined;
    for (const [request, nodes] of incoming) {
      if (!this.open.has(request)) continue;
      const previous = before.get(request) ?? 0;
      const merged = previous | nodes | (1 << node);
      if (merged === previous) continue;
      after ??= new Map([...before].filter(([each]) => this.open.has(each)));
      after.set(request, merged);
    }
    if (after !== undefined) this.contexts[node] = after;
  }

  /** A request that reaches a service counts as reaching all nodes, because the service acts as a quorum. */
  throughService(incoming: CausalContext): CausalContext {
    return new Map([...incoming.keys()].map((request) => [request, this.allNodes]));
  }

  /**
   * Stops tracking the request and returns the nodes that it had reached when `node` responded. Returns undefined if
   * the request was no longer tracked.
   */
  complete(request: number, node: number): readonly number[] | undefined {
    const nodes = this.of(node).get(request) ?? 0;
    if (!this.open.delete(request)) return undefined;
    return this.contexts.flatMap((_, each) => ((nodes & (1 << each)) !== 0 ? [each] : []));
  }
}
