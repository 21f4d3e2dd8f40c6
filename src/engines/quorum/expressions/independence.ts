/**
 * Checks whether the children of a threshold have disjoint node sets. Such children can be analyzed separately, even if
 * nodes repeat within a child. Memoized, because the same tree is queried thousands of times.
 */
import { nodesOf, type Threshold } from './expression.ts';

const cache = new WeakMap<Threshold, boolean>();

export function areIndependent(threshold: Threshold): boolean {
  const cached = cache.get(threshold);
  if (cached !== undefined) return cached;
  const seen = new Set<number>();
  let total = 0;
  for (const child of threshold.children) {
    const nodes = nodesOf(child);
    total += nodes.length;
    for (const node of nodes) seen.add(node);
  }
  cache.set(threshold, seen.size === total);
  return seen.size === total;
}
