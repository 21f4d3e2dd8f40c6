/** Builds what a plan is checked against: a cluster with its products, their leaders and their rules for new members. */
import { MAINTENANCE } from '../../catalog/products/maintenance.ts';
import type { Member } from '../../catalog/products/replication.ts';
import { majorityRules, plainMember } from '../../catalog/products/voting.ts';
import type { Cluster, ClusterNode, GroupMember, ReplicaGroup } from '../../engines/audit/cluster.ts';
import { type DomainKind, failureDomains } from '../../engines/audit/impact.ts';
import type { FurtherLoss } from '../../engines/audit/plan/check-plan.ts';
import {
  changesMembers,
  type LedGroup,
  type PlanModel,
  type VotingGroup,
} from '../../engines/audit/plan/plan-model.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { formatList } from '../../kernel/format.ts';
import type { DeployedProduct } from '../deployment.ts';
import type { ClusterStatus } from '../read-status.ts';
import type { WrittenStep } from './read-steps.ts';

export interface PlanSubject {
  readonly model: PlanModel;
  /** By node. Undefined for a plain majority. */
  readonly products: readonly (DeployedProduct | undefined)[];
}

export function subjectOfStatus(status: ClusterStatus, steps: readonly WrittenStep[]): PlanSubject {
  const { cluster, productOfNode, newcomers } = status;
  const productOf = ({ members = [] }: ReplicaGroup): DeployedProduct | undefined =>
    productOfNode[members[0]?.index ?? -1];
  const led = cluster.groups.filter((group) => MAINTENANCE[productOf(group)?.id ?? '']?.hasOneLeader === true);
  const ledGroups = led.map((group) => ledGroupOf(productOf(group), group.members ?? []));
  const changes = steps.filter(changesMembers);
  if (changes.length === 0) return { model: { cluster, ledGroups }, products: productOfNode };
  const changeable = led.filter((group) => productOf(group)?.reconfiguration !== undefined);
  const isNamed = ({ index }: GroupMember): boolean =>
    changes.some(
      ({ names: [name = ''] }) => name === cluster.nodes[index]?.name || cluster.nodes[index]?.aliases?.includes(name),
    );
  const [group, second] =
    changeable.length === 1 ? changeable : changeable.filter(({ members }) => members?.some(isNamed));
  if (group === undefined || second !== undefined) return failOnChange(changes, changeable.length, status);
  const product = productOf(group);
  const indices = newcomers.map((_, at) => cluster.nodes.length + at);
  const nodes = [...cluster.nodes, ...newcomers];
  const at = led.indexOf(group);
  const members = [...(group.members ?? []), ...indices.map((index) => plainMember(index, nodes[index]?.name ?? ''))];
  const voting = { ...votingRulesOf(product, group), led: at, newcomers: indices, replaces: [group] };
  return {
    model: { cluster: { ...cluster, nodes }, ledGroups: ledGroups.with(at, ledGroupOf(product, members)), voting },
    products: [...productOfNode, ...indices.map(() => product)],
  };
}

/** For one consensus group that a caller describes. */
export function subjectOfMembers(
  product: DeployedProduct | undefined,
  members: readonly Member[],
  places: readonly Pick<ClusterNode, 'host' | 'zone'>[],
  newcomers: readonly number[],
): PlanSubject {
  const nodes = members.map(({ name, state, isLeader = false }, at) => ({
    name,
    role: '',
    state,
    isLeader,
    ...places[at],
  }));
  const voting = { ...votingRulesOf(product, { name: '', kind: 'cluster' }), led: 0, newcomers, replaces: [] };
  return {
    model: { cluster: { nodes, groups: [], isIncomplete: false }, ledGroups: [ledGroupOf(product, members)], voting },
    products: members.map(() => product),
  };
}

function ledGroupOf(product: DeployedProduct | undefined, members: readonly GroupMember[]): LedGroup {
  return { members, canTransfer: product === undefined || MAINTENANCE[product.id]?.moveLeader !== undefined };
}

function votingRulesOf(
  product: DeployedProduct | undefined,
  { name, kind }: Pick<ReplicaGroup, 'name' | 'kind'>,
): Omit<VotingGroup, 'led' | 'newcomers' | 'replaces'> {
  const { catchesUpFirst, learnersMax, addsOnlyIfHealthy, keepsLeader } = product?.reconfiguration ?? {};
  const isManual = product === undefined || learnersMax !== undefined;
  return {
    groupsWith: (members) => {
      const { groups } = (product?.rules ?? majorityRules)(members as readonly Member[], product?.values ?? {});
      return groups.map((group, at) => (at === 0 ? { ...group, name, kind } : group));
    },
    promotion: isManual ? 'manual' : catchesUpFirst ? 'automatic' : 'none',
    learnersMax: learnersMax ?? Number.POSITIVE_INFINITY,
    votersMax: product?.votersMax ?? Number.POSITIVE_INFINITY,
    addsOnlyIfHealthy: addsOnlyIfHealthy === true,
    keepsLeader: keepsLeader === true,
  };
}

/** A node whose domain is unknown counts as one, because the real domain is at least that large. */
export function lossesOf(cluster: Cluster, kind: DomainKind): FurtherLoss[] {
  const unplaced = cluster.nodes.flatMap((node, index) =>
    kind === 'node' || node[kind] !== undefined ? [] : { kind: 'node', name: node.name, nodes: [index] },
  );
  return [...failureDomains(cluster, kind).map(({ name, nodes }) => ({ kind, name, nodes })), ...unplaced];
}

function failOnChange([step]: readonly WrittenStep[], groups: number, { products }: ClusterStatus): never {
  const titles = formatList([...new Set(products.map(({ title }) => title))]);
  return fail('input/invalid', {
    message:
      groups === 0
        ? `a membership change of ${titles} is not modeled, or the output does not show all members`
        : 'the plan does not show of which cluster it changes the members',
    path: 'plan',
    received: renderReceived(step?.text),
    expected: 'changes of one cluster of etcd, MongoDB, Consul, Nomad, Vault, Docker Swarm or Ceph monitors',
    nextStep: groups === 0 ? 'Check only the steps that stop nodes.' : 'Pass only the output of that cluster.',
  });
}
