/** The time that a leader waits for its replicas, over every site of the leader and every placement of the replicas. */
import { regionRttMs } from '../../../src/engines/simulator/latency/region-rtt.ts';
import { capitalize, formatList } from '../../../src/kernel/format.ts';
import type { Distances } from './distances.ts';

export interface Acknowledgments {
  readonly replicas: number;
  /** The followers that must acknowledge. */
  readonly count: number;
  /** True if any followers count, as in a majority. Otherwise the required ones may be the farthest. */
  readonly areNearest: boolean;
  /** True if the replicas are spread evenly over the sites. Otherwise they may be on any nodes. */
  readonly isSpread?: boolean;
}

export interface Wait {
  /** Undefined if only the upper bound is known. */
  readonly minMs: number | undefined;
  readonly maxMs: number;
  /** The regions of the leader for which the bound holds, if it does not hold for every site. */
  readonly leaders?: readonly string[];
}

/** Undefined if the wait depends on an unknown distance. */
export function replicaWait(
  { oneWayMs, dataset, sites = [], unknown }: Distances,
  { replicas, count, areNearest, isSpread = false }: Acknowledgments,
): Wait | undefined {
  if (count === 0) return { minMs: 0, maxMs: 0 };
  if (dataset === undefined) return unknown.length > 0 ? undefined : { minMs: 2 * oneWayMs, maxMs: 2 * oneWayMs };
  const waits = sites.flatMap(({ name: home, region: from }) => {
    if (from === undefined) return [];
    // An even spread fills the sites in rounds, one replica each. The leader is the first replica of its site.
    const followers = sites.flatMap(({ name, nodes, region }) => {
      const ms = region === undefined ? Infinity : regionRttMs(dataset, from, region);
      const slots = Array.from({ length: nodes }, (_, index) => ({ round: isSpread ? index : 0, ms }));
      return slots.slice(name === home ? 1 : 0);
    });
    const [nearest = [], farthest = []] = [1, -1].map((order) =>
      followers
        .toSorted((a, b) => a.round - b.round || order * (a.ms - b.ms))
        .slice(0, replicas - 1)
        .map(({ ms }) => ms)
        .sort((a, b) => a - b),
    );
    return [{ from, minMs: nearest[count - 1] ?? 0, maxMs: farthest.at(areNearest ? count - 1 : -1) ?? 0 }];
  });
  const bounded = waits.filter(({ maxMs }) => maxMs < Infinity);
  if (bounded.length === 0) return undefined;
  const maxMs = Math.round(Math.max(...bounded.map((wait) => wait.maxMs)));
  return unknown.length > 0
    ? { minMs: undefined, maxMs, leaders: [...new Set(bounded.map(({ from }) => from))] }
    : { minMs: Math.round(Math.min(...waits.map((wait) => wait.minMs))), maxMs };
}

/** E.g. "11 to 49 ms" or "at most 73 ms". */
export function formatWait({ minMs, maxMs }: Wait): string {
  return `${minMs === undefined ? `at most ${maxMs}` : [...new Set([minMs, maxMs])].join(' to ')} ms`;
}

export function formatLeaders({ leaders }: Wait): string {
  return leaders === undefined ? '' : ` if the leader is in ${formatList(leaders, 'or')}`;
}

/** `span` says what is timed, e.g. "from leader to commit". */
export function describeWait(wait: Wait | undefined, span: string, { dataset, unknown }: Distances): string {
  if (wait === undefined) return `The time ${span} depends on the unknown distance to ${formatList(unknown)}.`;
  const source = dataset === undefined ? '' : `, by the round trips of ${dataset}`;
  return `${capitalize(formatWait(wait))} ${span}${formatLeaders(wait)}${source}. Add the disk writes and the client’s round trip.`;
}
