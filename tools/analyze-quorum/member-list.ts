/** Takes the members of a cluster from its configuration, such as `server.N` or `initial-cluster`. */

import { findProduct } from '../../src/catalog/products/catalog.ts';
import { type ConfiguredMembers, configuredMembers } from '../../src/catalog/products/member-lists.ts';
import { settingSections } from '../../src/catalog/products/setting-sections.ts';
import { omitSettings, splitSettings } from '../../src/catalog/products/settings.ts';
import { dataHolders } from '../../src/catalog/products/voting.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { SYSTEM_NODES_MAX } from '../../src/kernel/limits.ts';
import { findName } from '../../src/kernel/names.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { modelOf } from './build-model.ts';
import { nodesOfRequest } from './nodes.ts';
import type { ProductChoice } from './product-rules.ts';
import { topicsOf } from './requirements.ts';
import type { QuorumRequest } from './schema.ts';
import { unmodeledSettings } from './unmodeled-settings.ts';

/** A list whose roles cannot be assigned to the nodes stays in the settings, where it withholds the verdict. */
export function useMemberList(request: QuorumRequest): Adjustment<QuorumRequest> | undefined {
  const list = memberListOf(request, SYSTEM_NODES_MAX);
  if (list === undefined || request.membership_change !== undefined) return undefined;
  const size = nodesOfRequest(request)?.length;
  const adjustment = compareSize(request, list, size);
  if (size !== undefined && size !== list.members.length) return list.hasRoles ? undefined : adjustment;
  const nodes = listedNodes(request, list);
  if (nodes !== undefined) return { ...adjustment, change: { ...adjustment.change, nodes } };
  if (list.hasRoles) return undefined;
  return size === undefined
    ? { ...adjustment, change: { ...adjustment.change, node_count: list.members.length } }
    : adjustment;
}

const MEMBER_COUNTS = ['replicaCount', 'instances', 'members', 'nodes', 'servers', 'node_count', 'cluster_size'];
/** These may count only some members, so they cannot contradict a size that the caller gives. */
const PARTIAL_COUNTS = ['replicas', 'bootstrap_expect'];

/** A count that the product does not define is not read as the size, but it withholds the verdict for another size. */
export function flagOtherMemberCount(request: QuorumRequest): Adjustment<QuorumRequest> | undefined {
  const { system = '', settings = {} } = request;
  const product = findProduct(system, 'replication');
  if (product === undefined) return undefined;
  const names = nodesOfRequest(request) === undefined ? [...MEMBER_COUNTS, ...PARTIAL_COUNTS] : MEMBER_COUNTS;
  const counts = splitSettings(product, settings).unmodeled.filter(
    (name) => Number(settings[name]) > 0 && findName(name, names, settingSections(product.id)) !== undefined,
  );
  const model = counts.length === 0 ? undefined : attempt(() => modelOf(request).product);
  if (model?.ok !== true || model.value === undefined) return undefined;
  const { members } = model.value;
  const size = members.length;
  const other = counts.find((name) => ![size, dataHolders(members).length].includes(Number(settings[name])));
  // A decisive setting withholds the whole analysis.
  if (other === undefined || unmodeledSettings(request, topicsOf(request)).decisive.length > 0) return undefined;
  return {
    change: { settings: omitSettings(settings, [other]) },
    remedy: text`Repeat the call without it, and give all members in ${arg('node_count')} or ${arg('nodes')}.`,
    undecided: {
      reason: `There is no verdict, because settings.${other} is ${settings[other]}, but the analysis has ${plural(size, 'node')}.`,
      assumption: `the cluster has ${plural(size, 'member')}`,
    },
  };
}

/** For a tool whose members are all alike. `field` is its argument for their number, and `size` the caller's value. */
export function useMemberCount(
  choice: ProductChoice,
  {
    field,
    size,
    max,
  }: { readonly field: 'nodes' | 'replicas'; readonly size: number | undefined; readonly max: number },
): Adjustment<{ settings: SettingValues }> | undefined {
  const list = memberListOf(choice, max);
  if (list === undefined || list.hasRoles) return undefined;
  const adjustment = compareSize(choice, list, size);
  return size === undefined
    ? { ...adjustment, change: { ...adjustment.change, [field]: list.members.length } }
    : adjustment;
}

function memberListOf({ system = '', settings = {} }: ProductChoice, max: number): ConfiguredMembers | undefined {
  const product = findProduct(system, 'replication');
  const list = product && configuredMembers(product.id, settings);
  return list !== undefined && list.members.length <= max ? list : undefined;
}

function compareSize(
  { settings = {} }: ProductChoice,
  { names, members, isPartial }: ConfiguredMembers,
  size: number | undefined,
): Adjustment<{ settings: SettingValues }> {
  const change = { settings: omitSettings(settings, names) };
  const listed = `${plural(members.length, 'member')} in ${names.length === 1 ? `settings.${names[0]}` : 'the settings'}`;
  if (size === undefined)
    return { change, conditions: isPartial ? [`Assumed: the cluster has only the ${listed}.`] : [] };
  if (size === members.length) return { change };
  if (isPartial && size > members.length)
    return { change, conditions: [`Assumed: the other nodes have joined the ${listed}.`] };
  return {
    change,
    remedy: 'Correct one of them. A stopped member counts until it is removed.',
    undecided: {
      reason: `There is no verdict, because the request has ${plural(size, 'node')}, but ${listed}.`,
      assumption: `the cluster has ${plural(size, 'member')}`,
    },
  };
}

/** Returns undefined if the request calls the nodes by other names, apart from n1, n2, … in the order of the list. */
function listedNodes(
  { nodes, sites, zones, down = [], behind = [] }: QuorumRequest,
  { members }: ConfiguredMembers,
): QuorumRequest['nodes'] {
  const isNamed = (id: string, name: string): boolean =>
    id === name || id.split(/[.:@]/).includes(name) || id.startsWith(`${name}:`);
  // A part that several members share, such as their domain, names none of them.
  const indexOf = (name: string): number => {
    const [first, second] = members.filter(({ id }) => isNamed(id, name));
    return members.findIndex(({ id }) => id === (first === undefined || second !== undefined ? name : first.id));
  };
  const names = nodes?.map(({ id }) => id) ?? [...down, ...behind];
  const areListed = new Set([-1, ...names.map(indexOf)]).size > names.length;
  if (nodes !== undefined)
    return areListed ? nodes.map((node) => ({ ...members[indexOf(node.id)]?.traits, ...node })) : undefined;
  if ((sites ?? zones) !== undefined) return undefined;
  if (areListed)
    return members.map(({ id, traits }, index) => ({
      id: names.find((name) => indexOf(name) === index) ?? id,
      ...traits,
    }));
  return names.every((name) => /^n\d+$/.test(name))
    ? members.map(({ traits }, index) => ({ id: `n${index + 1}`, ...traits }))
    : undefined;
}
