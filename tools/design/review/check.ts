/** One claim of a solution, recomputed. */

import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';
import type { Situation } from '../../analyze-quorum/situation.ts';
import type { ClaimedSettings } from './settings.ts';

export interface Check {
  /** Path into the solution, e.g. `failure_scenarios[2].behavior`. */
  readonly path: string;
  readonly claim: string;
  /** What is true instead; undefined when the claim holds. */
  readonly refutation: Refutation | undefined;
}

export interface Refutation {
  readonly computed: string;
  readonly evidence: string;
}

/** The facts given by the problem and the settings; claims that name no number of nodes refer to these. */
export interface ReviewSetting {
  readonly problem: DistributedProblem;
  readonly settings: ClaimedSettings;
  /** The nodes that agree with each other: those of one group if the data are spread over several. */
  readonly nodes: number | undefined;
  readonly faultModel: 'crash' | 'byzantine';
  /** Whether replicas answer without a quorum that intersects all others. */
  readonly isIndependent: boolean;
  /** Whether there are more nodes than those of one group. */
  readonly hasSeveralGroups: boolean;
  /** Where sites, failed nodes or a product are given. */
  readonly situation: Situation | undefined;
}
