/** Takes the members of a cluster from its configuration, such as `server.N` or `initial-cluster`. */

import { type ConfiguredMembers, configuredMembers } from '../catalog/products/member-lists.ts';
import { settingSections } from '../catalog/products/setting-sections.ts';
import { omitSettings } from '../catalog/products/settings.ts';
import { dataHolders } from '../catalog/products/voting.ts';
import { attempt } from '../kernel/failure.ts';
import { plural } from '../kernel/format.ts';
import type { Adjustment } from '../kernel/input-rules.ts';
import { SYSTEM_NODES_MAX } from '../kernel/limits.ts';
import { findName } from '../kernel/names.ts';
import { arg, text } from '../kernel/text.ts';
import type { ReadContext } from './complete-layout.ts';
import { type Deployment, type Layout, withoutSettings } from './deployment.ts';
import { DEFAULT_NODE_COUNT, describedNodes, membersOf, numberedNodes } from './members.ts';

/** A list whose roles cannot be assigned to the nodes stays in the settings, where it withholds the verdict. */
export function useMemberList(deployment: Deployment, { named = [] }: ReadContext): Adjustment<Deployment> | undefined {
  const { product } = deployment;
  const list = product && configuredMembers(product.id, product.otherSettings);
  if (product === undefined || list === undefined || list.members.length > SYSTEM_NODES_MAX) return undefined;
  const size = describedNodes(deployment)?.length;
  const isSameSize = (size ?? list.members.length) === list.members.length;
  const nodes = isSameSize ? listedNodes(deployment, named, list) : undefined;
  if (nodes === undefined && list.hasRoles) return undefined;
  const change = {
    product: { ...product, otherSettings: omitSettings(product.otherSettings, list.names) },
    ...(nodes === undefined ? size === undefined && { node_count: list.members.length } : { nodes }),
  };
  return { change, ...compareSize(list, size) };
}

const MEMBER_COUNTS = ['replicaCount', 'instances', 'members', 'nodes', 'servers', 'node_count', 'cluster_size'];
/** These may count only some members, so they cannot contradict a size that the caller gives. */
const PARTIAL_COUNTS = ['replicas', 'bootstrap_expect'];

/** A count that the product does not define is not read as the size, but it withholds the verdict for another size. */
export function flagOtherMemberCount(deployment: Deployment, context: ReadContext): Adjustment<Deployment> | undefined {
  const { product } = deployment;
  if (product === undefined || context.verdictOf === undefined || context.keepsLayout) return undefined;
  const names = describedNodes(deployment) === undefined ? [...MEMBER_COUNTS, ...PARTIAL_COUNTS] : MEMBER_COUNTS;
  const counts = Object.entries(product.otherSettings).filter(
    ([name, value]) => Number(value) > 0 && findName(name, names, settingSections(product.id)) !== undefined,
  );
  if (counts.length === 0) return undefined;
  const members = attempt(() => membersOf(deployment, numberedNodes(context.usualSize ?? DEFAULT_NODE_COUNT)));
  if (!members.ok) return undefined;
  const size = members.value.length;
  const [name, value] =
    counts.find(([, each]) => ![size, dataHolders(members.value).length].includes(Number(each))) ?? [];
  if (name === undefined) return undefined;
  return {
    change: { product: withoutSettings(product, [name]) },
    remedy: text`Repeat the call without it, and count all members in ${arg(context.sizeArgument)}.`,
    undecided: {
      reason: `There is no verdict, because settings.${name} is ${value}, but the analysis has ${plural(size, 'node')}.`,
      assumption: `the cluster has ${plural(size, 'member')}`,
    },
  };
}

function compareSize({ names, members, isPartial }: ConfiguredMembers, size: number | undefined): Adjustment<object> {
  const listed = `${plural(members.length, 'member')} in ${names.length === 1 ? `settings.${names[0]}` : 'the settings'}`;
  if (size === undefined) return { conditions: isPartial ? [`Assumed: the cluster has only the ${listed}.`] : [] };
  if (size === members.length) return {};
  if (isPartial && size > members.length)
    return { conditions: [`Assumed: the other nodes have joined the ${listed}.`] };
  return {
    remedy: 'Correct one of them. A stopped member counts until it is removed.',
    undecided: {
      reason: `There is no verdict, because the request has ${plural(size, 'node')}, but ${listed}.`,
      assumption: `the cluster has ${plural(size, 'member')}`,
    },
  };
}

/** Returns undefined if the request calls the nodes by other names, apart from n1, n2, … in the order of the list. */
function listedNodes(
  { nodes, sites, zones }: Layout,
  named: readonly string[],
  { members }: ConfiguredMembers,
): Layout['nodes'] {
  const isNamed = (id: string, name: string): boolean =>
    id === name || id.split(/[.:@]/).includes(name) || id.startsWith(`${name}:`);
  // A part that several members share, such as their domain, names none of them.
  const indexOf = (name: string): number => {
    const [first, second] = members.filter(({ id }) => isNamed(id, name));
    return members.findIndex(({ id }) => id === (first === undefined || second !== undefined ? name : first.id));
  };
  const names = nodes?.map(({ id }) => id) ?? named;
  const areListed = new Set([-1, ...names.map(indexOf)]).size > names.length;
  if (nodes !== undefined) {
    const isNumbered = nodes.every(({ id }, index) => id === `n${index + 1}`);
    if (!areListed && !isNumbered) return undefined;
    return nodes.map((node, index) => ({ ...members[areListed ? indexOf(node.id) : index]?.traits, ...node }));
  }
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
