import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { closureOf, copyOf, extend, reaches } from './closure.ts';
import { EdgeList, NO_LABEL, WW } from './edge-list.ts';

test.each([5, 32, 33, 100])('reachability among %i nodes agrees with a graph search', (nodes) => {
  const rng = createPrng(nodes);
  const all = Array.from({ length: nodes }, (_, node) => node);
  const height = all.map(() => rng.nextFloat());
  const edges = Array.from({ length: 4 * nodes }, () => [rng.nextInt(nodes), rng.nextInt(nodes)] as const).filter(
    ([from, to]) => height[from]! < height[to]!,
  );
  const reachable = (subset: typeof edges, start: number): number[] => {
    const found = new Set([start]);
    for (const node of found) for (const [from, to] of subset) if (from === node) found.add(to);
    return all.filter((node) => node !== start && found.has(node));
  };
  const early = edges.slice(0, nodes);
  const list = new EdgeList(1);
  for (const [from, to] of early) list.add(from, to, WW, NO_LABEL);
  const before = closureOf(list, nodes)!;
  const after = copyOf(before);
  for (const [from, to] of edges.slice(nodes)) extend(after, from, to);

  for (const from of all) {
    expect(all.filter((to) => reaches(before, from, to))).toEqual(reachable(early, from));
    expect(all.filter((to) => reaches(after, from, to))).toEqual(reachable(edges, from));
  }
  list.add(early[0]![1], early[0]![0], WW, NO_LABEL);
  expect(closureOf(list, nodes)).toBeUndefined();
});
