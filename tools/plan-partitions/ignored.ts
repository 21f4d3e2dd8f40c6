/**
 * The arguments of `plan_partitions` that have no effect: those of another algorithm or scheme, those that lack a
 * companion, and aliases of an argument that is also given.
 */

import { CAPABILITIES, type Capability } from '../../src/engines/partitioning/algorithms/capabilities.ts';
import type { IgnoredArgument } from '../../src/kernel/ignored-arguments.ts';
import { ignoredWhen, itemPaths } from '../../src/kernel/ignored-when.ts';
import type { AskedLoad } from './asked-load.ts';
import type { Cluster } from './cluster.ts';
import { changedCluster } from './movement.ts';
import { type PartitionRequest, partitionRequestSchema } from './schema.ts';
import { askedHash } from './settings.ts';

type Name = keyof PartitionRequest;

/** In each list of aliases, the first one given takes precedence. */
const NODES: readonly Name[] = ['nodes', 'servers', 'hosts', 'backends'];
const KEYS: readonly Name[] = ['path', 'bytes_hex', 'parts_hex', 'keys', 'key', 'string', 'routing'];
const REPLICAS: readonly Name[] = ['replication_factor', 'replicas'];
const SETTINGS: Readonly<Record<Exclude<Capability, 'weights'>, readonly Name[]>> = {
  partitions: ['partitions', 'num_partitions', 'buckets', 'shards', 'number_of_shards'],
  virtualNodes: ['virtual_nodes', 'vnodes'],
  tableSize: ['table_size', 'M'],
  preferences: ['offset_skip'],
  hash: ['hash', 'hash_function'],
  loadSlack: ['load_slack'],
  probes: ['probes'],
  ringSize: ['ring_size', 'minimum_ring_size', 'min_ring_size'],
  ringSizeMax: ['maximum_ring_size'],
  routingShards: ['routing_shards', 'number_of_routing_shards', 'routing_num_shards'],
  capacity: ['capacity'],
};
const NODE_NAMES = ['id', 'server', 'name', 'address', 'host'] as const;
const COMMENTS: readonly Name[] = ['note', 'from', 'mode', 'ring'];
const LOAD: readonly Name[] = ['system', 'data_gb', 'requests_per_second', 'limit_per_second'];
const OF_TOPICS: ReadonlySet<string> = new Set<Name>([
  'system',
  'requests_per_second',
  'limit_per_second',
  'consumer_limit_per_second',
]);

const DEFAULTS: Readonly<Record<string, unknown>> = partitionRequestSchema.parse({});

/** The request without the arguments that have their default value. */
export function explicitArguments(request: PartitionRequest): Partial<PartitionRequest> {
  const isExplicit = ([name, value]: [string, unknown]): boolean =>
    name !== 'response_format' && value !== DEFAULTS[name];
  return Object.fromEntries(Object.entries(request).filter(isExplicit));
}

export function ignoredByTopic(request: PartitionRequest): IgnoredArgument[] {
  const others = Object.keys(request).filter((name) => !OF_TOPICS.has(name));
  return ignoredWhen(true, others, 'the partition count of a topic follows from its rates alone');
}

/** For the schemes range and composite. */
export function ignoredByKeyScheme(request: PartitionRequest, load: AskedLoad): IgnoredArgument[] {
  const { partitions, ...ofAlgorithms } = SETTINGS;
  const ofHashing = [
    'algorithm',
    ...Object.values(ofAlgorithms).flat(),
    ...REPLICAS,
    'change',
    'bandwidth_mb_per_second',
    'key_encoding',
  ];
  const isComposite = request.scheme === 'composite';
  return [
    ...ignoredWhen(
      true,
      [...ofHashing, ...nodeFields(request, 'zone')],
      `scheme ${request.scheme} has no such setting`,
    ),
    ...ignoredWhen(isComposite, ['data_gb'], 'scheme composite has no such setting'),
    ...ignoredWhen(
      isComposite && isAnyGiven(request, partitions),
      [...NODES, 'weights'],
      'tenants are placed on partitions, not nodes',
    ),
    ...ignoredWhen(
      isComposite,
      ['weights', ...nodeFields(request, 'weight')],
      'tenants are placed on equal partitions',
    ),
    ...ignoredWhen(
      load.workload === undefined,
      [...NODES, 'weights', ...partitions, 'charts'],
      'without keys, only the number of ranges is computed',
    ),
    ...ignoredWhen(load.system === undefined, ['data_gb'], 'no system limits the size of a range'),
    ...ignoredInAnyScheme(request, load),
  ];
}

