/** Finds the smallest move after which a host or zone can be drained. */
import type { Cluster, ReplicaGroup } from '../cluster.ts';
import { createLossEvaluator, type DomainKind, failureDomains, type Impact, isOutage } from '../impact.ts';
import type { Target } from './plan-model.ts';

export interface Relocation {
  readonly node: number;
  /** Undefined if no existing domain can take the node, and still be drained. */
  readonly to: string | undefined;
}

export interface BlockedDomain {
  readonly domain: Target;
  readonly kind: DomainKind;
  readonly impact: Impact;
  /** The groups that even a single node of the domain stops. No move helps them. */
  readonly withoutSpare: readonly ReplicaGroup[];
  /** The partitions or shards of which replicas should move, instead of whole nodes. */
  readonly misplaced: readonly ReplicaGroup[];
  readonly relocations: readonly Relocation[];
}

/** A larger domain gets a greedy choice of nodes. */
const EXACT_NODES_MAX = 10;

/** Omits a domain that is blocked only if the nodes of unknown state are down. */
export function freeDomains(cluster: Cluster, blocked: readonly Target[]): BlockedDomain[] {
  const isZone = ({ name }: Target): boolean => cluster.nodes.some(({ zone }) => zone === name);
  return (['zone', 'host'] as const).flatMap((kind) =>
    freeKind(
      cluster,
      kind,
      blocked.filter((each) => isZone(each) === (kind === 'zone')),
    ),
  );
}

function freeKind(cluster: Cluster, kind: DomainKind, blocked: readonly Target[]): BlockedDomain[] {
  if (blocked.length === 0) return [];
  const evaluate = createLossEvaluator(cluster);
  const stoppedBy = (nodes: readonly number[]): ReplicaGroup[] => {
    const { loses_data: lost, stops_reads: unreadable, stops_writes: unwritable } = evaluate(nodes).groups;
    return [...new Set([...lost, ...unreadable, ...unwritable])];
  };
  // Later moves see the earlier ones.
  const occupants = new Map(failureDomains(cluster, kind).map(({ name, nodes }) => [name, nodes]));
  const relocate = (node: number, from: string): Relocation => {
    const isNear = (nodes: readonly number[]): number =>
      Number(cluster.nodes[nodes[0] ?? -1]?.zone === cluster.nodes[node]?.zone);
    const [to, nodes = []] =
      [...occupants]
        .sort(([, a], [, b]) => isNear(b) - isNear(a))
        .find(([name, others]) => name !== from && !isOutage(evaluate([...others, node]).outcome)) ?? [];
    occupants.set(from, occupants.get(from)?.filter((each) => each !== node) ?? []);
    if (to !== undefined) occupants.set(to, [...nodes, node]);
    return { node, to };
  };
  return blocked
    .filter(({ nodes }) => stoppedBy(nodes).length > 0)
    .map((domain) => {
      const { name, nodes } = domain;
      const result = { domain, kind, impact: evaluate(nodes), withoutSpare: [], misplaced: [], relocations: [] };
      const withoutSpare = [...new Set(nodes.flatMap((node) => stoppedBy([node])))];
      if (withoutSpare.length > 0) return { ...result, withoutSpare };
      const movable = stoppedBy(nodes).filter(isMovable);
      const forAll = fewestToMove(nodes, (rest) => stoppedBy(rest).length === 0);
      // A pod changes its host without copying data, but not its zone.
      const misplaced = kind === 'zone' || movable.length <= forAll.length ? movable : [];
      const moved = misplaced.length === 0 ? forAll : fewestToMove(nodes, (rest) => stoppedBy(rest).every(isMovable));
      return { ...result, misplaced, relocations: moved.map((node) => relocate(node, name)) };
    });
}

function isMovable({ members, conditions }: ReplicaGroup): boolean {
  return members === undefined && conditions.every(({ placement }) => placement === undefined);
}

function fewestToMove(nodes: readonly number[], canStop: (rest: readonly number[]) => boolean): number[] {
  if (nodes.length > EXACT_NODES_MAX) {
    const rest: number[] = [];
    return nodes.filter((node) => !(canStop([...rest, node]) && rest.push(node)));
  }
  const subsets = Array.from({ length: 2 ** nodes.length }, (_, bits) => nodes.filter((_node, at) => (bits >> at) & 1));
  const rest = subsets.sort((a, b) => b.length - a.length).find(canStop) ?? [];
  return nodes.filter((node) => !rest.includes(node));
}
