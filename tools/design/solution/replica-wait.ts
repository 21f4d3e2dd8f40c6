/** The time that a leader waits for its replicas, over every site of the leader and every placement of the replicas. */
import type { SiteRegions } from '../../../src/engines/simulator/latency/site-regions.ts';
import { capitalize, formatList } from '../../../src/kernel/format.ts';
import { type Bounds, type Distances, exactly, roundTrip, type Site } from './distances.ts';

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
export function replicaWait(distances: Distances, acknowledgments: Acknowledgments): Wait | undefined {
  const { oneWayMs, dataset, sites = [], unknown } = distances;
  if (acknowledgments.count === 0) return exactly(0);
  if (dataset === undefined) return unknown.length > 0 ? undefined : exactly(2 * oneWayMs);
  const waits = sites.flatMap((home) =>
    home.region === undefined ? [] : [{ from: home.region, ...waitAt({ dataset, sites }, acknowledgments, home) }],
  );
  const bounded = waits.filter(({ maxMs }) => maxMs < Infinity);
  if (bounded.length === 0) return undefined;
  const maxMs = Math.round(Math.max(...bounded.map((wait) => wait.maxMs)));
  return unknown.length > 0
    ? { minMs: undefined, maxMs, leaders: [...new Set(bounded.map(({ from }) => from))] }
    : { minMs: Math.round(Math.min(...waits.map((wait) => wait.minMs))), maxMs };
}

/** The wait of a leader at `home`, over every placement of the other replicas. */
export function waitAt(
  regions: SiteRegions,
  { replicas, count, areNearest, isSpread = false }: Acknowledgments,
  home: Site,
): Bounds {
  if (count === 0) return exactly(0);
  // An even spread fills the sites in rounds, one replica each. The leader is the first replica of its site.
  const followers = regions.sites.flatMap((site) => {
    const trip = roundTrip(regions, home, site);
    const slots = Array.from({ length: site.nodes }, (_, index) => ({ round: isSpread ? index : 0, ...trip }));
    return slots.slice(site.name === home.name ? 1 : 0);
  });
  const tripsOf = (bound: keyof Bounds, order: number): number[] =>
    followers
      .toSorted((a, b) => a.round - b.round || order * (a[bound] - b[bound]))
      .slice(0, replicas - 1)
      .map((follower) => follower[bound])
      .sort((a, b) => a - b);
  return {
    minMs: tripsOf('minMs', 1)[count - 1] ?? 0,
    maxMs: tripsOf('maxMs', -1).at(areNearest ? count - 1 : -1) ?? 0,
  };
}

/** The wait of a protocol whose phases run between all replicas, so that only the farthest pair bounds them. */
export function phasesWait(distances: Distances, replicas: number, roundTrips: number): Wait | undefined {
  const hop = replicaWait(distances, { replicas, count: 1, areNearest: false });
  if (hop === undefined || distances.unknown.length > 0) return undefined;
  const maxMs = Math.ceil(roundTrips * hop.maxMs);
  return { minMs: hop.minMs === hop.maxMs ? maxMs : undefined, maxMs };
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
