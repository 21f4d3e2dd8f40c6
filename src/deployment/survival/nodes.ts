/** The nodes of a request, as the quorum engine takes them. */

import type { QuorumNodeSpec } from '../../engines/quorum/quorum-system.ts';
import { defined } from '../../kernel/defined.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { arg, text } from '../../kernel/text.ts';
import type { DescribedNode } from '../../runtime/schemas/cluster.ts';
import { describedNodes, numberedNodes, traitsOfNode } from '../members.ts';
import type { SurvivalRequest } from './request.ts';

/** Undefined if the request gives no size. */
export function nodesOfRequest(request: SurvivalRequest): QuorumNodeSpec[] | undefined {
  return describedNodes(request)?.map((node) => specOf(node, request));
}

/** `count` identical nodes n1, n2, …. */
export function countedNodes(count: number, request: SurvivalRequest): QuorumNodeSpec[] {
  return numberedNodes(count, request.failure_tolerance).map((node) => specOf(node, request));
}

/** Sets `zone` from its aliases and, without a product, `votes` and `witness` from the roles. */
export function withRolesApplied<Request extends SurvivalRequest>(request: Request): Request {
  if (request.nodes === undefined) return request;
  const nodes = describedNodes(request)?.map((node, index) => {
    const { votes, holdsData } = request.product === undefined ? traitsOfNode(node, index) : {};
    return { ...node, ...defined({ votes, witness: holdsData === false ? true : undefined }) };
  });
  return { ...request, nodes };
}

/** Fails unless there are exactly `needed` nodes. */
export function requireNodeCount(nodes: readonly QuorumNodeSpec[], needed: number, construction: string): void {
  if (nodes.length === needed) return;
  fail('input/conflict', {
    message: `${construction} has ${needed} nodes, but ${nodes.length} are given`,
    path: 'nodes',
    received: renderReceived(nodes.length),
    expected: String(needed),
    nextStep: text`List ${needed} nodes, or omit ${arg('nodes')} and ${arg('node_count')}.`,
  });
}

export function specOf(node: DescribedNode, { node_availability: common }: SurvivalRequest): QuorumNodeSpec {
  return {
    id: node.id,
    votes: node.votes,
    capacity: node.capacity,
    readCapacity: node.read_capacity,
    writeCapacity: node.write_capacity,
    latencyMs: node.latency_ms,
    zone: node.zone,
    availability: node.availability ?? common,
    witness: node.witness,
  };
}
