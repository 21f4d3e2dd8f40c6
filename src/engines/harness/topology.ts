/** What nodes of a broadcast are told of their neighbours, as a suggestion. The names are Maelstrom's. */
export const TOPOLOGIES = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const;
export type Topology = (typeof TOPOLOGIES)[number];

/** Node 0 is the root of a tree; a plain `tree` has two branches at each node. */
const BRANCHES: Partial<Readonly<Record<Topology, number>>> = { tree: 2, tree2: 2, tree3: 3, tree4: 4 };

export function neighboursIn(
  topology: Topology,
  names: readonly string[],
): Readonly<Record<string, readonly string[]>> {
  const numbers = names.map((_, index) => index);
  const areNeighbours = neighbourTest(topology, names.length);
  return Object.fromEntries(
    names.map((name, index) => [
      name,
      numbers.flatMap((other) =>
        areNeighbours(Math.min(index, other), Math.max(index, other)) ? (names[other] ?? []) : [],
      ),
    ]),
  );
}

/** Of two different nodes, the one with the lower number first. */
function neighbourTest(topology: Topology, nodes: number): (low: number, high: number) => boolean {
  const branches = BRANCHES[topology];
  if (branches !== undefined) return (low, high) => low !== high && Math.floor((high - 1) / branches) === low;
  if (topology === 'line') return (low, high) => high === low + 1;
  if (topology === 'total') return (low, high) => low !== high;
  // As square as it can be.
  const columns = Math.ceil(Math.sqrt(nodes));
  return (low, high) => high === low + columns || (high === low + 1 && high % columns !== 0);
}