/** `cluster` is undefined where keys are only looked up. */
export function ignoredByHashScheme(
  request: PartitionRequest,
  algorithm: string,
  load: AskedLoad,
  cluster: Cluster | undefined,
): IgnoredArgument[] {
  const capabilities = CAPABILITIES[algorithm] ?? [];
  // Without nodes, the partitions stand for nodes under any algorithm.
  const countsAsNodes = cluster !== undefined && !isAnyGiven(request, NODES);
  const unread = Object.entries(SETTINGS).flatMap(([setting, names]) =>
    capabilities.includes(setting as Capability) || (setting === 'partitions' && countsAsNodes) ? [] : names,
  );
  const isTimed = request.change !== undefined && request.data_gb !== undefined;
  const hasCopies = (request.replication_factor ?? request.replicas) > 1;
  return [
    ...ignoredWhen(
      true,
      unread.filter((name) => name !== 'hash' || askedHash(request) === undefined),
      `${algorithm} has no such setting`,
    ),
    ...ignoredWhen(
      cluster === undefined,
      [...LOAD, ...REPLICAS, 'change', 'key_distribution', 'bandwidth_mb_per_second', 'charts'],
      'without nodes, keys are only looked up',
    ),
    ...ignoredWhen(
      capabilities.includes('ringSize') && isAnyGiven(request, SETTINGS.virtualNodes),
      SETTINGS.ringSize,
      'virtual_nodes sets the size of the ring',
    ),
    ...ignoredWhen(
      cluster?.isOfPartitions === true && !isTimed,
      REPLICAS,
      'copies are placed on nodes, and none are given',
    ),
    ...ignoredWhen(!hasCopies, nodeFields(request, 'zone'), 'zones matter only with replicas above 1'),
    ...ignoredWhen(!isTimed, ['bandwidth_mb_per_second'], 'the time of a move needs both change and data_gb'),
    ...ignoredWhen(!isTimed && load.system === undefined, ['data_gb'], 'it needs a system or a change'),
    ...ignoredWhen(
      load.system === undefined && load.workload === undefined,
      ['requests_per_second', 'limit_per_second'],
      'hot keys are found from keys or key_distribution',
    ),
    ...(cluster === undefined ? [] : ignoredInChange(request, cluster, capabilities)),
    ...ignoredInAnyScheme(request, load),
  ];
}

function ignoredInChange(
  { change }: PartitionRequest,
  asked: Cluster,
  capabilities: readonly Capability[],
): IgnoredArgument[] {
  if (change === undefined) return [];
  const { isOfPartitions, algorithm } = changedCluster(asked, change);
  const ofNodes = ['change.add', 'change.remove', 'change.reweight'];
  return [
    ...ignoredWhen(
      isOfPartitions && change.partitions !== undefined,
      [...ofNodes, 'change.nodes'],
      'change.partitions takes precedence',
    ),
    ...ignoredWhen(change.nodes !== undefined, ofNodes, 'change.nodes takes precedence'),
    ...ignoredWhen(
      !isOfPartitions && !capabilities.includes('partitions'),
      ['change.partitions'],
      `${algorithm} has no such setting`,
    ),
  ];
}

function ignoredInAnyScheme(request: PartitionRequest, load: AskedLoad): IgnoredArgument[] {
  // A numeric hash is a request's hash, not the name of a function.
  const aliases = Object.values(SETTINGS).filter(
    (names) => names !== SETTINGS.hash || askedHash(request) === undefined,
  );
  const source = KEYS.find((name) => request[name] !== undefined);
  return [
    ...ignoredWhen(true, COMMENTS, 'comments are not interpreted'),
    ...ignoredWhen(
      true,
      ['consumer_limit_per_second'],
      'it sizes a topic: give system kafka and rates, without keys, nodes or partitions',
    ),
    ...ignoredWhen(load.loadMax === Infinity, ['limit_per_second'], 'it needs requests_per_second'),
    ...ignoredWhen(
      load.loadMax === Infinity,
      ['requests_per_second'],
      'it needs limit_per_second, or a system with such a limit',
    ),
    ...ignoredWhen(source === undefined || source.endsWith('_hex'), ['key_encoding'], 'there are no keys to decode'),
    ...ignoredWhen(!isAnyGiven(request, NODES), ['weights'], 'no nodes are given'),
    ...ignoredWhen(request.weights !== undefined, nodeFields(request, 'weight'), 'weights takes precedence'),
    ...[NODES, KEYS, REPLICAS, ...aliases].flatMap((names) => overriddenAliases(request, names)),
    ...overriddenNodeNames(request),
  ];
}

function overriddenAliases(request: PartitionRequest, names: readonly Name[]): IgnoredArgument[] {
  const [first, ...others] = names.filter((name) => request[name] !== undefined);
  return ignoredWhen(true, others, `${first} takes precedence`);
}

function overriddenNodeNames(request: PartitionRequest): IgnoredArgument[] {
  const paths = [...NODE_NAMES, 'port' as const].flatMap((field, rank) => {
    // A port belongs to the host, and has its rank.
    const preferred = NODE_NAMES.slice(0, Math.min(rank, NODE_NAMES.length - 1));
    return nodeFields(request, field, (node) => preferred.some((name) => name in node));
  });
  return ignoredWhen(true, paths, 'the node already has a name');
}

/** The paths of this field in the listed nodes that have it. */
function nodeFields(
  request: PartitionRequest,
  field: string,
  isMatch: (node: object) => boolean = () => true,
): string[] {
  const list = NODES.find((name) => request[name] !== undefined) ?? 'nodes';
  const nodes: unknown = request[list];
  if (!Array.isArray(nodes)) return [];
  return itemPaths(list, nodes, (node) => typeof node === 'object' && field in node && isMatch(node), `.${field}`);
}

function isAnyGiven(request: PartitionRequest, names: readonly Name[]): boolean {
  return names.some((name) => request[name] !== undefined);
}
