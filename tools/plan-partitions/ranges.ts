/**
 * Where to split an ordered key space, which node takes which range, and whether new keys would all land in one.
 */

import { loadsOfNodes } from '../../src/engines/partitioning/balance.ts';
import { dealByLoad } from '../../src/engines/partitioning/deal-by-load.ts';
import type { PlacementNode } from '../../src/engines/partitioning/placement.ts';
import { newKeysInOneTenth } from '../../src/engines/partitioning/sequential-keys.ts';
import { type KeyRange, splitRanges } from '../../src/engines/partitioning/split-ranges.ts';
import type { Workload } from '../../src/engines/partitioning/workload.ts';
import { plural } from '../../src/kernel/format.ts';
import type { AskedLoad } from './asked-load.ts';
import { numberedNodes } from './asked-nodes.ts';
import { percent, rounded } from './figures.ts';
import type { PartitionReport } from './schema.ts';

/** What follows from the keys themselves. */
export interface KeyPlan {
  readonly what: string;
  readonly report: Pick<PartitionReport, 'ranges' | 'tenants'>;
  /** The nodes, or the partitions where there are none, and what part of the requests each gets. */
  readonly holders: readonly PlacementNode[];
  readonly shares: Float64Array;
  readonly advice: readonly string[];
  readonly assumptions: readonly string[];
}

/** Where nothing says how many there should be. */
const RANGES_DEFAULT = 4;
/** Half of all new keys in a tenth of the key space is no chance. */
const SEQUENTIAL_MIN = 0.5;
/** A range that only so many sampled keys stand for may well be half as large again. */
const SAMPLED_KEYS_MIN = 10;

export function planRanges(
  workload: Workload,
  { sizeMax, loadMax, system }: AskedLoad,
  nodes: readonly PlacementNode[],
  partitions: number | undefined,
): KeyPlan {
  const isLimited = sizeMax !== Infinity || loadMax !== Infinity;
  const usual = isLimited ? 1 : Math.min(RANGES_DEFAULT, workload.keys.length);
  const atLeast = partitions ?? (nodes.length || usual);
  const ranges = splitRanges(workload, { size: sizeMax, load: loadMax, atLeast });
  const loads = ranges.map(({ load }) => load);
  const owners = dealByLoad(
    loads,
    nodes.map(({ weight }) => weight),
  );
  const newest = newKeysInOneTenth(workload.keys);
  const splits = ranges.map(({ start, size, load }, range) => ({
    start,
    size: rounded(size),
    ...(rounded(load) === rounded(size) ? {} : { load: rounded(load) }),
    ...(nodes.length === 0 ? {} : { node: nodes[owners[range] as number]?.id ?? '' }),
  }));
  return {
    what: plural(ranges.length, 'range'),
    report: { ranges: { splits, ...(newest === undefined ? {} : { new_keys_in_one_tenth: rounded(newest) }) } },
    advice: [...adviceOnOrder(newest, nodes.length), ...adviceOnSizes(ranges, sizeMax, system)],
    ...(nodes.length === 0
      ? { holders: numberedNodes(ranges.length), shares: Float64Array.from(loads) }
      : { holders: nodes, shares: loadsOfNodes(owners, nodes.length, loads) }),
    assumptions: [
      'Keys are a random sample in the order of their creation, and each has the same amount of data.',
      workload.keys.length < SAMPLED_KEYS_MIN * ranges.length &&
        `${workload.keys.length} distinct keys are few for ${plural(ranges.length, 'range')}: sizes may be off by a third or more.`,
    ].filter((sentence) => sentence !== false),
  };
}

function adviceOnOrder(newest: number | undefined, nodes: number): string[] {
  if (newest === undefined || newest < SEQUENTIAL_MIN) return [];
  const buckets = Math.max(8, 2 * nodes);
  return [
    `${percent(newest)} of the later keys fall into one tenth of the key space: one range takes all inserts, wherever you split. ` +
      `Put hash(key) mod ${buckets} before the key, and read ranges from ${buckets} places; or use random keys.`,
  ];
}

function adviceOnSizes(ranges: readonly KeyRange[], sizeMax: number, system: AskedLoad['system']): string[] {
  const { bytesMin = 0, bytesMax = 1, title = '' } = system ?? {};
  const small = ranges.filter(({ size }) => size < (sizeMax * bytesMin) / bytesMax).length;
  return [
    ranges.length > 1 &&
      `Create these ${ranges.length} ranges before loading data, so that the load does not wait for splits.`,
    small > 0 && sizeMax !== Infinity && `${title} merges ranges as small as ${small} of these unless they are busy.`,
  ].filter((sentence) => sentence !== false);
}
