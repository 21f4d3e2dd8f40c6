/** A quorum system together with its fault model and the assumptions behind it. */
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import type { QuorumReport } from './schema.ts';

export interface QuorumModel {
  readonly system: QuorumSystem;
  /** One-line derivation of the sizes or quorums. */
  readonly formula: string;
  readonly requestedTolerance: number | undefined;
  readonly byzantineFaults: number;
  /** Overlap that two quorums need so that enough shared nodes are correct. */
  readonly requiredIntersection: number;
  /** Maximum number of failures, possibly Byzantine, tolerated with the given overlap. */
  readonly toleranceOf: (sharedNodes: number) => number;
  readonly membership: QuorumReport['membership'];
  readonly assumptions: readonly string[];
  readonly references: readonly ReferenceId[];
  /** For a product: caveats about its members and settings, most severe first. */
  readonly remarks?: readonly string[];
  /** For a product: a note on the part of the cluster that the nodes represent, if not all of it. */
  readonly scope?: string | undefined;
  /** Whether a leader with every acknowledged write serves all reads, so that quorums need not intersect. */
  readonly isLed?: boolean;
}

/** Defaults for the fields that most model builders do not set. */
export const MODEL_DEFAULTS = {
  byzantineFaults: 0,
  requiredIntersection: 1,
  toleranceOf: () => Number.POSITIVE_INFINITY,
  membership: undefined,
  assumptions: [] as readonly string[],
};
