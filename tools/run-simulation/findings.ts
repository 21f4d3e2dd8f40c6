import type { Calibration } from '../../src/catalog/products/calibration.ts';
import type { DeployedProduct } from '../../src/deployment/deployment.ts';
import type { DeploymentAnalysis } from '../../src/deployment/survival/analysis.ts';
import type { Counterexample } from '../../src/engines/simulator/counterexample.ts';
import type { aggregateMetrics } from '../../src/engines/simulator/metrics.ts';
import type { OutageMeasurement } from '../../src/engines/simulator/outages/measure-outages.ts';
import type { Stalls } from '../../src/engines/simulator/outages/stalls.ts';
import type { PreparedSimulation } from '../../src/engines/simulator/prepare.ts';
import type { RunSummary } from '../../src/engines/simulator/summary.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import type { Text } from '../../src/kernel/text.ts';
import type { PropertyVerdict } from './invariants.ts';

export interface Findings {
  readonly prepared: PreparedSimulation;
  readonly runs: readonly RunSummary[];
  readonly metrics: ReturnType<typeof aggregateMetrics>;
  readonly invariants: readonly PropertyVerdict[];
  readonly example: Counterexample | undefined;
  /** Undefined if the outages were not measured, or do not describe the named product. */
  readonly measurement: OutageMeasurement | undefined;
  readonly calibration?: Calibration | undefined;
  /** The product selected by `system`, if any. */
  readonly product: DeployedProduct | undefined;
  /** Undefined unless a fault has no end, and the verdict is about liveness too. */
  readonly stalls?: Stalls | undefined;
  /** The caller asks only about safety. */
  readonly isSafetyOnly: boolean;
  /** An input rule assumed a part of the request, such as the number of members. */
  readonly isUndecided: boolean;
  /** The decisive settings that the given configuration lacks, so that the runs assume their values. */
  readonly missingSettings: readonly string[];
  /** The informal scenario does not say that the crashed nodes return. */
  readonly isRestartAssumed: boolean;
  /** Present if the only fault is that of a whole site. */
  readonly siteLoss: SiteLoss | undefined;
  /** Why these runs differ from the request, if only a second attempt found the violation. */
  readonly retryNote: string | undefined;
}

export interface SiteLoss {
  /** A clause, e.g. "site a fails". */
  readonly event: string;
  /** Undefined for a protocol, for an isolated site, which still runs, or if the product rejects the deployment. */
  readonly analysis: DeploymentAnalysis | undefined;
  readonly isFatal: boolean;
}

/** The differences between the runs and the named product. */
export interface ProductGaps extends Additions {
  /** Sentences about behavior in the requested scenario that the runs do not show. They withhold `holds`. */
  readonly unmodeled: readonly Text[];
  /** Present if the simulated settings allow stale reads, which no property checks. The cause is a clause. */
  readonly staleReads?: { readonly cause?: string } | undefined;
  /** A violation in the runs does not apply to the product, which may not fail over. */
  readonly ignoresViolations?: boolean | undefined;
  /** The product allows stale reads, even if the simulated protocol does not. */
  readonly isNotLinearizable?: boolean;
}

export const NO_GAPS: ProductGaps = { unmodeled: [] };
