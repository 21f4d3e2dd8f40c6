/**
 * Whether the committed transactions have an order that respects both their dependencies and real time. One topological
 * pass over the dependencies suffices (Kahn 1962): a transaction can take effect no earlier than the latest invocation
 * among itself and its dependencies, and an order exists if and only if that is never after its completion. Linear
 * time; produces no counterexample.
 */
import { rowsOf } from './edge-list.ts';
import type { Observations } from './observations.ts';

export function hasSerialOrder({ table, edges }: Observations): boolean {
  const { size, invoked, completed } = table;
  const { starts, edges: out } = rowsOf(edges, size, ~0);
  const inDegree = new Int32Array(size);
  for (let e = 0; e < edges.count; e++) {
    const to = edges.to[e] as number;
    inDegree[to] = (inDegree[to] as number) + 1;
  }
  const earliest = invoked.slice();
  const ready: number[] = [];
  let sorted = 0;
  for (let root = 0; root < size; root++) {
    // Nodes that were already processed have in-degree -1.
    if (inDegree[root] !== 0) continue;
    ready.push(root);
    while (ready.length > 0) {
      const t = ready.pop() as number;
      inDegree[t] = -1;
      sorted++;
      const effectiveAt = earliest[t] as number;
      if (effectiveAt > (completed[t] as number)) return false;
      for (let at = starts[t] as number; at < (starts[t + 1] as number); at++) {
        const to = edges.to[out[at] as number] as number;
        if ((earliest[to] as number) < effectiveAt) earliest[to] = effectiveAt;
        inDegree[to] = (inDegree[to] as number) - 1;
        if (inDegree[to] === 0) ready.push(to);
      }
    }
  }
  return sorted === size;
}
