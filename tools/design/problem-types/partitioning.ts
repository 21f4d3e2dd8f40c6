/**
 * Partitioning: a hash spreads the keys over the nodes, and a group of replicas stores each partition.
 *
 * Placement algorithms are compared on generated keys: how even the shares are, and how much moves when a node leaves.
 */

import type { ReferenceId } from '../../../src/catalog/knowledge/knowledge.generated.ts';
import { balanceOf, loadsOfNodes } from '../../../src/engines/partitioning/balance.ts';
import { createPlacement } from '../../../src/engines/partitioning/create-placement.ts';
import { type KeyTable, keyTable } from '../../../src/engines/partitioning/keys.ts';
import { type Movement, movementBetween } from '../../../src/engines/partitioning/movement.ts';
import { type PlacementNode, placeAll } from '../../../src/engines/partitioning/placement.ts';
import { virtualNodesFor } from '../../../src/engines/partitioning/virtual-nodes.ts';
import { formatNumber, formatPercent, plural } from '../../../src/kernel/format.ts';
import { alternativesTo } from '../solution/candidates.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import type { Layer, Plan, Work } from '../solution/plan.ts';
import { type ReplicaGroup, replicaGroup } from '../solution/replica-group.ts';
import type { Requirements } from '../solution/requirements.ts';

export function planPartitioning(requirements: Requirements, { budget }: Work): Plan {
  const choice = chooseGroup(requirements);
  const group = replicaGroup(choice.chosen, requirements, budget, { isOneOfMany: true });
  const isWholeEverywhere = group.candidate.id === 'crdt-gossip';
  const placements = isWholeEverywhere || group.nodes < 2 ? [] : comparePlacements(group.nodes);
  const [ring] = placements;
  if (ring === undefined) {
    const why = `There are too few nodes to spread the data: to survive ${plural(group.failures, 'failure')}, every node stores everything.`;
    return {
      protocol: group.card.name,
      group,
      alternatives: alternativesTo(choice),
      layer: { summary: why },
    };
  }
  return {
    protocol: `Consistent hashing over ${group.card.name}${group.sizes === undefined ? '' : ' groups'}`,
    group,
    alternatives: [...placements.slice(1).map(whyNotPlaced), BY_RANGE, ...alternativesTo(choice).slice(0, 2)],
    layer: partitionMap(group, ring),
  };
}

const BY_RANGE = {
  protocol: 'Range partitioning',
  why_not:
    'Keeps neighboring keys together for scans, but ever-growing keys all go to the last range and make it a hot spot.',
};

interface Placed {
  readonly name: string;
  /** Load of the fullest node, relative to the mean. */
  readonly peakToMean: number;
  /** When the first node leaves. */
  readonly movement: Movement;
}

const ALGORITHMS = {
  'Consistent hashing': 'consistent_hash',
  'Jump hash': 'jump_consistent_hash',
  'Hash modulo nodes': 'modulo',
};
const KEYS = 20_000;
/** With this many keys, more nodes would not improve the comparison. */
const COMPARED_NODES_MAX = 50;
const SHARES_CV = 0.1;

/** Best first: the fewest needless moves, then the most even shares. */
function comparePlacements(nodeCount: number): Placed[] {
  const count = Math.min(nodeCount, COMPARED_NODES_MAX);
  const nodes = Array.from({ length: count }, (_, index): PlacementNode => ({ id: `n${index + 1}`, weight: 1 }));
  const virtualNodes = virtualNodesFor(SHARES_CV, count);
  const keys = madeUpKeys();
  const placedOn = (algorithm: string, on: readonly PlacementNode[]) => ({
    nodes: on,
    owners: placeAll(createPlacement(algorithm, on, { virtualNodes }), keys),
  });
  const placed = Object.entries(ALGORITHMS).map(([name, algorithm]): Placed => {
    const before = placedOn(algorithm, nodes);
    const loads = loadsOfNodes(before.owners, count);
    const { peakToMean } = balanceOf(
      loads,
      nodes.map(() => 1),
    );
    return { name, peakToMean, movement: movementBetween(before, placedOn(algorithm, nodes.slice(1))) };
  });
  return placed.sort((a, b) => a.movement.needless - b.movement.needless || a.peakToMean - b.peakToMean);
}

