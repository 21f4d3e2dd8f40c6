/**
 * Copies in as many zones as there are: of the nodes in the order of preference that the placement gives, the next copy
 * goes to the first whose zone has the fewest so far. No choice of nodes puts fewer copies into the fullest zone.
 */
import { type Balance, balanceOf } from './balance.ts';
import type { KeyTable } from './keys.ts';
import type { Placement } from './placement.ts';

export interface SpreadCopies {
  /** How the copies of all keys are spread over the nodes. */
  readonly balance: Balance;
  /** Copies of one key that are in one zone, at worst. */
  readonly inOneZone: number;
}

/** Nodes to ask for before it is known how many zones they are in. */
const FIRST_ASKED = 4;

export function spreadCopies(
  placement: Placement,
  zones: readonly string[],
  copies: number,
  keys: KeyTable,
): SpreadCopies {
  const { bytes, offsets, count } = keys;
  const loads = new Float64Array(zones.length);
  const zoneCount = new Set(zones).size;
  let inOneZone = 0;
  for (let key = 0; key < count; key++) {
    const start = offsets[key] as number;
    const end = offsets[key + 1] as number;
    let asked = FIRST_ASKED * copies;
    let chosen = [] as number[];
    let fullest = Infinity;
    do {
      chosen = spreadOverZones(preferred(placement, bytes.subarray(start, end), asked), zones, copies);
      fullest = inFullestZone(chosen, zones);
      asked *= 4;
    } while (fullest > Math.ceil(copies / zoneCount) && asked < 4 * zones.length);
    inOneZone = Math.max(inOneZone, fullest);
    for (const node of chosen) loads[node] = (loads[node] as number) + 1;
  }
  const weights = placement.nodes.map(({ weight }) => weight);
  return { balance: balanceOf(loads, weights), inOneZone };
}

/** `order` holds indices of nodes, the owner first. Gives `copies` of them, or all if there are fewer. */
export function spreadOverZones(order: readonly number[], zones: readonly string[], copies: number): number[] {
  const held = new Map<string, number>();
  const heldBy = (node: number): number => held.get(zones[node] as string) ?? 0;
  const left = [...order];
  const chosen: number[] = [];
  while (chosen.length < copies && left.length > 0) {
    const fewest = Math.min(...left.map(heldBy));
    const place = left.findIndex((node) => heldBy(node) === fewest);
    const [node] = left.splice(place, 1) as [number];
    held.set(zones[node] as string, fewest + 1);
    chosen.push(node);
  }
  return chosen;
}

/**
 * At most `count` nodes; where the algorithm has no rule for copies, those after the owner in the order of the list.
 */
function preferred(placement: Placement, key: Uint8Array, count: number): readonly number[] {
  const { length } = placement.nodes;
  const wanted = Math.min(count, length);
  if (placement.replicas !== undefined) return placement.replicas(key, 0, key.length, wanted);
  const owner = placement.place(key, 0, key.length);
  return Array.from({ length: wanted }, (_, step) => (owner + step) % length);
}

function inFullestZone(chosen: readonly number[], zones: readonly string[]): number {
  const counts = new Map<string, number>();
  for (const node of chosen) counts.set(zones[node] as string, (counts.get(zones[node] as string) ?? 0) + 1);
  return Math.max(...counts.values());
}
