/** The cycle searches on random graphs, compared with the enumeration of all simple cycles. */
import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { cyclesOf, shortestCycleIn } from './cycle-search.ts';
import { EdgeList, NO_LABEL, REALTIME, RW, rowsOf, WR, WW } from './edge-list.ts';
import { strongComponents } from './strong-components.ts';

type Edge = readonly [from: number, to: number, kind: number];

function simpleCycles(edges: readonly Edge[], path: readonly Edge[] = []): Edge[][] {
  const last = path.at(-1);
  if (last !== undefined && last[1] === path[0]![0]) return [[...path]];
  return edges
    .filter(([from, to]) => (last === undefined || from === last[1]) && path.every((edge) => edge[1] !== to))
    .flatMap((edge) => simpleCycles(edges, [...path, edge]));
}

function graphOf(edges: readonly Edge[], nodes: number) {
  const list = new EdgeList();
  for (const [from, to, kind] of edges) list.add(from, to, kind, NO_LABEL);
  const rows = rowsOf(list, nodes, ~0);
  return { list, rows, components: strongComponents(list, rows) };
}

const isClosed = (cycle: readonly Edge[]): boolean =>
  cycle.every(([, to], index) => to === cycle[(index + 1) % cycle.length]![0]);

test('finds the shortest cycle regardless of edge kinds', () => {
  const rng = createPrng(1);
  for (let run = 0; run < 200; run++) {
    const edges = Array.from({ length: 7 }, (): Edge => {
      const from = rng.nextInt(5);
      return [from, (from + 1 + rng.nextInt(4)) % 5, [WW, WR, RW, RW][rng.nextInt(4)]!];
    });
    const { list, components } = graphOf(edges, 5);
    const cycles = simpleCycles(edges);
    expect(components.cyclic.length > 0).toBe(cycles.length > 0);
    if (components.cyclic.length !== 1) continue;
    const found = shortestCycleIn(list, 5, components, stepBudget(1e6)).map((index) => edges[index]!);
    expect([isClosed(found), found.length]).toEqual([true, Math.min(...cycles.map(({ length }) => length))]);
  }
});

test.each([1, 2, 3])('%i real-time barriers do not count toward the length of a cycle', (barriers) => {
  const transactions = 5;
  const path = (kind: number, ...nodes: number[]): Edge[] =>
    nodes.slice(1).map((to, index) => [nodes[index]!, to, kind]);
  const detour = Array.from({ length: barriers }, (_, index) => transactions + index);
  // Both paths from 1 back to 0 need real time. The path through the barriers has fewer transactions.
  const edges = [...path(WW, 0, 1), ...path(REALTIME, 1, 3, 4, 0), ...path(REALTIME, 1, ...detour, 2, 0)];
  const { list, rows, components } = graphOf(edges, transactions + barriers);
  const local = new Int32Array(transactions + barriers).fill(-1);
  const { cycles } = cyclesOf(list, rows, components.cyclic[0]!, local, transactions, stepBudget(1e6));
  expect(cycles.map(({ type, edges: found }) => [type, found.map((index) => edges[index]![0])])).toEqual([
    ['G0-realtime', [0, 1, ...detour, 2]],
  ]);
});
