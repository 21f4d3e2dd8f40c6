/**
 * Computes how an algorithm divides the entire key space: exactly if it has a ring or table, otherwise by sampling
 * synthetic keys, with a 95% confidence interval.
 */
import { type Balance, balanceOf, cvInterval, type Interval, loadsOfNodes } from './balance.ts';
import { type KeyTable, keyTable } from './keys.ts';
import { type Placement, placeAll } from './placement.ts';
import { sharesOfRing } from './ring-arcs.ts';

export interface KeySpace extends Balance {
  /** Each node's fraction of all possible keys. */
  readonly shares: Float64Array;
  /** Confidence interval of the cv; a single point if the cv is exact. */
  readonly cvInterval: Interval;
  /** Sample size; 0 if the shares are exact. */
  readonly keys: number;
}

/** Limit on nodes times keys, because some algorithms visit every node for every key. */
const NODE_VISITS_MAX = 20_000_000;
const KEYS_MIN = 2_000;
const KEYS_MAX = 100_000;

export function keySpaceOf(placement: Placement): KeySpace {
  const { nodes } = placement;
  const weights = nodes.map(({ weight }) => weight);
  const exact = exactShares(placement);
  if (exact !== undefined) {
    const balance = balanceOf(exact, weights);
    return { ...balance, shares: exact, cvInterval: [balance.cv, balance.cv], keys: 0 };
  }
  const keys = syntheticKeys(nodes.length);
  const counts = loadsOfNodes(placeAll(placement, keys), nodes.length);
  const balance = balanceOf(counts, weights);
  return {
    ...balance,
    shares: counts.map((count) => count / keys.count),
    cvInterval: cvInterval(balance.cv, { keys: keys.count, nodes: nodes.length }),
    keys: keys.count,
  };
}

/** Built once and shared by all calls. */
let cachedSyntheticKeys: KeyTable | undefined;

export function syntheticKeys(nodes: number, maxCount = KEYS_MAX): KeyTable {
  cachedSyntheticKeys ??= keyTable(Array.from({ length: KEYS_MAX }, (_, index) => `key-${index + 1}`));
  const count = Math.round(Math.min(maxCount, Math.max(KEYS_MIN, NODE_VISITS_MAX / nodes)));
  return { ...cachedSyntheticKeys, count };
}

function exactShares(placement: Placement): Float64Array | undefined {
  const { nodes, ring, table } = placement;
  if (placement.placeTogether !== undefined) return undefined;
  if (ring !== undefined) return sharesOfRing(ring, nodes.length);
  return table === undefined ? undefined : loadsOfNodes(table, nodes.length).map((parts) => parts / table.length);
}
