/**
 * Which nodes can know of a request when it is answered: those on a path of messages from the request to the answer.
 *
 *     client → n1 → n2 → n1 → client     2 of 5 nodes can know: a majority did not agree to this
 *
 * A node on such a path may have ignored the request, so the count is an upper bound: where it is below a majority, the
 * answer was certainly given without one. What it does not see: nodes that share a disk, and leases that allow a node to
 * answer reads alone.
 */

/** Sets of nodes are the bits of an integer. */
export const NODES_TRACKED_MAX = 30;

/** Requests followed at the same time. */
const FOLLOWED_MAX = 300;

/** For each open request, the nodes that can know of it. Never changed, so that messages can carry it along. */
export type Known = ReadonlyMap<number, number>;

const NOTHING: Known = new Map();

export class Knowledge {
  private readonly known: Known[];
  private readonly open = new Set<number>();
  private readonly everybody: number;

  constructor(nodes: number) {
    this.known = Array.from({ length: nodes }, () => NOTHING);
    this.everybody = 2 ** nodes - 1;
  }

  /** A client's request reached a node. */
  requested(request: number, node: number): void {
    this.open.add(request);
    // Sets keep their order, so the first is the oldest: nobody answers it any more.
    const [oldest = request] = this.open;
    if (this.open.size > FOLLOWED_MAX) this.open.delete(oldest);
    this.learns(node, new Map([[request, 0]]));
  }

  /** What a message from `node` carries. */
  of(node: number): Known {
    return this.known[node] ?? NOTHING;
  }

  learns(node: number, news: Known): void {
    const before = this.of(node);
    let after: Map<number, number> | undefined;
    for (const [request, nodes] of news) {
      if (!this.open.has(request)) continue;
      const had = before.get(request) ?? 0;
      const has = had | nodes | (1 << node);
      if (has === had) continue;
      after ??= new Map([...before].filter(([each]) => this.open.has(each)));
      after.set(request, has);
    }
    if (after !== undefined) this.known[node] = after;
  }

  /** What a service knows counts as known by all: it is a quorum of its own. */
  throughService(news: Known): Known {
    return new Map([...news.keys()].map((request) => [request, this.everybody]));
  }

  /**
   * Forgets the request, and returns the nodes that can have known of it when `node` answered; undefined if it was
   * forgotten before.
   */
  answered(request: number, node: number): readonly number[] | undefined {
    const nodes = this.of(node).get(request) ?? 0;
    if (!this.open.delete(request)) return undefined;
    return this.known.flatMap((_, each) => ((nodes & (1 << each)) !== 0 ? [each] : []));
  }
}
