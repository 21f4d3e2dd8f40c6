/** Resolves `survive`, `failure_tolerance` and `no_write_loss` to the losses that a cluster must tolerate. */

import type { Topic } from '../../catalog/products/configuration.ts';
import { outageTopics } from '../../catalog/products/decisive-settings.ts';
import { cloudRegionOf, regionOfSite } from '../../engines/quorum/cloud-zones.ts';
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { present } from '../../kernel/answer.ts';
import { listNames } from '../wording.ts';
import type { SurvivalRequest } from './request.ts';

export type DomainKind = Exclude<NonNullable<SurvivalRequest['survive']>[number], 'node'>;

/** Node indices. */
export type Domain = readonly number[];

export function requiredKinds({ survive = [] }: SurvivalRequest): DomainKind[] {
  return [...new Set(survive)].filter((kind) => kind !== 'node');
}

/** The caller's term for a failure domain. */
export function domainKind(request: SurvivalRequest): string {
  const { sites, nodes, survive = [] } = request;
  const namesHosts = survive.includes('host') || hasHosts(request);
  if (namesHosts && nodes?.every(({ zone, rack }) => (zone ?? rack) === undefined) === true) return 'host';
  return sites === undefined ? 'zone' : 'site';
}

/** The kinds of setting that can affect the requirements. */
export function topicsOf(request: SurvivalRequest): Topic[] {
  const topics = outageTopics(request.no_write_loss === true);
  if (request.sites !== undefined || request.nodes?.some(({ zone, rack }) => zone ?? rack)) topics.push('placement');
  return (request.membership_change ?? request.plan) === undefined ? topics : [...topics, 'reconfiguration'];
}

export function hasOutage({ down = [], behind = [] }: SurvivalRequest): boolean {
  return down.length + behind.length > 0;
}

/** The node failures that are required on top of the outage. */
export function requiredFailures({ failure_tolerance: failures = 0, survive = [] }: SurvivalRequest): number {
  return Math.max(failures, Number(survive.includes('node')));
}

export function hasRequirement(request: SurvivalRequest): boolean {
  return (
    hasOutage(request) ||
    request.no_write_loss === true ||
    requiredFailures(request) + requiredKinds(request).length > 0
  );
}

/** Without any loss, `no_write_loss` would hold vacuously. It then applies to one failure, but requires no availability. */
export function impliesFailure(request: SurvivalRequest): boolean {
  const { survive = [], down = [] } = request;
  return request.no_write_loss === true && survive.length + down.length + requiredFailures(request) === 0;
}

/**
 * The domains as far as the request shows them. A node without a host counts as one, and so does a zone without a
 * region, because the real domain is at least that large. A zone has its own nodes first, and then those of the zones
 * within it.
 */
export function domainsOf(kind: DomainKind, system: QuorumSystem, request: SurvivalRequest): Domain[] {
  const { nodes, zones } = system;
  const names = kind === 'zone' ? [] : domainNames(kind, system, request);
  const keys = nodes.map(({ zone }, node) => names[node] ?? (kind === 'host' ? node : zone));
  const placed = [...nodes.keys()].filter((node) => keys[node] !== undefined);
  const domains = Map.groupBy(placed, (node) => keys[node]);
  if (kind !== 'zone') return [...domains.values()];
  for (const [node, { zone = -1 }] of nodes.entries())
    for (let outer = zones[zone]?.within; outer !== undefined; outer = zones[outer]?.within)
      domains.get(outer)?.push(node);
  return [...domains.values()];
}

/** The host or region of each node, if the request shows it. */
export function domainNames(
  kind: 'host' | 'region',
  { nodes, zones }: QuorumSystem,
  request: SurvivalRequest,
): (string | undefined)[] {
  const listed = new Map(request.nodes?.map((node) => [node.id, node]));
  if (kind === 'host') return nodes.map(({ id }) => listed.get(id)?.host);
  const outermost = (zone: number): string | undefined => {
    const within = zones[zone]?.within;
    return within === undefined ? zones[zone]?.id : outermost(within);
  };
  const areSites = request.sites !== undefined || zones.some(({ within }) => within !== undefined);
  return nodes.map(({ id, zone }) => {
    const name = zone === undefined ? undefined : outermost(zone);
    const isNested = zone !== undefined && zones[zone]?.within !== undefined;
    const site = isNested ? name : (listed.get(id)?.region ?? (areSites ? name : undefined));
    return site === undefined ? cloudRegionOf(name ?? '') : regionOfSite(site);
  });
}

export function requiredDomains(system: QuorumSystem, request: SurvivalRequest): Domain[] {
  return requiredKinds(request).flatMap((kind) => domainsOf(kind, system, request));
}

/** Clauses which state what the result takes for a region. */
export function domainAssumptions(system: QuorumSystem, request: SurvivalRequest): string[] {
  if (!requiredKinds(request).includes('region')) return [];
  const regions = domainNames('region', system, request);
  const zoneOf = (node: number): string => system.zones[system.nodes[node]?.zone ?? -1]?.id ?? '';
  const inferred = [...new Set(regions.filter((region, node) => region && region === cloudRegionOf(zoneOf(node))))];
  if (inferred.length > 0)
    return [
      `the names of the zones give the ${inferred.length === 1 ? 'region' : 'regions'} ${listNames(present(inferred))}`,
    ];
  const areSites = request.sites !== undefined && regions.every((region, node) => region === zoneOf(node));
  return areSites ? ['each site is a separate region (otherwise group them with zones[].within)'] : [];
}

function hasHosts({ nodes = [] }: SurvivalRequest): boolean {
  return nodes.some(({ host }) => host !== undefined);
}
