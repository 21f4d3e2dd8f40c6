/** Resolves the name of a node, host or zone of a cluster. */
import type { Cluster } from '../engines/audit/cluster.ts';
import { DOMAIN_KINDS, type FailureDomain, failureDomains } from '../engines/audit/impact.ts';
import { closestName } from '../kernel/closest-name.ts';
import { fail, renderReceived } from '../kernel/failure.ts';

export interface NamedDomains {
  /** The name, with the node that it was assumed to mean, if it matched only by its number. */
  readonly label: string;
  readonly domains: readonly FailureDomain[];
}

const LISTED_NAMES_MAX = 20;

/** The resolver fails for an unknown name, which the caller gave at `path`. `places` may have no node. */
export function createNameResolver(
  cluster: Cluster,
  places: Iterable<string> = [],
): (name: string, path: string) => NamedDomains {
  const used = DOMAIN_KINDS.flatMap((kind) => failureDomains(cluster, kind));
  const unplaced = [...cluster.nodes.keys()].filter(
    (node) => cluster.nodes[node]?.host === undefined && cluster.nodes[node]?.state !== 'down',
  );
  const idle = new Set(places).difference(new Set(used.map(({ name }) => name)));
  const domains = [...used, ...[...idle].map((name): FailureDomain => ({ kind: 'host', name, nodes: [], unplaced }))];
  return (name, path) => {
    const named = domainsNamed(name, domains, cluster);
    if (named.length > 0) return { label: name, domains: named };
    const numbered = nodeNumbered(name, domains, cluster) ?? failOnName(name, path, domains);
    return { label: `${name} (assumed to be node ${numbered.name})`, domains: [numbered] };
  };
}

/** A name that is both a node and a host means both. A name without a product prefix matches in every product. */
function domainsNamed(name: string, domains: readonly FailureDomain[], { nodes }: Cluster): FailureDomain[] {
  const matches = domains.filter(
    (domain) => domain.name === name || (domain.kind === 'node' && domain.name.endsWith(`/${name}`)),
  );
  if (matches.length > 0) return matches;
  const aliased = domains.filter(
    ({ kind, nodes: [node = 0] }) => kind === 'node' && nodes[node]?.aliases?.includes(name) === true,
  );
  return aliased.length === 1 ? aliased : [];
}

/** Resolves a name such as `kafka-1`, unless the input shows the host of the node with that number. */
function nodeNumbered(name: string, domains: readonly FailureDomain[], { nodes }: Cluster): FailureDomain | undefined {
  return domains.find(
    ({ kind, nodes: [node = 0] }) =>
      kind === 'node' && nodes[node]?.host === undefined && nodes[node]?.podPattern?.test(name) === true,
  );
}

function failOnName(name: string, path: string, domains: readonly FailureDomain[]): never {
  const names = domains.map((domain) => domain.name);
  return fail('input/invalid', {
    message: 'the input has no node, host or zone with this name',
    path,
    received: renderReceived(name),
    expected: `one of ${names.slice(0, LISTED_NAMES_MAX).join(', ')}${names.length > LISTED_NAMES_MAX ? ', …' : ''}`,
    nextStep: `Use a listed name, e.g. "${closestName(name, names) ?? names[0]}", or add the output that shows this one.`,
  });
}
