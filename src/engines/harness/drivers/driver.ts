/** The interface between a test and the drivers that run it: simulated nodes, real nodes and real servers. */

import type { Finding } from '../checks/finding.ts';
import type { FaultTable } from '../faults/fault-table.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { TestRun } from '../test-plan.ts';
import type { Workload } from '../workloads/workload.ts';

export interface Driver {
  /** Completes "… is not supported with". */
  readonly name: string;
  readonly programs: Workload['runsOn'][number];
  readonly faults: FaultTable<object>;
  readonly checks: DriverChecks;
}

/** The checks that depend on how the program ran. The workload's own check is the same for every driver. */
export interface DriverChecks {
  /** Checks the final reads, and the form of the responses. */
  readonly responses: (testRun: TestRun) => Finding[];
  readonly liveness: (testRun: TestRun) => Finding[];
  /** Whether the finding explains a violation of the history better than the history checker does. */
  readonly precedesHistory?: (finding: Finding) => boolean;
  /** Restates a linearizability violation of registers, given the operation that no linearization explains. */
  readonly explainRegister?: (testRun: TestRun, culprit: ClientOperation) => Partial<Finding> | undefined;
}
