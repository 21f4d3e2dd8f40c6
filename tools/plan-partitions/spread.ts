/**
 * How evenly nodes are loaded: by the requests of the question if they are enough to tell, otherwise by all possible
 * keys.
 */
import { type Balance, balanceOf, loadsOfNodes, sumOf } from '../../src/engines/partitioning/balance.ts';
import { type KeySpace, keySpaceOf } from '../../src/engines/partitioning/key-space.ts';
import { type KeyTable, keyTable } from '../../src/engines/partitioning/keys.ts';
import { type Placement, placeAll } from '../../src/engines/partitioning/placement.ts';
import type { Workload } from '../../src/engines/partitioning/workload.ts';
import { rounded } from './figures.ts';
import type { PartitionReport } from './schema.ts';

export interface Spread {
  readonly keySpace: KeySpace;
  /** Part of the requests that each node gets, or of all keys that it has. */
  readonly shares: ArrayLike<number>;
  readonly balance: NonNullable<PartitionReport['balance']>;
}

/** Fewer requests would show their own chance rather than the load. */
export const REQUESTS_PER_NODE_MIN = 100;

export function spreadOf(placement: Placement, given: KeyTable, workload: Workload | undefined): Spread {
  const { nodes } = placement;
  const keySpace = keySpaceOf(placement);
  const shares = workload && sharesOfRequests(placement, given, workload, keySpace);
  if (shares === undefined) {
    const [low, high] = keySpace.cvInterval;
    const interval = keySpace.keys === 0 ? {} : { cv_low: rounded(low), cv_high: rounded(high) };
    const balance = { ...figures(keySpace, placement), of: 'all possible keys' as const, ...interval };
    return { keySpace, shares: keySpace.shares, balance };
  }
  const loads = balanceOf(
    shares,
    nodes.map(({ weight }) => weight),
  );
  const balance = { ...figures(loads, placement), of: 'requests' as const, all_keys_cv: rounded(keySpace.cv) };
  return { keySpace, shares, balance };
}

function sharesOfRequests(
  placement: Placement,
  given: KeyTable,
  { keys, shares, rest, requests }: Workload,
  keySpace: KeySpace,
): Float64Array | undefined {
  const nodes = placement.nodes.length;
  if (requests !== undefined) {
    if (requests < REQUESTS_PER_NODE_MIN * nodes) return undefined;
    const loads = loadsOfNodes(placeAll(placement, given), nodes);
    return loads.map((load) => load / sumOf(loads));
  }
  const loads = loadsOfNodes(placeAll(placement, keyTable(keys)), nodes, shares);
  // Keys that do not matter alone are spread like all keys.
  return loads.map((load, node) => load + rest * (keySpace.shares[node] as number));
}

function figures({ peakToMean, cv, fullest }: Balance, { nodes }: Placement) {
  return { peak_to_mean: rounded(peakToMean), cv: rounded(cv), fullest: nodes[fullest]?.id ?? '' };
}
