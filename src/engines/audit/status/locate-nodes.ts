/**
 * Joins cluster nodes with pods, hosts and zones, by name, by IP address or by the first label of a DNS name. An
 * ambiguous match leaves the node without a location, which the audit never treats as safe.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { ClusterNode } from '../cluster.ts';
import { excerpt, type Findings, type SeenNode } from './status-format.ts';
import type { Host, NamedLocation, Pod, Topology } from './topology.ts';

/** Returns the nodes with their locations, followed by the listed nodes that the status output lacks. */
export function locateNodes(findings: Findings, topology: Topology): ClusterNode[] {
  const used = new Set<NamedLocation>();
  const matched = findings.nodes.map((node) => podOf(node, topology.pods, findings));
  const clustersOf = Map.groupBy(findings.nodes, (_, at) => matched[at]);
  const nodes = findings.nodes.map((node, at) => {
    // A list without namespaces may have the pod of only one of the clusters that use its name.
    const isShared = clustersOf
      .get(matched[at])
      ?.some(({ cluster }) => cluster !== undefined && node.cluster !== undefined && cluster !== node.cluster);
    const pod = isShared ? undefined : matched[at];
    const names = [...namesOf(node), ...(pod === undefined ? [] : [pod.name])];
    const own = topology.locations.filter(({ name }) => names.includes(name));
    const host =
      own.find((each) => each.host !== undefined)?.host ?? node.host ?? hostNameOf(node, pod, topology, findings);
    const ofHost = topology.locations.filter(({ name }) => name === host);
    const machines = topology.hosts.filter(({ name }) => name === host);
    for (const location of [...own, ...ofHost]) used.add(location);
    const zone = singleZone(node.name, [node, ...own, ...ofHost]) ?? singleZone(node.name, machines);
    const isDoubted = node.state !== 'down' && (pod?.isReady === false || machines.some(({ isReady }) => !isReady));
    if (isDoubted) findings.warnings.push(`Kubernetes reports the pod or host of ${node.name} as not ready.`);
    const {
      name,
      role,
      isLeader = false,
      restartsLast = false,
      isPlaceholder = false,
      hasUnknownLoad = false,
      podPattern,
    } = node;
    const state = isDoubted ? 'unknown' : node.state;
    return {
      name,
      aliases: names,
      role,
      isLeader,
      restartsLast,
      isPlaceholder,
      hasUnknownLoad,
      podPattern,
      host,
      zone,
      state,
    } as const;
  });
  // A host may well run no node of this cluster.
  const hosts = new Set([...topology.hosts.map(({ name }) => name), ...topology.pods.map(({ host }) => host)]);
  const unmatched = topology.locations.filter((each) => !used.has(each) && !hosts.has(each.name));
  const unseen = new Map(unmatched.map((each) => [each.name, each]));
  return [
    ...withOneNamePerHost(nodes, findings.nodes),
    ...[...unseen.values()].map(
      ({ name, host, zone }): ClusterNode => ({
        name: excerpt(name),
        host,
        zone,
        role: 'not in the status output',
        state: 'unknown',
      }),
    ),
  ];
}

/**
 * One product may call a host by its address, and another by its name. A node whose own name is that of another host is
 * on it. An address that remains beside named hosts may be any of them, so that node's host is unknown.
 */
function withOneNamePerHost(nodes: readonly ClusterNode[], seen: readonly SeenNode[]): ClusterNode[] {
  const hosts = new Set(nodes.map(({ host }) => host));
  const isByAddress = (at: number): boolean => nodes[at]?.host !== undefined && nodes[at].host === seen[at]?.address;
  const joined = nodes.map((node, at) => {
    const other = isByAddress(at) ? node.aliases?.find((name) => name !== node.host && hosts.has(name)) : undefined;
    return other === undefined ? node : { ...node, host: other };
  });
  const hasNames = joined.some(({ host }) => host !== undefined && !isIp(host));
  return joined.map((node, at) =>
    hasNames && isByAddress(at) && isIp(node.host ?? '') ? { ...node, host: undefined } : node,
  );
}

export function namesOf({ name, aliases = [], address }: SeenNode): string[] {
  const label = address === undefined || isIp(address) ? undefined : address.split('.')[0];
  return [name, ...aliases, address, label].filter((each) => each !== undefined);
}

function isIp(address: string): boolean {
  return /^[\d.]+$|:/.test(address);
}

function podOf(node: SeenNode, pods: readonly Pod[], { caveats }: Findings): Pod | undefined {
  const names = namesOf(node);
  const labels = node.address?.split('.') ?? [];
  const own = labels.includes('svc') ? labels[labels.indexOf('svc') - 1] : undefined;
  const named = pods.filter(({ name, namespace = own }) => names.includes(name) && namespace === (own ?? namespace));
  const exact =
    only(named) ??
    only(named.filter(({ namespace = '' }) => labels.includes(namespace))) ??
    only(named.filter(({ folder }) => folder !== undefined && folder === node.cluster)) ??
    only(pods.filter(({ ip }) => ip !== undefined && ip === node.address));
  if (exact !== undefined) return exact;
  const { cluster } = node;
  const isOfCluster = ({ name, namespace, folder }: Pod): boolean =>
    cluster === undefined || (namespace ?? folder) === cluster || name.startsWith(`${cluster}-`);
  const byOrdinal = only(pods.filter((pod) => node.podPattern?.test(pod.name) === true && isOfCluster(pod)));
  if (byOrdinal !== undefined) addOnce(caveats, 'Node ids are assumed to equal the ordinals of their pods.');
  return byOrdinal;
}

function hostNameOf(
  node: SeenNode,
  pod: Pod | undefined,
  { pods, hosts }: Topology,
  findings: Findings,
): string | undefined {
  if (pod !== undefined) return pod.host;
  const names = namesOf(node);
  const isMatch = ({ name, ip }: Host): boolean => names.includes(name) || (ip !== undefined && names.includes(ip));
  const machine = hosts.find(isMatch)?.name;
  // In Kubernetes an address identifies a pod, and several pods can share a host.
  if (
    machine !== undefined ||
    node.address === undefined ||
    pods.length > 0 ||
    /\.svc(?:\.|$)|-headless(?:\.|$)/.test(node.address)
  )
    return machine;
  if (!findings.premisesOfChecks.includes(SEPARATE_HOSTS)) findings.premisesOfChecks.push(SEPARATE_HOSTS);
  return excerpt(node.address);
}

function singleZone(node: string, locations: readonly { readonly zone?: string | undefined }[]): string | undefined {
  const zones = [...new Set(locations.flatMap(({ zone }) => (zone === undefined ? [] : [excerpt(zone)])))];
  if (zones.length <= 1) return zones[0];
  return fail('input/conflict', {
    message: `the input places node ${node} in different zones`,
    received: renderReceived(zones),
    expected: 'one zone per node',
    nextStep: 'Correct the rack file or the zones argument, so that it agrees with the other input.',
  });
}

/** The folder of each cluster may have the same list of all pods. */
const withoutFolder = (key: string, value: unknown): unknown => (key === 'folder' ? undefined : value);

function only<Item>(items: readonly Item[]): Item | undefined {
  const [first] = items;
  return items.every((item) => JSON.stringify(item, withoutFolder) === JSON.stringify(first, withoutFolder))
    ? first
    : undefined;
}

function addOnce(sentences: string[], sentence: string): void {
  if (!sentences.includes(sentence)) sentences.push(sentence);
}

const SEPARATE_HOSTS = {
  decides: 'hosts',
  sentence: 'Each address is a separate host; in Kubernetes, add the output of kubectl get pods -o wide.',
} as const;
