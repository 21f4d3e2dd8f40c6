/**
 * Whether the committed transactions have an order that respects their dependencies and real time: one pass over the
 * dependencies alone (Kahn 1962), since real time needs no edges for that. A transaction takes effect at the earliest
 * when it and all that it depends on have been invoked; there is an order exactly if each does so before it completes.
 * Linear; says nothing about why there is none.
 */
import { rowsOf } from './edge-list.ts';
import type { Observations } from './observations.ts';

export function hasSerialOrder({ table, edges }: Observations): boolean {
  const { size, invoked, completed } = table;
  const { starts, edges: out } = rowsOf(edges, size, ~0);
  const waitsFor = new Int32Array(size);
  for (let e = 0; e < edges.count; e++) {
    const to = edges.to[e] as number;
    waitsFor[to] = (waitsFor[to] as number) + 1;
  }
  const earliest = invoked.slice();
  const ready: number[] = [];
  let placed = 0;
  for (let root = 0; root < size; root++) {
    // What became ready through another one was taken from the stack then, and waits for less than nothing.
    if (waitsFor[root] !== 0) continue;
    ready.push(root);
    while (ready.length > 0) {
      const t = ready.pop() as number;
      waitsFor[t] = -1;
      placed++;
      const moment = earliest[t] as number;
      if (moment > (completed[t] as number)) return false;
      for (let at = starts[t] as number; at < (starts[t + 1] as number); at++) {
        const to = edges.to[out[at] as number] as number;
        if ((earliest[to] as number) < moment) earliest[to] = moment;
        waitsFor[to] = (waitsFor[to] as number) - 1;
        if (waitsFor[to] === 0) ready.push(to);
      }
    }
  }
  return placed === size;
}
