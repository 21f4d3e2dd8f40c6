/**
 * Assigns unequal partitions to nodes with the longest-processing-time rule: largest partition first, each to the node
 * that ends up least loaded for its weight.
 *
 * R. Graham, "Bounds on Multiprocessing Timing Anomalies", SIAM J. Appl. Math. 17(2), 1969: for n equal nodes, the peak
 * load is at most 4/3 of the optimum.
 */

/** The node of each partition, as an index into `weights`. */
export function assignByLoad(loads: readonly number[], weights: readonly number[]): number[] {
  const nodeLoads = weights.map(() => 0);
  const owners = loads.map(() => 0);
  const order = loads
    .map((_, partition) => partition)
    .sort((a, b) => (loads[b] as number) - (loads[a] as number) || a - b);
  for (const partition of order) {
    const load = loads[partition] as number;
    const after = (node: number): number => ((nodeLoads[node] as number) + load) / (weights[node] as number);
    let leastLoaded = 0;
    for (let node = 1; node < weights.length; node++) if (after(node) < after(leastLoaded)) leastLoaded = node;
    nodeLoads[leastLoaded] = (nodeLoads[leastLoaded] as number) + load;
    owners[partition] = leastLoaded;
  }
  return owners;
}
