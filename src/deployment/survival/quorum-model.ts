/** A quorum system together with its fault model and the assumptions behind it. */

import type { ReferenceId } from '../../catalog/knowledge/knowledge.generated.ts';
import type { Alternative, Member, ProductRules } from '../../catalog/products/replication.ts';
import type { NodeState } from '../../engines/audit/cluster.ts';
import type { SettingValues } from '../../engines/protocols/settings.ts';
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import type { Text } from '../../kernel/text.ts';
import type { MembershipReport } from '../../runtime/schemas/cluster.ts';

export interface ProductModel {
  readonly members: readonly Member[];
  /** The rules while all nodes are up. */
  readonly rules: ProductRules;
  readonly rulesWith: (states: readonly NodeState[]) => ProductRules;
  /** The rules if every member could be promoted, to find out whether that restriction decides the result. */
  readonly rulesIfPromotable: ProductModel['rulesWith'];
  /** All settings, with their defaults. */
  readonly settings: SettingValues;
  readonly rulesWithSettings: (changed: SettingValues) => ProductModel['rulesWith'];
  /** The omitted settings that have the product's own default, in place of the value of a typical deployment. */
  readonly defaulted: SettingValues;
  /** The product's alternatives to the settings that the request omits. */
  readonly alternatives: readonly Alternative[];
}

export interface QuorumModel {
  /** For a cluster with many replica groups: the sets of nodes that keep all of them available. */
  readonly system: QuorumSystem;
  /** For a cluster with several groups: the quorums of the one to which sizes, intersection and load refer. */
  readonly oneGroup?: QuorumSystem | undefined;
  /** True if the nodes of each replica group are unknown, so that the answer covers every placement. */
  readonly isPlaced?: boolean;
  /** True if the request does not give the number of nodes. */
  readonly isSizeAssumed?: boolean;
  readonly product?: ProductModel;
  /** One-line derivation of the sizes or quorums. */
  readonly formula: string;
  readonly requestedTolerance: number | undefined;
  /** The number of nodes to add, if no quorums on the given nodes can tolerate the requested failures. */
  readonly missingNodes?: number | undefined;
  readonly byzantineFaults: number;
  /** Overlap that two quorums need so that enough shared nodes are correct. */
  readonly requiredIntersection: number;
  /** Maximum number of failures, possibly Byzantine, tolerated with the given overlap. */
  readonly toleranceOf: (sharedNodes: number) => number;
  readonly membership: MembershipReport | undefined;
  readonly assumptions: readonly Text[];
  readonly references: readonly ReferenceId[];
  /** For a product: caveats about its members and settings, most severe first. */
  readonly remarks?: readonly string[];
  /** For a product: the assumptions that decide the answer, as clauses. */
  readonly scope?: readonly string[];
  /** True if a leader with every acknowledged write serves all reads, so that quorums need not intersect. */
  readonly isLed?: boolean;
}

/** Defaults for the fields that most model builders do not set. */
export const MODEL_DEFAULTS = {
  byzantineFaults: 0,
  requiredIntersection: 1,
  toleranceOf: () => Number.POSITIVE_INFINITY,
  membership: undefined,
  assumptions: [] as readonly Text[],
};
