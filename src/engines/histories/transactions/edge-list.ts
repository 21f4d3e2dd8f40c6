/** Dependency edges between transactions: appended to typed arrays, then indexed as compressed sparse rows (CSR). */
import { growArray } from '../grow-array.ts';

/** Edge kinds are bit flags, so that a set of kinds is a mask. */
export const WW = 1;
export const WR = 2;
export const RW = 4;
export const PROCESS = 8;
export const REALTIME = 16;
/** The edge follows from an axiom of the model rather than from a direct observation. */
export const INFERRED = 32;

export const NO_LABEL = -1;

/** Mutable and unboxed for speed: a million transactions have several million edges. */
export class EdgeList {
  count = 0;
  from: Int32Array;
  to: Int32Array;
  kind: Uint8Array;
  /** The version that explains the edge: the one read (wr) or the later one (ww, rw). */
  label: Int32Array;

  /** `expected` is the initial capacity. */
  constructor(expected = 1024) {
    const capacity = Math.max(expected, 1);
    this.from = new Int32Array(capacity);
    this.to = new Int32Array(capacity);
    this.kind = new Uint8Array(capacity);
    this.label = new Int32Array(capacity);
  }

  add(from: number, to: number, kind: number, label: number): void {
    if (this.count === this.from.length) this.grow();
    this.from[this.count] = from;
    this.to[this.count] = to;
    this.kind[this.count] = kind;
    this.label[this.count] = label;
    this.count++;
  }

  private grow(): void {
    const length = this.from.length * 2;
    this.from = growArray(this.from, length);
    this.to = growArray(this.to, length);
    this.kind = growArray(this.kind, length);
    this.label = growArray(this.label, length);
  }
}

/** A CSR index: the outgoing edge indexes of node v are `edges[starts[v]]` up to `edges[starts[v + 1]]`. */
export interface Rows {
  readonly nodes: number;
  readonly starts: Int32Array;
  readonly edges: Int32Array;
}

export function rowsOf(list: EdgeList, nodes: number, kinds: number): Rows {
  const starts = new Int32Array(nodes + 1);
  for (let e = 0; e < list.count; e++) {
    if ((list.kind[e] as number) & kinds) increment(starts, (list.from[e] as number) + 1);
  }
  for (let v = 0; v < nodes; v++) starts[v + 1] = (starts[v + 1] as number) + (starts[v] as number);
  const next = starts.slice(0, nodes);
  const edges = new Int32Array(starts[nodes] as number);
  for (let e = 0; e < list.count; e++) {
    if (!((list.kind[e] as number) & kinds)) continue;
    const from = list.from[e] as number;
    edges[next[from] as number] = e;
    increment(next, from);
  }
  return { nodes, starts, edges };
}

function increment(counts: Int32Array, at: number): void {
  counts[at] = (counts[at] as number) + 1;
}
