/** The distances between the nodes of a problem: from `latency_ms`, or else from the names of its sites. */
import { regionRttMs } from '../../../src/engines/simulator/latency/region-rtt.ts';
import { regionsOfSites, type SiteRegions } from '../../../src/engines/simulator/latency/site-regions.ts';
import { formatList } from '../../../src/kernel/format.ts';
import { arg, type Text, text } from '../../../src/kernel/text.ts';
import type { Problem } from '../problem.ts';

const ONE_WAY_MS_DEFAULT = 1;

/** Has `dataset` and `sites` if the names of the sites give a distance. */
export interface Distances extends Partial<SiteRegions> {
  /** The largest known delay. */
  readonly oneWayMs: number;
  /** The sites whose distance from the others is unknown. */
  readonly unknown: readonly string[];
}

export function distancesOf({ sites = {}, network_assumptions: network }: Problem): Distances {
  if (network?.latency_ms !== undefined) return { oneWayMs: network.latency_ms, unknown: [] };
  const found = regionsOfSites(sites);
  const names = Object.keys(sites);
  if (found === undefined) return { oneWayMs: ONE_WAY_MS_DEFAULT, unknown: names.length > 1 ? names : [] };
  const regions = [...new Set(found.sites.flatMap(({ region }) => region ?? []))];
  const roundTripsMs = regions.flatMap((from) => regions.map((to) => regionRttMs(found.dataset, from, to)));
  const unknown = found.sites.flatMap(({ name, region }) => (region === undefined ? [name] : []));
  return { ...found, oneWayMs: Math.ceil(Math.max(...roundTripsMs) / 2), unknown };
}

/** `maxMs` is infinite if no upper bound is known. */
export interface Bounds {
  readonly minMs: number;
  readonly maxMs: number;
}

export const UNBOUNDED: Bounds = { minMs: 0, maxMs: Infinity };

export function exactly(ms: number): Bounds {
  return { minMs: ms, maxMs: ms };
}

export type Site = SiteRegions['sites'][number];

/** The round trip between nodes at two sites of a dataset, or at one. */
export function roundTrip({ dataset, sites }: SiteRegions, from: Site, to: Site): Bounds {
  if (from.name === to.name) return exactly(0);
  const { region: home } = from;
  if (home === undefined || to.region === undefined) return UNBOUNDED;
  if (home !== to.region) return exactly(regionRttMs(dataset, home, to.region));
  // No dataset measures between zones, but the zones of a region are closer than any other region.
  const others = sites.flatMap(({ region = home }) => (region === home ? [] : regionRttMs(dataset, home, region)));
  return { minMs: 0, maxMs: Math.min(...others) };
}

/** A sentence, if the distance of a site is unknown. Timeouts and outages rest on this assumption, and latencies do not. */
export function describeAssumedDistance(problem: Problem): Text | undefined {
  const { oneWayMs, dataset, unknown } = distancesOf(problem);
  if (unknown.length === 0) return undefined;
  const assumption =
    dataset === undefined
      ? `the sites are ${oneWayMs} ms apart`
      : `the one-way delay to ${formatList(unknown)} is at most ${oneWayMs} ms, as between the other sites`;
  return text`Assumed: ${assumption} (set ${arg('network_assumptions.latency_ms')}).`;
}

export function describeGivenDistance({ network_assumptions: network }: Problem): string | undefined {
  const oneWayMs = network?.latency_ms;
  return oneWayMs ? `The latency of ${oneWayMs} ms is one-way, so a round trip takes ${2 * oneWayMs} ms.` : undefined;
}
