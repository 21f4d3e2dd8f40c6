/** Topological sort that always picks the ready node with the lowest priority value (Kahn 1962, with a heap). */
import { EventQueue } from '../../../kernel/event-queue.ts';
import { type EdgeList, rowsOf } from './edge-list.ts';

/** Returns the rank of each node. The graph must be acyclic. Ties are broken by node index. */
export function topologicalOrder(list: EdgeList, nodes: number, priority: Float64Array): Int32Array {
  const rows = rowsOf(list, nodes, ~0);
  const inDegree = new Int32Array(nodes);
  for (let e = 0; e < list.count; e++) {
    const to = list.to[e] as number;
    inDegree[to] = (inDegree[to] as number) + 1;
  }
  const ranks = new Int32Array(nodes);
  const ready = new EventQueue();
  const add = (v: number): void => ready.pushAt(v, priority[v] as number, 0, v, 0, undefined);
  for (let v = 0; v < nodes; v++) if (inDegree[v] === 0) add(v);
  for (let next = 0; ready.pop(); next++) {
    const v = ready.a;
    ranks[v] = next;
    for (let at = rows.starts[v] as number; at < (rows.starts[v + 1] as number); at++) {
      const to = list.to[rows.edges[at] as number] as number;
      inDegree[to] = (inDegree[to] as number) - 1;
      if (inDegree[to] === 0) add(to);
    }
  }
  return ranks;
}
