/** The suggested neighbors for the broadcast workload. The topology names are Maelstrom's. */
export const TOPOLOGIES = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const;
export type Topology = (typeof TOPOLOGIES)[number];

/** Node 0 is the root of a tree; a plain `tree` has two branches at each node. */
const BRANCHES: Partial<Readonly<Record<Topology, number>>> = { tree: 2, tree2: 2, tree3: 3, tree4: 4 };

export function neighborsIn(topology: Topology, names: readonly string[]): Readonly<Record<string, readonly string[]>> {
  const numbers = names.map((_, index) => index);
  const areNeighbors = neighborTest(topology, names.length);
  return Object.fromEntries(
    names.map((name, index) => [
      name,
      numbers.flatMap((other) =>
        areNeighbors(Math.min(index, other), Math.max(index, other)) ? (names[other] ?? []) : [],
      ),
    ]),
  );
}

/** The returned predicate takes the lower node index first. */
function neighborTest(topology: Topology, nodes: number): (low: number, high: number) => boolean {
  const branches = BRANCHES[topology];
  if (branches !== undefined) return (low, high) => low !== high && Math.floor((high - 1) / branches) === low;
  if (topology === 'line') return (low, high) => high === low + 1;
  if (topology === 'total') return (low, high) => low !== high;
  // The grid is as square as possible.
  const columns = Math.ceil(Math.sqrt(nodes));
  return (low, high) => high === low + columns || (high === low + 1 && high % columns !== 0);
}
