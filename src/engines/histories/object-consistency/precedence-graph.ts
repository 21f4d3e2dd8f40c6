/**
 * An incrementally built partial order. Each node's predecessors are stored as a bitset, so a precedence query is O(1)
 * and adding an edge costs n/32 words per successor. Each edge records its reason, for explanations.
 */

export interface Edge<Reason> {
  readonly from: number;
  readonly to: number;
  readonly reason: Reason;
}

export class PrecedenceGraph<Reason> {
  readonly edges: Edge<Reason>[] = [];
  private readonly words: number;
  private readonly before: Uint32Array;
  /** Indexes of each node's outgoing edges. */
  private readonly out: number[][];

  constructor(size: number) {
    this.words = (size + 31) >>> 5;
    this.before = new Uint32Array(size * this.words);
    this.out = Array.from({ length: size }, () => []);
  }

  precedes(a: number, b: number): boolean {
    return (((this.before[b * this.words + (a >>> 5)] as number) >>> (a & 31)) & 1) === 1;
  }

  /** Returns false if the edge closes a cycle. The edge is still recorded, so that the cycle can be extracted. */
  add(from: number, to: number, reason: Reason): boolean {
    if (this.precedes(from, to)) return true;
    this.out[from]?.push(this.edges.length);
    this.edges.push({ from, to, reason });
    if (from === to || this.precedes(to, from)) return false;
    this.propagate(from, to);
    return true;
  }

  /** The shortest path that uses only the first `limit` edges. Empty if there is none, or if `from` equals `to`. */
  pathOf(from: number, to: number, limit: number): readonly Edge<Reason>[] {
    const parentEdge = new Map<number, Edge<Reason> | undefined>([[from, undefined]]);
    for (const node of parentEdge.keys()) {
      if (node === to) break;
      for (const index of this.out[node] ?? []) {
        const edge = this.edges[index];
        if (edge !== undefined && index < limit && !parentEdge.has(edge.to)) parentEdge.set(edge.to, edge);
      }
    }
    const path: Edge<Reason>[] = [];
    for (let edge = parentEdge.get(to); edge !== undefined; edge = parentEdge.get(edge.from)) path.unshift(edge);
    return path;
  }

  /** Adds `from` and its predecessors to the predecessors of `to` and of all its successors. */
  private propagate(from: number, to: number): void {
    const pending = [to];
    for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
      if (this.precedes(from, node)) continue;
      const source = from * this.words;
      const target = node * this.words;
      for (let word = 0; word < this.words; word++) {
        this.before[target + word] = (this.before[target + word] as number) | (this.before[source + word] as number);
      }
      const own = target + (from >>> 5);
      this.before[own] = (this.before[own] as number) | (1 << (from & 31));
      for (const index of this.out[node] ?? []) pending.push(this.edges[index]?.to as number);
    }
  }
}
