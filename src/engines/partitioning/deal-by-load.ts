/**
 * Which node takes which partition, when partitions are unequal: the largest first, each to the node that is emptiest
 * for its weight.
 *
 * R. Graham, "Bounds on Multiprocessing Timing Anomalies", SIAM J. Appl. Math. 17(2), 1969: the fullest of n equal
 * nodes has at most 4/3 of the best that is possible.
 */

/** The node of each partition, as an index into `weights`. */
export function dealByLoad(loads: readonly number[], weights: readonly number[]): number[] {
  const held = weights.map(() => 0);
  const owners = loads.map(() => 0);
  const order = loads
    .map((_, partition) => partition)
    .sort((a, b) => (loads[b] as number) - (loads[a] as number) || a - b);
  for (const partition of order) {
    const load = loads[partition] as number;
    const after = (node: number): number => ((held[node] as number) + load) / (weights[node] as number);
    let emptiest = 0;
    for (let node = 1; node < weights.length; node++) if (after(node) < after(emptiest)) emptiest = node;
    held[emptiest] = (held[emptiest] as number) + load;
    owners[partition] = emptiest;
  }
  return owners;
}
