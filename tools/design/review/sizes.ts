/**
 * Claims about quorum arithmetic, refuted from the formulas of `quorum/fault-model.ts`.
 */

import { quorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import { plural } from '../../../src/kernel/format.ts';
import type { Refutation, ReviewSetting } from './check.ts';

type FaultModel = ReviewSetting['faultModel'];

/** "`nodes` nodes tolerate `failures` failures" is false if they tolerate fewer. Tolerating more does not refute it. */
export function refuteTolerance(nodes: number, failures: number, faultModel: FaultModel): Refutation | undefined {
  const { failureTolerance } = quorumSizes({ faultModel, nodeCount: nodes });
  if (failures <= failureTolerance) return undefined;
  const { nodeCount: needed } = quorumSizes({ faultModel, failureTolerance: failures });
  return {
    computed: `${plural(nodes, 'node')} tolerate ${failureTolerance}; ${plural(failures, 'failure')} need ${plural(needed, 'node')}`,
    evidence: explainSizes(nodes, faultModel),
  };
}

/** A quorum size is wrong if two quorums can be disjoint, or if the failures to survive leave too few nodes. */
export function refuteQuorum(
  nodes: number,
  quorum: number,
  { problem, faultModel, nodes: ours }: ReviewSetting,
): Refutation | undefined {
  const refutation = refuteIntersection(nodes, quorum, faultModel);
  if (refutation !== undefined) return refutation;
  const { failureTolerance } = quorumSizes({ faultModel, nodeCount: nodes });
  const survived = nodes - quorum;
  const wanted = nodes === ours ? Math.min(problem.failure_tolerance ?? 0, failureTolerance) : 0;
  if (survived >= wanted) return undefined;
  return {
    computed: `a quorum of ${quorum} out of ${nodes} survives ${plural(survived, 'failure')}, not ${wanted}`,
    evidence: explainSizes(nodes, faultModel),
  };
}

/** Two quorums must share a node, and a correct one if nodes lie. */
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

/** Every read quorum must intersect the last write's. */
export function refuteReadWrite(
  nodes: number,
  { read, write }: { readonly read: number; readonly write: number },
  faultModel: FaultModel,
): Refutation | undefined {
  const shared = Math.max(0, read + write - nodes);
  const needed = sharedNodesNeeded(nodes, faultModel);
  if (shared >= needed) return undefined;
  return {
    computed: `${read} nodes read and ${write} written out of ${nodes} share ${shared}, ${needed} needed`,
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

/** The system stops only where no quorum is up. */
export function refuteOutage({ down, nodes }: Loss, faultModel: FaultModel): Refutation | undefined {
  if (nodes - down < quorumSizes({ faultModel, nodeCount: nodes }).quorumSize) return undefined;
  return {
    computed: `with ${down} of ${nodes} nodes down the system continues`,
    evidence: explainSizes(nodes, faultModel),
  };
}

/** Replicas that answer without agreement continue while as many are up as a write waits for. */
export function refuteIndependentLoss({ down, nodes }: Loss, writeQuorum: number): Refutation | undefined {
  if (nodes - down >= writeQuorum) return undefined;
  return {
    computed: `with ${down} of ${nodes} nodes down, ${nodes - down} are up and a write needs ${writeQuorum}`,
    evidence: 'N - f >= W',
  };
}

/** The same for a write quorum that stops them. */
export function refuteStop({ down, nodes }: Loss, writeQuorum: number): Refutation | undefined {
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
