/**
 * The transitive closure of a growing DAG as a bit matrix: O(1) queries, and at most n²/32 word operations per new
 * edge.
 */
import { type EdgeList, type Rows, rowsOf } from './edge-list.ts';
import { strongComponents } from './strong-components.ts';

export interface Closure {
  readonly nodes: number;
  readonly words: number;
  /** Row v holds the nodes reachable from v, excluding v itself. */
  readonly bits: Uint32Array;
}

/** Undefined if the graph has a cycle. */
export function closureOf(list: EdgeList, nodes: number): Closure | undefined {
  const rows = rowsOf(list, nodes, ~0);
  const components = strongComponents(list, rows);
  if (components.cyclic.length > 0) return undefined;
  const words = (nodes + 31) >>> 5;
  const closure = { nodes, words, bits: new Uint32Array(nodes * words) };
  // Components are in reverse topological order, so a node's successors are processed before the node.
  const order = new Int32Array(nodes);
  for (let v = 0; v < nodes; v++) order[components.of[v] as number] = v;
  for (const v of order) joinSuccessors(closure, list, rows, v);
  return closure;
}

function joinSuccessors(closure: Closure, list: EdgeList, rows: Rows, v: number): void {
  for (let at = rows.starts[v] as number; at < (rows.starts[v + 1] as number); at++) {
    join(closure, v, list.to[rows.edges[at] as number] as number);
  }
}

/** Marks `to` and everything reachable from it as reachable from `v`. */
function join({ words, bits }: Closure, v: number, to: number): void {
  const own = v * words;
  const other = to * words;
  for (let w = 0; w < words; w++) bits[own + w] = (bits[own + w] as number) | (bits[other + w] as number);
  const word = own + (to >>> 5);
  bits[word] = (bits[word] as number) | (1 << (to & 31));
}

export function reaches({ words, bits }: Closure, from: number, to: number): boolean {
  return (((bits[from * words + (to >>> 5)] as number) >>> (to & 31)) & 1) === 1;
}

/** The edge must not close a cycle. */
export function extend(closure: Closure, from: number, to: number): void {
  if (reaches(closure, from, to)) return;
  for (let v = 0; v < closure.nodes; v++) {
    if ((v === from || reaches(closure, v, from)) && !reaches(closure, v, to)) join(closure, v, to);
  }
}

export function copyOf(closure: Closure): Closure {
  return { ...closure, bits: closure.bits.slice() };
}
