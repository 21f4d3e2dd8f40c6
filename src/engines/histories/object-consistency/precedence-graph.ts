/**
 * An order that grows edge by edge. For every node the set of all that precedes it is kept as a row of bits, so what
 * precedes what is one look; an edge costs n/32 words for each node behind it. Every edge keeps its reason, to tell
 * afterwards why one thing came before another.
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
  /** Numbers of the edges out of each node. */
  private readonly out: number[][];

  constructor(size: number) {
    this.words = (size + 31) >>> 5;
    this.before = new Uint32Array(size * this.words);
    this.out = Array.from({ length: size }, () => []);
  }

  precedes(a: number, b: number): boolean {
    return (((this.before[b * this.words + (a >>> 5)] as number) >>> (a & 31)) & 1) === 1;
  }

  /** False when it closes a circle, which is then to be found among the edges. */
  add(from: number, to: number, reason: Reason): boolean {
    if (this.precedes(from, to)) return true;
    this.out[from]?.push(this.edges.length);
    this.edges.push({ from, to, reason });
    if (from === to || this.precedes(to, from)) return false;
    this.spread(from, to);
    return true;
  }

  /**
   * The shortest way from one node to another over the first `limit` edges; empty when there is none, or nothing to go.
   */
  pathOf(from: number, to: number, limit: number): readonly Edge<Reason>[] {
    const cameBy = new Map<number, Edge<Reason> | undefined>([[from, undefined]]);
    for (const node of cameBy.keys()) {
      if (node === to) break;
      for (const number of this.out[node] ?? []) {
        const edge = this.edges[number];
        if (edge !== undefined && number < limit && !cameBy.has(edge.to)) cameBy.set(edge.to, edge);
      }
    }
    const path: Edge<Reason>[] = [];
    for (let edge = cameBy.get(to); edge !== undefined; edge = cameBy.get(edge.from)) path.unshift(edge);
    return path;
  }

  /** What precedes `from`, and `from` itself, now precedes `to` and all behind it. */
  private spread(from: number, to: number): void {
    const waiting = [to];
    for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
      if (this.precedes(from, node)) continue;
      const source = from * this.words;
      const target = node * this.words;
      for (let word = 0; word < this.words; word++) {
        this.before[target + word] = (this.before[target + word] as number) | (this.before[source + word] as number);
      }
      const own = target + (from >>> 5);
      this.before[own] = (this.before[own] as number) | (1 << (from & 31));
      for (const number of this.out[node] ?? []) waiting.push(this.edges[number]?.to as number);
    }
  }
}
