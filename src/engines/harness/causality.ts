/**
 * Causality tracking: finds the nodes on a message path from a request to its response.
 *
 *     client → n1 → n2 → n1 → client    the request reached 2 of 5 nodes, so no majority agreed to it
 *
 * A node on such a path may have ignored the request, so the count is an upper bound: a count below a majority proves
 * that the response had no quorum. Shared disks and read leases are not visible to this analysis.
 *
 * Each node keeps a matrix clock whose components count client requests (Wuu and Bernstein, PODC 1984), so the cost of a
 * message does not depend on the number of open requests.
 */

/** Every message merges a matrix of nodes × nodes integers. */
export const NODES_TRACKED_MAX = 30;

/**
 * The entry at `row * nodes + column` is the number of requests to node `column` that are known to have reached node
 * `row`. Immutable, so that messages can share it.
 */
export type CausalContext = readonly number[];

interface OpenRequest {
  readonly node: number;
  /** The position among the requests to that node, from 1. */
  readonly ordinal: number;
}

export class CausalityTracker {
  private readonly contexts: CausalContext[];
  /** The context that each node merged last. Idle traffic repeats it, and is then skipped. */
  private readonly merged: (CausalContext | undefined)[] = [];
  private readonly open = new Map<number, OpenRequest>();
  private readonly nodes: number;

  constructor(nodes: number) {
    const empty = new Array<number>(nodes * nodes).fill(0);
    this.contexts = Array.from({ length: nodes }, () => empty);
    this.nodes = nodes;
  }

  /** A client's request reached a node. */
  requested(request: number, node: number): void {
    const context = this.of(node).slice();
    const own = node * this.nodes + node;
    const ordinal = (context[own] ?? 0) + 1;
    context[own] = ordinal;
    this.contexts[node] = context;
    this.open.set(request, { node, ordinal });
  }

  /** The causal context that a message from `node` carries. */
  of(node: number): CausalContext {
    return this.contexts[node] ?? [];
  }

  merge(node: number, incoming: CausalContext): void {
    if (this.merged[node] === incoming) return;
    this.merged[node] = incoming;
    const { nodes } = this;
    const before = this.of(node);
    let after: number[] | undefined;
    for (let index = 0; index < incoming.length; index++) {
      const count = incoming[index] as number;
      if (count <= (before[index] as number)) continue;
      after ??= before.slice();
      after[index] = Math.max(after[index] as number, count);
      // The requests that have reached any node on the path have now reached the receiver too.
      const own = node * nodes + (index % nodes);
      after[own] = Math.max(after[own] as number, count);
    }
    if (after !== undefined) this.contexts[node] = after;
  }

  /** A request that reaches a service counts as reaching all nodes, because the service acts as a quorum. */
  throughService(incoming: CausalContext): CausalContext {
    const { nodes } = this;
    return incoming.map((_, index) => incoming[(index % nodes) * (nodes + 1)] ?? 0);
  }

  /** Returns the nodes that the request had reached when `node` responded; undefined for a second response. */
  complete(request: number, node: number): readonly number[] | undefined {
    const opened = this.open.get(request);
    if (opened === undefined) return undefined;
    this.open.delete(request);
    const context = this.of(node);
    const reached: number[] = [];
    for (let each = 0; each < this.nodes; each++) {
      if ((context[each * this.nodes + opened.node] ?? 0) >= opened.ordinal) reached.push(each);
    }
    return reached;
  }
}
