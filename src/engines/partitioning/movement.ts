/**
 * What a change of nodes moves, against the least that must move for every node to have its fair share again.
 *
 * A move is needless if it leaves a node that may keep its share, or goes to one that gets no more: keys that go from
 * one old node to another while a third is added, for example. The least fraction is the sum of what the shares of
 * nodes grow by.
 */
import type { PlacementNode } from './placement.ts';

/** Keys in the same order on both sides of the change. */
export interface PlacedKeys {
  readonly nodes: readonly PlacementNode[];
  readonly owners: Uint32Array;
}

export interface Movement {
  readonly fraction: number;
  readonly ideal: number;
  readonly needless: number;
  /** Share of all keys that the busiest node sends or receives: it decides how long it takes. */
  readonly busiest: { readonly id: string; readonly share: number };
}

/** Shares that differ by less are the same, but for rounding. */
const SAME = 1e-12;

export function movementBetween(before: PlacedKeys, after: PlacedKeys): Movement {
  const oldShares = fairShares(before.nodes);
  const newShares = fairShares(after.nodes);
  const growth = (id: string): number => (newShares.get(id) ?? 0) - (oldShares.get(id) ?? 0);
  const shrinks = before.nodes.map(({ id }) => growth(id) < -SAME);
  const grows = after.nodes.map(({ id }) => growth(id) > SAME);
  const newIndex = new Map(after.nodes.map(({ id }, index) => [id, index]));
  const stays = before.nodes.map(({ id }) => newIndex.get(id) ?? -1);
  const sent = new Float64Array(before.nodes.length);
  const received = new Float64Array(after.nodes.length);
  let moved = 0;
  let needless = 0;
  for (let key = 0; key < before.owners.length; key++) {
    const from = before.owners[key] as number;
    const to = after.owners[key] as number;
    if (stays[from] === to) continue;
    moved += 1;
    if (shrinks[from] !== true || grows[to] !== true) needless += 1;
    sent[from] = (sent[from] as number) + 1;
    received[to] = (received[to] as number) + 1;
  }
  const keys = Math.max(1, before.owners.length);
  const streams = [...busy(before.nodes, sent), ...busy(after.nodes, received)];
  const busiest = streams.reduce((most, each) => (each.count > most.count ? each : most), { id: '', count: 0 });
  return {
    fraction: moved / keys,
    ideal: after.nodes.reduce((sum, { id }) => sum + Math.max(0, growth(id)), 0),
    needless: needless / keys,
    busiest: { id: busiest.id, share: busiest.count / keys },
  };
}

/** Seconds until the busiest node has sent or received its part; nodes send and receive at the same time. */
export function rebalancingSeconds(
  { busiest }: Movement,
  { dataBytes, bytesPerSecond }: { readonly dataBytes: number; readonly bytesPerSecond: number },
): number {
  return (busiest.share * dataBytes) / bytesPerSecond;
}

function fairShares(nodes: readonly PlacementNode[]): Map<string, number> {
  const sum = nodes.reduce((total, { weight }) => total + weight, 0);
  return new Map(nodes.map(({ id, weight }) => [id, weight / sum]));
}

function busy(nodes: readonly PlacementNode[], counts: Float64Array): { id: string; count: number }[] {
  return nodes.map(({ id }, index) => ({ id, count: counts[index] ?? 0 }));
}
