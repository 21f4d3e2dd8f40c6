/** Partitioning problems: a hash ring distributes the keys over the nodes, and a replica group stores each partition. */

import { createPlacement } from '../../../src/engines/partitioning/create-placement.ts';
import { keySpaceOf } from '../../../src/engines/partitioning/key-space.ts';
import { virtualNodesFor } from '../../../src/engines/partitioning/virtual-nodes.ts';
import { formatNumber, formatPercent, plural } from '../../../src/kernel/format.ts';
import { roundSignificant } from '../../../src/kernel/rounding.ts';
import { call, text } from '../../../src/kernel/text.ts';
import { alternativesTo } from '../solution/candidates.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import type { Layer, Plan, SolveContext } from '../solution/plan.ts';
import { type ReplicaGroup, replicaGroup } from '../solution/replica-group.ts';
import type { Requirements } from '../solution/requirements.ts';

export function planPartitioning(requirements: Requirements, { budget }: SolveContext): Plan {
  const choice = chooseGroup(requirements);
  const group = replicaGroup(choice.chosen, requirements, budget, { isOneOfMany: true });
  if (group.candidate.id === 'crdt-gossip' || group.nodes < 2) {
    const summary = `There are too few nodes to partition the data: to survive ${plural(group.failures, 'failure')}, every node stores everything.`;
    return { protocol: group.card.name, group, alternatives: alternativesTo(choice), layer: { summary } };
  }
  return {
    protocol: `Consistent hashing over ${group.card.name}${group.sizes === undefined ? '' : ' groups'}`,
    group,
    alternatives: [...OTHER_PLACEMENTS, ...alternativesTo(choice).slice(0, 2)],
    layer: partitionMap(group),
  };
}

const OTHER_PLACEMENTS = [
  { protocol: 'Hash modulo nodes', why_not: 'Moves all but 1 in n of the keys when one of n nodes leaves.' },
  {
    protocol: 'Jump hash',
    why_not: 'Balances the load better, but only the last node can leave without moving other keys.',
  },
  {
    protocol: 'Range partitioning',
    why_not:
      'Keeps adjacent keys together for scans, but monotonically increasing keys all go to the last range and create a hot spot.',
  },
];

/** A larger ring takes longer to build, and has a similar balance. */
const MEASURED_NODES_MAX = 50;
const TARGET_LOAD_CV = 0.1;

function partitionMap({ nodes, replicas, sizes }: ReplicaGroup): Layer {
  const virtualNodes = virtualNodesFor(TARGET_LOAD_CV, nodes);
  const measured = Math.min(nodes, MEASURED_NODES_MAX);
  const members = Array.from({ length: measured }, (_, index) => ({ id: `n${index + 1}`, weight: 1 }));
  const { peakToMean } = keySpaceOf(createPlacement('consistent_hash', members, { virtualNodes }));
  const share = formatPercent(roundSignificant(1 / nodes));
  const isOnAllNodes = replicas === nodes;
  const peakLoad = formatNumber(roundSignificant(peakToMean));
  return {
    summary: isOnAllNodes
      ? `Each of the ${nodes * virtualNodes} partitions is on all ${nodes} nodes, so hashing spreads the data only with more nodes.`
      : `Each of the ${nodes * virtualNodes} partitions is on ${plural(replicas, 'node')}, and about ${share} of the copies move when a node leaves.`,
    scope: 'one partition',
    throughput: isOnAllNodes
      ? 'Bounded by the slowest node, because every node stores every write.'
      : `Grows with the nodes, because each node stores ${replicas} in ${nodes} writes on average. One key is bounded by its own replicas.`,
    // The implementations of a consensus protocol have one group, or partition by range.
    ...(sizes !== undefined && { implementations: [] }),
    configuration: { partitions: nodes * virtualNodes },
    proof: [
      'Partitions: every key belongs to the first point after its hash on the ring, and therefore to exactly one group. A node that leaves gives up its own ranges, and no other key moves.',
      ...(sizes === undefined
        ? []
        : [
            'Locality (Herlihy and Wing 1990): a system is linearizable if each of its objects is, so linearizable groups form a store that is linearizable for single keys.',
          ]),
    ],
    scenarios: [
      {
        scenario: 'A node is added or leaves permanently',
        behavior: isOnAllNodes
          ? 'A node that leaves must be replaced, because every group needs all nodes. A new node takes over its share of the replicas.'
          : `Only that node's share of the copies moves, about 1 in ${nodes}.`,
        recovery:
          'Replicas are copied in the background; the old ones serve requests until the new ones have caught up.',
      },
      {
        scenario: 'One key gets far more requests than the others',
        behavior: "The key's group takes the whole load: hashing cannot distribute a single key.",
        recovery: 'Split the key with a suffix, or cache it; plan_partitions finds hot keys in a sample.',
      },
    ],
    evidence: [
      {
        kind: 'computation',
        claim: `with one replica per key, the most loaded of ${measured} nodes has ${peakLoad} times the mean load`,
        method: `the arcs of a ring with ${virtualNodes} points per node (plan_partitions)`,
        result: `peak to mean ${peakLoad}`,
      },
    ],
    assumptions: [
      'Requests are uniform over the keys and touch one key each; scans and multi-key operations are not covered.',
    ],
    references: ['karger1997', 'herlihy1990'],
    nextSteps: [
      text`Call ${call('plan_partitions')} with a sample of your keys to see balance, hot keys and movement.`,
    ],
  };
}
