/**
 * How an algorithm shares out the whole key space, whatever keys there will be: exactly where its ring or table says
 * so, otherwise measured with made-up keys and given with 95% confidence.
 */
import { type Balance, balanceOf, cvInterval, type Interval, loadsOfNodes } from './balance.ts';
import { type KeyTable, keyTable } from './keys.ts';
import { type Placement, placeAll } from './placement.ts';
import { sharesOfRing } from './ring-arcs.ts';

export interface KeySpace extends Balance {
  /** Part of all possible keys that each node has. */
  readonly shares: Float64Array;
  /** Where the cv lies; both ends are the same where it is exact. */
  readonly cvInterval: Interval;
  /** Keys it was measured with; 0 where it is exact. */
  readonly keys: number;
}

/** Some algorithms look at every node for every key: the product stays below this. */
const LOOKS_MAX = 20_000_000;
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
  const keys = madeUpKeys(nodes.length);
  const counts = loadsOfNodes(placeAll(placement, keys), nodes.length);
  const balance = balanceOf(counts, weights);
  return {
    ...balance,
    shares: counts.map((count) => count / keys.count),
    cvInterval: cvInterval(balance.cv, { keys: keys.count, nodes: nodes.length }),
    keys: keys.count,
  };
}

/** The same for every call. */
let allMadeUpKeys: KeyTable | undefined;

export function madeUpKeys(nodes: number, most = KEYS_MAX): KeyTable {
  allMadeUpKeys ??= keyTable(Array.from({ length: KEYS_MAX }, (_, index) => `key-${index + 1}`));
  const count = Math.round(Math.min(most, Math.max(KEYS_MIN, LOOKS_MAX / nodes)));
  return { ...allMadeUpKeys, count };
}

function exactShares(placement: Placement): Float64Array | undefined {
  const { nodes, ring, table } = placement;
  if (placement.placeTogether !== undefined) return undefined;
  if (ring !== undefined) return sharesOfRing(ring, nodes.length);
  return table === undefined ? undefined : loadsOfNodes(table, nodes.length).map((parts) => parts / table.length);
}
