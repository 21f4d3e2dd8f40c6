/** The failure domains of a cluster, by level: hosts, zones or sites, and the zones that enclose them. */
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import type { SurvivalRequest } from '../survival/request.ts';
import { domainKind, domainNames, requiredKinds } from '../survival/requirements.ts';

export interface NamedDomain {
  readonly name: string;
  readonly nodes: readonly number[];
}

export interface DomainLevel {
  /** A countable noun, e.g. "site". */
  readonly kind: string;
  readonly domains: readonly NamedDomain[];
}

/** Omits a level without domains. A zone includes the nodes of the zones within it. */
export function domainLevels(system: QuorumSystem, request: SurvivalRequest): DomainLevel[] {
  const { nodes, zones } = system;
  const members = zones.map((): number[] => []);
  for (const [index, node] of nodes.entries())
    for (let zone = node.zone; zone !== undefined; zone = zones[zone]?.within) members[zone]?.push(index);
  const kind = domainKind(request);
  const direct = new Set(nodes.map(({ zone }) => zone));
  const named = zones.flatMap(({ id, within }, zone) => {
    const level = direct.has(zone) ? kind : within === undefined ? 'region' : 'enclosing zone';
    return members[zone]?.length ? [{ level, name: id, nodes: members[zone] }] : [];
  });
  const regions = namedDomains(domainNames('region', system, request));
  const hasOwnRegions = regions.some(({ name }) => zones.every(({ id }) => id !== name));
  const levels = [kind, 'enclosing zone', 'region'].map((level) => ({
    kind: level,
    domains: level === 'region' && hasOwnRegions ? regions : named.filter((each) => each.level === level),
  }));
  const hosts = {
    kind: 'host',
    domains: showsHosts(request) ? namedDomains(domainNames('host', system, request)) : [],
  };
  return [hosts, ...levels].filter(({ domains }) => domains.length > 0);
}

/** The analysis ignores the hosts within zones, unless the request requires surviving one. */
export function showsHosts(request: SurvivalRequest): boolean {
  return domainKind(request) !== 'host' && requiredKinds(request).includes('host');
}

function namedDomains(names: readonly (string | undefined)[]): NamedDomain[] {
  const byName = Map.groupBy([...names.keys()], (node) => names[node]);
  return [...byName].flatMap(([name, nodes]) => (name === undefined ? [] : [{ name, nodes }]));
}
