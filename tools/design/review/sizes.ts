/** Refutes claims about quorum arithmetic with the formulas in `quorum/fault-model.ts`. */

import { quorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import { plural } from '../../../src/kernel/format.ts';
import type { Refutation, ReviewContext } from './check.ts';

type FaultModel = ReviewContext['faultModel'];

/** "`nodes` nodes tolerate `failures` failures" is false if they tolerate fewer. Tolerating more does not refute it. */
export function refuteTolerance(nodes: number, failures: number, faultModel: FaultModel): Refutation | undefined {
  const { failureTolerance } = quorumSizes({ faultModel, nodeCount: nodes });
  if (failures <= failureTolerance) return undefined;
  const { nodeCount: needed } = quorumSizes({ faultModel, failureTolerance: failures });
  return {
    computed: `${plural(nodes, 'node')} tolerate ${failureTolerance}, and ${plural(failures, 'failure')} need${failures === 1 ? 's' : ''} ${plural(needed, 'node')}`,
    evidence: explainSizes(nodes, faultModel),
  };
}

/**
 * A quorum size is wrong if two quorums can be disjoint, or if no quorum remains after the required number of failures.
 */
export function refuteQuorum(
  nodes: number,
  quorum: number,
  { problem, faultModel, nodes: groupSize }: ReviewContext,
): Refutation | undefined {
  const refutation = refuteIntersection(nodes, quorum, faultModel);
  if (refutation !== undefined) return refutation;
  const { failureTolerance } = quorumSizes({ faultModel, nodeCount: nodes });
  const survived = nodes - quorum;
  const required = nodes === groupSize ? Math.min(problem.failure_tolerance ?? 0, failureTolerance) : 0;
  if (survived >= required) return undefined;
  return {
    computed: `a quorum of ${quorum} out of ${nodes} survives ${plural(survived, 'failure')}, not ${required}`,
    evidence: explainSizes(nodes, faultModel),
  };
}

/** Two quorums must share a node, and under Byzantine faults a correct node. */
export function refuteIntersection(nodes: number, quorum: number, faultModel: FaultModel): Refutation | undefined {
  if (quorum > nodes) {
    return { computed: `there are only ${plural(nodes, 'node')}`, evidence: explainSizes(nodes, faultModel) };
  }
  const shared = Math.max(0, 2 * quorum - nodes);
  const needed = sharedNodesNeeded(nodes, faultModel);
  if (shared >= needed) return undefined;
  return {
    computed: `two quorums of ${quorum} out of ${nodes} share ${shared}, ${needed} needed`,
    evidence: explainSizes(nodes, faultModel),
  };
}

/** Every read quorum must intersect every write quorum. */
export function refuteReadWrite(
  nodes: number,
  { read, write }: { readonly read: number; readonly write: number },
  faultModel: FaultModel,
): Refutation | undefined {
  const shared = Math.max(0, read + write - nodes);
  const needed = sharedNodesNeeded(nodes, faultModel);
  if (shared >= needed) return undefined;
  return {
    computed: `a read quorum of ${read} and a write quorum of ${write} out of ${nodes} share ${shared}, ${needed} needed`,
    evidence: 'read and write quorums must intersect: r + w > n',
  };
}

function sharedNodesNeeded(nodes: number, faultModel: FaultModel): number {
  return faultModel === 'byzantine' ? quorumSizes({ faultModel, nodeCount: nodes }).failureTolerance + 1 : 1;
}

export interface Loss {
  readonly down: number;
  readonly nodes: number;
}

/** The system is unavailable only if no quorum is up. */
export function refuteOutage({ down, nodes }: Loss, faultModel: FaultModel): Refutation | undefined {
  if (nodes - down < quorumSizes({ faultModel, nodeCount: nodes }).quorumSize) return undefined;
  return {
    computed: `with ${down} of ${nodes} nodes down the system continues`,
    evidence: explainSizes(nodes, faultModel),
  };
}

/** Uncoordinated replicas stay available as long as a write quorum is up. */
export function refuteIndependentLoss({ down, nodes }: Loss, writeQuorum: number): Refutation | undefined {
  if (nodes - down >= writeQuorum) return undefined;
  return {
    computed: `with ${down} of ${nodes} nodes down, ${nodes - down} are up and a write needs ${writeQuorum}`,
    evidence: 'N - f >= W',
  };
}

/** Refutes a claimed outage if a write quorum is still up. */
export function refuteWriteOutage({ down, nodes }: Loss, writeQuorum: number): Refutation | undefined {
  const up = nodes - down;
  if (up < writeQuorum) return undefined;
  return {
    computed: `${up} nodes are up and a write needs ${writeQuorum}, so the system continues`,
    evidence: 'N - f >= W',
  };
}

function explainSizes(nodes: number, faultModel: FaultModel): string {
  const { quorumSize, failureTolerance } = quorumSizes({ faultModel, nodeCount: nodes });
  return faultModel === 'byzantine'
    ? `n = ${nodes}: f = floor((n-1)/3) = ${failureTolerance}, quorum ceil((n+f+1)/2) = ${quorumSize}`
    : `n = ${nodes}: quorum floor(n/2)+1 = ${quorumSize}, f = n - quorum = ${failureTolerance}`;
}
