/** The members of a deployment, which may be listed, given as a count, or counted by site. */

import { nodesAtSites } from '../catalog/products/nodes-at-sites.ts';
import type { Member, RoleTraits } from '../catalog/products/replication.ts';
import { type ProductRoles, traitsOfRole } from '../catalog/products/roles.ts';
import { plainMember } from '../catalog/products/voting.ts';
import { present } from '../kernel/answer.ts';
import { defined } from '../kernel/defined.ts';
import { fail, renderReceived } from '../kernel/failure.ts';
import type { Adjustment } from '../kernel/input-rules.ts';
import { SYSTEM_NODES_MAX } from '../kernel/limits.ts';
import { arg, call, text } from '../kernel/text.ts';
import type { DescribedNode } from '../runtime/schemas/cluster.ts';
import type { Deployment, Layout } from './deployment.ts';
import { listNames } from './wording.ts';

export const DEFAULT_NODE_COUNT = 3;

/** Undefined if the layout has no size. `{paris: 3, rome: 2}` is n1, n2 and n3 in Paris, n4 and n5 in Rome. */
export function describedNodes({ nodes, sites, node_count: count }: Layout): readonly DescribedNode[] | undefined {
  if (nodes !== undefined)
    return nodes.map((node) => ({ ...node, ...defined({ zone: node.zone ?? node.rack ?? node.host }) }));
  if (sites === undefined) return count === undefined ? undefined : numberedNodes(count);
  const total = nodesAtSites(sites, undefined, 'sites') ?? 0;
  if (total > SYSTEM_NODES_MAX)
    fail('input/too_large', {
      message: 'the sites have too many nodes',
      path: 'sites',
      received: renderReceived(total),
      expected: `at most ${SYSTEM_NODES_MAX} nodes in all`,
      nextStep: text`Keep the sites and the replication factor, with fewer nodes, e.g. ${arg('sites', { a: 30, b: 30, c: 30 })}.`,
    });
  const zones = Object.entries(sites).flatMap(([site, size]) => Array.from({ length: size }, () => site));
  return numberedNodes(total).map((node, index) => ({ ...node, zone: zones[index] }));
}

/** The schemas limit counts and lists, so only a tolerance can imply too many nodes. */
export function numberedNodes(count: number, tolerance?: number): DescribedNode[] {
  if (count > SYSTEM_NODES_MAX)
    fail('input/too_large', {
      message: `tolerating that many failures requires ${count} nodes`,
      path: 'failure_tolerance',
      ...(tolerance !== undefined && { received: renderReceived(tolerance) }),
      expected: `a tolerance that needs at most ${SYSTEM_NODES_MAX} nodes`,
      nextStep: text`Lower ${arg('failure_tolerance')}, for example to 2.`,
    });
  return Array.from({ length: count }, (_, index) => ({ id: `n${index + 1}` }));
}

/** `nodes` stand in if the layout has no size. */
export function membersOf(deployment: Deployment, usual = numberedNodes(DEFAULT_NODE_COUNT)): Member[] {
  return (describedNodes(deployment) ?? usual).map((node, index) => ({
    ...plainMember(index, node.id),
    site: node.zone,
    ...(deployment.nodes && { ...traitsOfNode(node, index, deployment.product), isListed: true }),
  }));
}

/** Explicit fields override the role. */
export function traitsOfNode(
  node: DescribedNode,
  index: number,
  product: ProductRoles = {},
): RoleTraits & Pick<Member, 'replicaOf'> {
  const isNonVoter = node.learner === true || node.isLearner === true || node.voter === false || node.slots === 0;
  const isNeverPromoted = node.priority === 0 || node.hidden === true || node.nofailover === true;
  return {
    ...(node.role === undefined ? {} : traitsOfRole(node.role, product, `nodes[${index}].role`)),
    ...defined({
      votes: node.votes ?? node.weight ?? (isNonVoter ? 0 : undefined),
      holdsData: isWitness(node) ? false : undefined,
      canLead: isNeverPromoted ? false : undefined,
      replicaOf: node.replica_of,
    }),
  };
}

export function isWitness({ witness, arbiterOnly, role = '' }: DescribedNode): boolean {
  return witness === true || arbiterOnly === true || /^(?:arbiter|arbitrator|witness)$/i.test(role);
}

const isPlain = ({ votes, holdsData, canLead }: Member): boolean => votes === 1 && holdsData && canLead !== false;

export function hasPlainMembers(deployment: Deployment): boolean {
  return membersOf(deployment).every(isPlain);
}

/** For a tool whose model has only members that vote, hold data and can lead. Declines any other deployment. */
export function requirePlainMembers(deployment: Deployment, subject: string): Adjustment<object> | undefined {
  const special = membersOf(deployment).filter((member) => !isPlain(member));
  if (special.length === 0) return undefined;
  const names = special.map(({ name, index }) => present([deployment.nodes?.[index]?.role, name]).join(' '));
  return {
    remedy: text`Ask ${call('analyze_quorum')} which failures this cluster survives.`,
    undecided: {
      reason: `There is no verdict, because ${subject} has only members that hold data, have one vote and can lead, unlike ${listNames(names)}.`,
    },
  };
}
