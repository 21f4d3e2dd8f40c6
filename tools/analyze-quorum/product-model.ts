/** Builds the quorum system of a product from its voting and acknowledgment rules (`src/catalog/products`). */

import { releaseOf, resolveProduct, settingsOf } from '../../src/catalog/products/catalog.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import type { Member } from '../../src/catalog/products/replication.ts';
import { createQuorumSystem, type QuorumNodeSpec } from '../../src/engines/quorum/quorum-system.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { countedNodes, nodesOfRequest } from './nodes.ts';
import { MODEL_DEFAULTS, type QuorumModel } from './quorum-model.ts';
import type { QuorumRequest } from './schema.ts';

const DEFAULT_NODE_COUNT = 3;

const SCOPES: Readonly<Record<string, string>> = {
  cassandra:
    'All nodes are treated as replicas of one partition: for a larger cluster, use the replication factor as the node count.',
};

export function modelOfProduct(request: QuorumRequest, name: string): QuorumModel {
  const product = resolveProduct(name, 'replication');
  const { failure_tolerance: failures } = request;
  const listed = nodesOfRequest(request);
  const nodes = listed ?? countedNodes(failures === undefined ? DEFAULT_NODE_COUNT : 2 * failures + 1, request);
  validateMembers(product, nodes);
  const members = nodes.map(asMember);
  const {
    reads,
    writes,
    formula,
    remarks = [],
    assumes = [],
    isLed,
  } = product.quorums(members, settingsOf(product, request.settings));
  return {
    ...MODEL_DEFAULTS,
    system: createQuorumSystem({ nodes, zones: request.zones, reads, writes }),
    formula: `${releaseOf(product)}: ${formula}`,
    requestedTolerance: failures,
    remarks,
    scope: SCOPES[product.id],
    ...(isLed === true ? { isLed } : {}),
    assumptions: [
      ...(listed === undefined ? [`The number of nodes was not given; ${nodes.length} are assumed.`] : []),
      ...assumes,
    ],
    references: [],
  };
}

function asMember({ votes = 1, witness = false, zone }: QuorumNodeSpec, index: number): Member {
  return { index, votes, holdsData: !witness, site: zone };
}

function validateMembers(
  { title, votersMax, witness }: ProductFacet<'replication'>,
  nodes: readonly QuorumNodeSpec[],
): void {
  const voting = nodes.filter(({ votes = 1 }) => votes > 0).length;
  if (votersMax !== undefined && voting > votersMax) {
    fail('input/conflict', {
      message: `${title} allows at most ${votersMax} voting members`,
      path: 'nodes',
      received: renderReceived(voting),
      expected: `1 to ${votersMax}`,
      nextStep: `Use ${votersMax} nodes, or set "votes":0 on the others.`,
    });
  }
  const arbiter = nodes.findIndex((node) => node.witness === true);
  if (arbiter === -1) return;
  if (witness === undefined) {
    fail('input/conflict', {
      message: `${title} does not support witnesses (voting members without data)`,
      path: `nodes[${arbiter}].witness`,
      expected: 'members that hold data',
      nextStep: 'Remove "witness".',
    });
  }
  if (nodes.every((node) => node.witness === true)) {
    fail('quorum/infeasible', {
      message: `no member holds data: each is marked as ${witness}`,
      path: 'nodes',
      expected: 'at least one member that holds data',
      nextStep: 'Remove "witness" from the members that hold data.',
    });
  }
}
