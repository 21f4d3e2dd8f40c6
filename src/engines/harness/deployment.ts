/** The commands and fault targets of the roles that a test file describes. */

import { itemAt } from '../../kernel/invariant.ts';
import type { FaultKind } from './faults/kinds.ts';
import type { Body } from './message.ts';
import { clientNodes, type Role } from './roles.ts';
import { neighborsIn, type Topology } from './topology.ts';

export interface Deployment {
  /** The working directory of every command, so that a relative data path survives an upgrade. */
  readonly directory: string;
  /** The distinct commands of Maelstrom nodes. Those of servers are templates in their `ServerPlan`. */
  readonly commands: readonly (readonly string[])[];
  readonly nodes: readonly DeployedNode[];
  /** The nodes to which the file restricts a fault. */
  readonly targets: Readonly<Partial<Record<FaultKind, readonly number[]>>>;
}

export interface DeployedNode {
  /** The index of the node's first command. */
  readonly program: number;
  /** The index of its command after an upgrade. */
  readonly upgrade?: number | undefined;
  /** A spare node does not run until a `start` fault or step. */
  readonly isSpare: boolean;
}

export interface DeployedCluster {
  readonly nodes: readonly string[];
  readonly roles?: readonly Role[] | undefined;
  readonly deployment?: Deployment | undefined;
}

/** The time that a node gets to exit after the request to shut down. It is then killed. */
export const SHUTDOWN_MS = 5_000;

const PLAIN_NODE: DeployedNode = { program: 0, isSpare: false };

export function deployedNode({ deployment }: DeployedCluster, node: number): DeployedNode {
  return deployment?.nodes[node] ?? PLAIN_NODE;
}

/** Whether the nodes form one replica group of fixed size, so that a majority of all nodes has a meaning. */
export function isOneGroup({ deployment, roles = [] }: DeployedCluster): boolean {
  return deployment === undefined || (roles.length === 1 && !deployment.nodes.some(({ isSpare }) => isSpare));
}

/** The nodes that a fault may choose. A role asks for `start` and `upgrade` itself, so `faults: false` does not bar them. */
export function faultTargets(cluster: DeployedCluster, kind: FaultKind): readonly number[] {
  const all = [...cluster.nodes.keys()];
  const named = cluster.deployment?.targets[kind];
  if (kind === 'start') return (named ?? all).filter((node) => deployedNode(cluster, node).isSpare);
  if (kind === 'upgrade') return (named ?? all).filter((node) => deployedNode(cluster, node).upgrade !== undefined);
  return named ?? cluster.roles?.flatMap((role) => (role.isFaultTarget ? role.nodes : [])) ?? all;
}

/** The fields of `init` that describe the cluster. */
export function initFields(
  { nodes, roles }: DeployedCluster,
  node: number,
): { node_id: string; node_ids: readonly string[]; role?: string; roles?: Record<string, string[]> } {
  const fields = { node_id: itemAt(nodes, node), node_ids: nodes };
  const role = roles?.find((each) => each.nodes.includes(node));
  if (roles === undefined || role === undefined) return fields;
  const members = roles.map(({ name, nodes: indexes }) => [name, indexes.map((each) => itemAt(nodes, each))]);
  return { ...fields, role: role.name, roles: Object.fromEntries(members) };
}

/** A broadcast topology links the nodes that serve clients. Spare nodes come last, so that it is connected without them. */
export function topologyBody(cluster: DeployedCluster & { readonly topology?: Topology }): Body {
  const rank = (node: number): number => Number(deployedNode(cluster, node).isSpare);
  const nodes = clientNodes(cluster).toSorted((a, b) => rank(a) - rank(b));
  const names = nodes.map((node) => itemAt(cluster.nodes, node));
  return { type: 'topology', topology: neighborsIn(cluster.topology ?? 'grid', names) };
}

const CLIENT_NAME = /^c\d+(?:\.\d+)?$/;

/** Maelstrom takes every name with a leading `c` for a client. With roles, that would hide a message to `coordinator9`. */
export function isClientName(name: string, { roles }: Pick<DeployedCluster, 'roles'>): boolean {
  return roles === undefined ? name.startsWith('c') : CLIENT_NAME.test(name);
}

/** Repeats `start` and `upgrade` once for each of their nodes, with the other kinds in between, for a run in real time. */
export function withRollout(cluster: DeployedCluster, kinds: readonly FaultKind[]): FaultKind[] {
  const rollout = (['start', 'upgrade'] as const).flatMap((kind) =>
    kinds.includes(kind) ? faultTargets(cluster, kind).map(() => kind) : [],
  );
  const others = kinds.filter((kind) => kind !== 'start' && kind !== 'upgrade');
  const length = Math.max(rollout.length, others.length);
  return Array.from({ length }, (_, index) => [rollout[index] ?? [], others[index] ?? []]).flat(2);
}
