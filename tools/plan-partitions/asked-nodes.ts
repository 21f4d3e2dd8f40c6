/**
 * The nodes of a question, in whichever of its forms they come: names, addresses with ports and weights, a table of
 * weights, or a number.
 */

import type { PlacementNode } from '../../src/engines/partitioning/placement.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import type { PartitionRequest } from './schema.ts';

export interface AskedNodes {
  /** Those that get keys. */
  readonly nodes: readonly PlacementNode[];
  /** Those of weight 0, by their names. */
  readonly idle: readonly string[];
  /** A table of names and weights is how libketama has its servers: they are hashed as they stand there. */
  readonly isTable: boolean;
}

type GivenNodes = NonNullable<PartitionRequest['nodes']>;
type GivenNode = Extract<GivenNodes, readonly unknown[]>[number];

const MEMCACHED_PORT = 11_211;

export function askedNodes(request: PartitionRequest, algorithm: string): AskedNodes {
  const given = request.nodes ?? request.servers ?? request.hosts ?? request.backends;
  if (given === undefined) return { nodes: [], idle: [], isTable: false };
  const named = nodesIn(given, algorithm);
  checkDistinct(named);
  const nodes = weighted(named, request.weights);
  return {
    nodes: withKeys(nodes, 'nodes'),
    idle: nodes.filter(({ weight }) => weight === 0).map(({ id }) => id),
    isTable: typeof given === 'object' && !Array.isArray(given),
  };
}

/** Weight 0 is how operators drain a node: as if it were not there. */
export function withKeys(nodes: readonly PlacementNode[], path: string): PlacementNode[] {
  const found = nodes.filter(({ weight }) => weight > 0);
  if (found.length > 0) return found;
  return fail('input/conflict', {
    message: 'all nodes have weight 0, so no node would get keys',
    path,
    expected: 'a weight above 0 for at least one',
    nextStep: 'For example nodes=[{"id":"a","weight":1},{"id":"b","weight":0}].',
  });
}

export function nodesIn(given: GivenNodes, algorithm: string): PlacementNode[] {
  if (typeof given === 'number') return numberedNodes(given);
  if (!Array.isArray(given)) return Object.entries(given).map(([id, weight]) => ({ id, weight }));
  return given.map((node, index) =>
    typeof node === 'string'
      ? { id: node, weight: 1 }
      : {
          id: nameOf(node, index, algorithm),
          weight: node.weight ?? 1,
          ...(node.zone === undefined ? {} : { zone: node.zone }),
        },
  );
}

export function numberedNodes(count: number): PlacementNode[] {
  return Array.from({ length: count }, (_, index) => ({ id: String(index), weight: 1 }));
}

function nameOf(node: Exclude<GivenNode, string>, index: number, algorithm: string): string {
  const { host, port } = node;
  const name = node.id ?? node.server ?? node.name ?? node.address;
  if (name !== undefined) return name;
  if (host !== undefined) {
    // Clients of memcached do not write the port that is usual there.
    const isUsual = port === undefined || (port === MEMCACHED_PORT && algorithm.startsWith('ketama'));
    return isUsual ? host : `${host}:${port}`;
  }
  return fail('input/missing', {
    message: 'a node has no name',
    path: `nodes[${index}].id`,
    received: renderReceived(node),
    expected: 'id, or host with or without port',
    nextStep: 'For example nodes=[{"id":"10.0.1.1:11211","weight":2}].',
  });
}

function checkDistinct(nodes: readonly PlacementNode[]): void {
  const seen = new Set<string>();
  for (const [index, { id }] of nodes.entries()) {
    if (seen.has(id)) {
      fail('input/conflict', {
        message: 'two nodes have the same name',
        path: `nodes[${index}]`,
        received: renderReceived(id),
        expected: 'distinct names',
        nextStep: 'Leave one out, or give it a weight if it should get more keys.',
      });
    }
    seen.add(id);
  }
}

function weighted(nodes: readonly PlacementNode[], weights: readonly number[] | undefined): readonly PlacementNode[] {
  if (weights === undefined) return nodes;
  if (weights.length === nodes.length) return nodes.map((node, index) => ({ ...node, weight: weights[index] ?? 1 }));
  return fail('input/conflict', {
    message: 'the number of weights differs from the number of nodes',
    path: 'weights',
    received: `${weights.length} for ${nodes.length} nodes`,
    expected: 'one for each node, in their order',
    nextStep: 'Or give each node its own: nodes=[{"id":"a","weight":2}].',
  });
}
