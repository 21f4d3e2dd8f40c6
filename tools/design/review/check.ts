/** The result of recomputing one claim of a solution. */

import type { DeploymentAnalysis } from '../../../src/deployment/survival/analysis.ts';
import type { Problem } from '../problem.ts';
import type { ClaimedSettings } from './settings.ts';

export interface Check {
  /** Path into the solution, e.g. `failure_scenarios[2].behavior`. */
  readonly path: string;
  readonly claim: string;
  /** The correct value and its evidence; undefined if the claim holds. */
  readonly refutation: Refutation | undefined;
}

export interface Refutation {
  readonly computed: string;
  readonly evidence: string;
}

/** Facts from the problem and the configuration, against which claims are checked. */
export interface ReviewContext {
  readonly problem: Problem;
  readonly settings: ClaimedSettings;
  /** `configuration.leader_site`, which is one of the sites. */
  readonly leaderSite: string | undefined;
  /** The size of one replica group. Smaller than the cluster if the data is partitioned. */
  readonly nodes: number | undefined;
  readonly faultModel: 'crash' | 'byzantine';
  /** Whether replicas respond without intersecting quorums. */
  readonly isIndependent: boolean;
  /** Whether the cluster is larger than one replica group. */
  readonly hasSeveralGroups: boolean;
  /** Set if the problem gives sites, failed nodes or a product. */
  readonly situation: DeploymentAnalysis | undefined;
}
