/**
 * Tarjan's strongly connected components algorithm (1972), iterative because histories can have chains of a million
 * transactions. Linear in nodes and edges. Components are numbered in reverse topological order.
 */
import type { EdgeList, Rows } from './edge-list.ts';

export interface Components {
  /** The component of each node. Component numbers never increase along an edge. */
  readonly of: Int32Array;
  readonly count: number;
  /** The components with at least two nodes, each as a sorted node list. */
  readonly cyclic: readonly Int32Array[];
}

export function strongComponents(list: EdgeList, rows: Rows): Components {
  const { nodes, starts, edges } = rows;
  const of = new Int32Array(nodes).fill(-1);
  const low = new Int32Array(nodes);
  const index = new Int32Array(nodes);
  const cursor = new Int32Array(nodes);
  const path = new Int32Array(nodes);
  const stack = new Int32Array(nodes);
  const cyclic: Int32Array[] = [];
  let count = 0;
  let time = 0;
  for (let root = 0; root < nodes; root++) {
    if (index[root] !== 0) continue;
    let depth = 0;
    let stackSize = 0;
    path[depth++] = root;
    while (depth > 0) {
      const v = path[depth - 1] as number;
      if (index[v] === 0) {
        index[v] = ++time;
        low[v] = time;
        cursor[v] = starts[v] as number;
        stack[stackSize++] = v;
      }
      const end = starts[v + 1] as number;
      let descended = false;
      let at = cursor[v] as number;
      while (at < end) {
        const w = list.to[edges[at] as number] as number;
        if (index[w] === 0) {
          path[depth++] = w;
          descended = true;
          break;
        }
        if (of[w] === -1 && (low[w] as number) < (low[v] as number)) low[v] = low[w] as number;
        at++;
      }
      // The cursor stays on the edge to the child, so that the child's low link is picked up on return.
      cursor[v] = at;
      if (descended) continue;
      depth--;
      if (low[v] !== index[v]) continue;
      const bottom = popComponent(stack, stackSize, v, of, count++);
      if (stackSize - bottom > 1) cyclic.push(stack.slice(bottom, stackSize).sort());
      stackSize = bottom;
    }
  }
  return { of, count, cyclic };
}

/** Assigns the component to `v` and the nodes above it on the stack. Returns the stack index of `v`. */
function popComponent(stack: Int32Array, stackSize: number, v: number, of: Int32Array, component: number): number {
  let bottom = stackSize;
  do {
    bottom--;
    of[stack[bottom] as number] = component;
  } while (stack[bottom] !== v);
  return bottom;
}