/** Cached, since it is the same for every call. */
let madeUp: KeyTable | undefined;

function madeUpKeys(): KeyTable {
  madeUp ??= keyTable(Array.from({ length: KEYS }, (_, index) => `key-${index}`));
  return madeUp;
}

function whyNotPlaced({ name, peakToMean, movement }: Placed): Plan['alternatives'][number] {
  const moved = `Moves ${formatPercent(rounded(movement.fraction))} of the keys when the first node leaves`;
  return {
    protocol: name,
    why_not: `${moved}; the fullest node has ${formatNumber(rounded(peakToMean))} times its share.`,
  };
}

function rounded(value: number): number {
  return Number(value.toPrecision(3));
}

const REFERENCES: readonly ReferenceId[] = ['karger1997', 'herlihy1990'];

function partitionMap({ nodes, replicas, sizes }: ReplicaGroup, { peakToMean, movement }: Placed): Layer {
  const virtualNodes = virtualNodesFor(SHARES_CV, nodes);
  const compared = Math.min(nodes, COMPARED_NODES_MAX);
  const moved = formatPercent(rounded(movement.fraction));
  const share = compared < nodes ? `about ${formatPercent(rounded(1 / nodes))}` : moved;
  /** For groups that include every node: hashing then spreads only the leaders. */
  const isEverywhere = replicas === nodes;
  const fullest = formatNumber(rounded(peakToMean));
  return {
    summary: isEverywhere
      ? `Each of the ${nodes * virtualNodes} partitions is on all ${nodes} nodes, so hashing spreads only their leaders; with more nodes it spreads the data too.`
      : `Each of the ${nodes * virtualNodes} partitions is on ${plural(replicas, 'node')}; ${share} of the data moves when a node leaves.`,
    configuration: { partitions: nodes * virtualNodes },
    proof: [
      'Partitions: every key belongs to the first point after its hash on the ring, so to exactly one group. A node that leaves gives up its own arcs, and no other key moves.',
      ...(sizes === undefined
        ? []
        : [
            'Locality (Herlihy and Wing 1990): a system is linearizable if each of its objects is, so linearizable groups form a store that is linearizable for single keys.',
          ]),
    ],
    scenarios: [
      {
        scenario: 'A node is added or leaves permanently',
        behavior: isEverywhere
          ? 'Nothing is lost when a node leaves, since every node has all keys; a new node takes over its share of the copies.'
          : `Only its share of the keys moves, about 1/n: ${moved} of ${KEYS} keys when one of ${compared} leaves.`,
        recovery:
          'Replicas are copied in the background; the old ones serve requests until the new ones have caught up.',
      },
      {
        scenario: 'One key gets far more requests than the others',
        behavior: 'Its group takes the whole load: no hash can spread a single key.',
        recovery: 'Split the key with a suffix, or cache it; plan_partitions finds hot keys in a sample.',
      },
    ],
    evidence: [
      {
        kind: 'computation',
        claim: `with one copy of each key, the fullest of ${compared} nodes has ${fullest} times its share, and ${moved} of the keys move when one leaves (the minimum is ${formatPercent(rounded(movement.ideal))})`,
        method: `${KEYS} keys on a ring with ${virtualNodes} points per node (plan_partitions)`,
        result: `peak to mean ${fullest}`,
      },
    ],
    assumptions: ['All keys get equally many requests, one key at a time; scans and multi-key operations need more.'],
    references: REFERENCES,
    nextSteps: ['Call plan_partitions with a sample of your keys to see balance, hot keys and movement.'],
  };
}
