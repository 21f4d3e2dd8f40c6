/** A quorum system together with its fault model and the assumptions behind it. */
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import type { QuorumReport } from './schema.ts';

export interface QuorumModel {
  readonly system: QuorumSystem;
  /** How sizes or quorums follow, in one line. */
  readonly formula: string;
  /** Failures that were asked for. */
  readonly toleranceWanted: number | undefined;
  readonly byzantineFaults: number;
  /** Nodes that two quorums must share, so that enough of them are correct. */
  readonly requiredIntersection: number;
  /** Most failures that quorums with so many nodes in common allow for, when some of the failed may lie. */
  readonly toleranceOf: (sharedNodes: number) => number;
  readonly membership: QuorumReport['membership'];
  readonly assumptions: readonly string[];
  readonly references: readonly ReferenceId[];
  /** Where a product is meant: what its members and settings bring with them, worst first. */
  readonly remarks?: readonly string[];
  /** For a product: what the nodes stand for, where that is less than its whole cluster. */
  readonly scope?: string | undefined;
  /** Whether a leader that has every acknowledged write serves all reads, so that quorums need not meet. */
  readonly isLed?: boolean;
}

/** What most sources of a system leave open. */
export const BARE = {
  byzantineFaults: 0,
  requiredIntersection: 1,
  toleranceOf: () => Number.POSITIVE_INFINITY,
  membership: undefined,
  assumptions: [] as readonly string[],
};
