/** Resolves `survive`, `failure_tolerance` and `no_write_loss` to the losses that a cluster must tolerate. */

import type { Topic } from '../../src/catalog/products/configuration.ts';
import { outageTopics } from '../../src/catalog/products/decisive-settings.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import { groupBy } from '../../src/kernel/group-by.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { Requirement } from '../../src/kernel/verdict.ts';
import type { QuorumRequest } from './schema.ts';

export type DomainKind = Exclude<NonNullable<QuorumRequest['survive']>[number], 'node'>;

/** Node indices. */
export type Domain = readonly number[];

export function requiredKinds({ survive = [] }: QuorumRequest): DomainKind[] {
  return [...new Set(survive)].filter((kind) => kind !== 'node');
}

/** The caller's term for a failure domain. */
export function domainKind(request: QuorumRequest): string {
  const { sites, nodes, survive = [] } = request;
  const namesHosts = survive.includes('host') || hasHosts(request);
  if (namesHosts && nodes?.every(({ zone, rack }) => (zone ?? rack) === undefined) === true) return 'host';
  return sites === undefined ? 'zone' : 'site';
}

/** The kinds of setting that can affect the requirements. */
export function topicsOf(request: QuorumRequest): Topic[] {
  const topics = outageTopics(request.no_write_loss);
  if (request.sites !== undefined || request.nodes?.some(({ zone, rack }) => zone ?? rack)) topics.push('placement');
  return request.membership_change === undefined ? topics : [...topics, 'reconfiguration'];
}

export function hasOutage({ down = [], behind = [] }: QuorumRequest): boolean {
  return down.length + behind.length > 0;
}

/** The node failures required on top of the outage. `failure_tolerance` is a total, so it counts only without an outage. */
export function requiredFailures(request: QuorumRequest): number {
  const failures = hasOutage(request) ? 0 : (request.failure_tolerance ?? 0);
  return Math.max(failures, Number(request.survive?.includes('node') === true));
}

/** Without any loss, `no_write_loss` would hold vacuously. It then applies to one failure, but requires no availability. */
export function impliesFailure(request: QuorumRequest): boolean {
  const { survive = [], down = [] } = request;
  return request.no_write_loss && survive.length + down.length + requiredFailures(request) === 0;
}

/**
 * A region is an outermost zone. A host is a zone, unless the nodes name their hosts. A zone has its own nodes first, and
 * then those of the zones within it.
 */
export function domainsOf(kind: DomainKind, { nodes, zones }: QuorumSystem, request: QuorumRequest): Domain[] {
  const outermost = (zone: number): number => {
    const within = zones[zone]?.within;
    return within === undefined ? zone : outermost(within);
  };
  const hosts = new Map(request.nodes?.map(({ id, host }) => [id, host]));
  const usesHosts = kind === 'host' && hasHosts(request);
  const keys = nodes.map(({ id, zone }) => {
    if (usesHosts) return hosts.get(id);
    return kind === 'region' && zone !== undefined ? outermost(zone) : zone;
  });
  const placed = [...nodes.keys()].filter((node) => keys[node] !== undefined);
  const domains = groupBy(placed, (node) => keys[node]);
  if (kind === 'region' || usesHosts) return [...domains.values()];
  for (const [node, { zone = -1 }] of nodes.entries())
    for (let outer = zones[zone]?.within; outer !== undefined; outer = zones[outer]?.within)
      domains.get(outer)?.push(node);
  return [...domains.values()];
}

export function requiredDomains(system: QuorumSystem, request: QuorumRequest): Domain[] {
  return requiredKinds(request).flatMap((kind) => domainsOf(kind, system, request));
}

/** A node without a domain may share one with any other node. */
export function requirePlacement(system: QuorumSystem, request: QuorumRequest): Requirement[] {
  return requiredKinds(request).map((kind) => ({
    isMet: new Set(domainsOf(kind, system, request).flat()).size === system.nodes.length,
    missing: `Surviving a ${kind} cannot be confirmed while a node has no ${kind}`,
    remedy: text`set ${arg('sites')}, or a ${kind} on each node`,
  }));
}

/** Clauses which state that the only level of failure domains stands for another kind. */
export function domainAssumptions({ zones }: QuorumSystem, request: QuorumRequest): string[] {
  const kinds = zones.length === 0 ? [] : requiredKinds(request);
  const subject = request.sites === undefined ? 'zone' : 'site';
  return [
    kinds.includes('host') && !hasHosts(request) && `each ${subject} is one host`,
    kinds.includes('region') &&
      zones.every(({ within }) => within === undefined) &&
      `each ${subject} is a separate region (otherwise group them with zones[].within)`,
  ].filter((clause) => clause !== false);
}

function hasHosts({ nodes = [] }: QuorumRequest): boolean {
  return nodes.some(({ host }) => host !== undefined);
}
