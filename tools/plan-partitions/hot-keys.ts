/**
 * Keys that are too much for one node, and into how many each must be split.
 */
import { type HotKey, hotKeys } from '../../src/engines/partitioning/hot-keys.ts';
import type { Workload } from '../../src/engines/partitioning/workload.ts';
import { percent, rounded } from './figures.ts';
import type { PartitionReport } from './schema.ts';

type HotKeyRow = NonNullable<PartitionReport['hot_keys']>[number];

/** A key that brings so much of what a node should have upsets the balance alone. */
const PART_OF_A_NODE = 0.25;
const SHOWN_MAX = 10;

/**
 * `loadMax` is the part of all requests that a partition takes; `nodeOf` tells where the n-th request goes, if that is
 * known.
 */
export function findHotKeys(
  workload: Workload,
  { nodes, loadMax, nodeOf }: { nodes: number; loadMax: number; nodeOf?: (request: number) => string },
): { readonly rows: readonly HotKeyRow[]; readonly advice: readonly string[] } {
  const found = hotKeys(workload, Math.min(PART_OF_A_NODE / nodes, loadMax));
  const rows = found.slice(0, SHOWN_MAX).map(({ key, index, share, parts }) => ({
    key,
    share: rounded(share),
    ...(nodeOf === undefined ? {} : { node: nodeOf(workload.firsts[index] as number) }),
    parts,
    ...(loadMax === Infinity ? {} : { over_limit: share > loadMax }),
  }));
  return { rows, advice: adviceOn(found, nodes, loadMax) };
}

function adviceOn([hottest, ...others]: readonly HotKey[], nodes: number, loadMax: number): string[] {
  if (hottest === undefined) return [];
  const { key, share, parts } = hottest;
  const over = share > loadMax ? `, ${rounded(share / loadMax)} times what a partition can take` : '';
  const more = others.length === 0 ? '' : ` So for ${others.length} more.`;
  return [
    `Split ${JSON.stringify(key)}: it gets ${percent(share)} of the requests, ${rounded(share * nodes)} times the fair load of a node${over}. ` +
      `Salt it: write to one of ${parts} names (${key}#0 to #${parts - 1}) and read them all; or cache it.${more}`,
  ];
}
