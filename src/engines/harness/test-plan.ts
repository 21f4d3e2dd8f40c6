/** The configuration of one test run, and the run that results from it. */

import type { Deployment } from './deployment.ts';
import type { ServerPlan } from './drivers/servers/server-plan.ts';
import type { FaultKind } from './faults/kinds.ts';
import type { PlannedFault } from './faults/schedule.ts';
import type { Latency } from './network.ts';
import type { Role } from './roles.ts';
import type { Step } from './scenario.ts';
import type { TestRecord } from './test-record.ts';
import type { Topology } from './topology.ts';
import type { WorkloadOptions } from './workloads/request.ts';
import type { Workload, WorkloadOption } from './workloads/workload.ts';

export interface TestPlan extends Pick<WorkloadOptions, WorkloadOption> {
  /** The command of a Maelstrom node, or the commands of a store's servers and clients. */
  readonly command: readonly string[] | ServerPlan;
  readonly workload: Workload;
  readonly nodes: readonly string[];
  /** Absent if all nodes run the same command. */
  readonly roles?: readonly Role[] | undefined;
  /** Present with roles. For Maelstrom nodes, `command` is then the first of its commands. */
  readonly deployment?: Deployment | undefined;
  readonly clients: number;
  readonly ratePerSecond: number;
  /** The duration of the workload after the first success. */
  readonly durationMs: number;
  /** Shortens the workload so that it ends within this time after the programs start. */
  readonly endsWithinMs?: number | undefined;
  /** `endsWithinMs` does not shorten the run below this. */
  readonly durationMinMs?: number;
  /** Neither the faults nor the run are extended to exercise the program. */
  readonly isNeverExtended?: boolean;
  /** A smoke test does not wait for the nodes to converge. */
  readonly skipsFinalReads?: boolean;
  /** Whether a scenario runs with the write probe. */
  readonly hasProbe?: boolean;
  readonly expects: Expectations;
  /** The fault kinds to schedule, or the faults of an earlier run to replay. */
  readonly faults: readonly FaultKind[] | readonly PlannedFault[];
  /** A scenario, which replaces the workload and the fault schedule of a run in real time. */
  readonly steps?: readonly Step[] | undefined;
  readonly latency: Latency;
  readonly majorityFor: MajorityFor;
  readonly bounds?: FaultBounds;
  /** The topology sent to the nodes, if the workload has one. Defaults to a grid. */
  readonly topology?: Topology;
  readonly seed: number;
}

/** The limits on faults that the caller says the program assumes. They apply in simulation. */
export interface FaultBounds {
  /** The number of nodes that may be down or recovering at once. */
  readonly crashed?: number | 'minority' | undefined;
  /** The difference between any two wall clocks. */
  readonly skewMs?: number | undefined;
  /** The relative error of a clock's rate. */
  readonly drift?: number | undefined;
}

export interface Expectations {
  /** The caller chose the faults, so each kind must run and take effect. */
  readonly everyFault: boolean;
  /** The nodes communicate with each other. */
  readonly traffic: boolean;
  /** The other nodes continue to serve when the leader fails. */
  readonly failover: boolean;
}

/** The operations that need a majority: `writes` if leases allow local reads, `none` for a single primary. */
export type MajorityFor = 'all' | 'writes' | 'none';

export interface TestRun {
  readonly plan: TestPlan;
  readonly record: TestRecord;
}
