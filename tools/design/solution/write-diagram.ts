/** Renders one write as a sequence diagram. The first few nodes each get a lane, and the rest share one lane. */

import { LOGGED_WRITE } from '../../../src/engines/protocols/kit/replica-design.ts';
import type { Lane } from '../../../src/engines/protocols/kit/write-steps.ts';
import { renderSequenceDiagram } from '../../../src/render/diagrams/sequence-diagram.ts';
import type { ReplicaGroup } from './replica-group.ts';

const OWN_LANES_MAX = 5;

export function writeDiagram({ candidate, replicas, writeQuorum }: ReplicaGroup): string {
  const others = lanesOf(replicas);
  const { write = LOGGED_WRITE } = candidate;
  const participants = ['client', 'n1', ...others.map(({ name }) => name)];
  return renderSequenceDiagram({ participants, steps: write(others, writeQuorum) });
}

/** All nodes but n1. */
function lanesOf(nodeCount: number): Lane[] {
  const ownLaneCount = nodeCount <= OWN_LANES_MAX ? nodeCount : OWN_LANES_MAX - 1;
  const lanes = Array.from({ length: ownLaneCount - 1 }, (_, index) => ({ name: `n${index + 2}`, nodes: 1 }));
  const others = nodeCount - ownLaneCount;
  return others === 0 ? lanes : [...lanes, { name: `n${ownLaneCount + 1} to n${nodeCount}`, nodes: others }];
}
