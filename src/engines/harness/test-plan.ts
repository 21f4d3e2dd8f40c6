/** The configuration of one test run. */
import type { FaultKind, PlannedFault } from './faults.ts';
import type { Latency } from './network.ts';
import type { ServerCommands } from './server-group.ts';
import type { Topology } from './topology.ts';
import type { WorkloadName } from './workloads/catalogue.ts';
import type { WorkloadOptions } from './workloads/workload.ts';

export interface TrialPlan extends Pick<WorkloadOptions, 'keys' | 'operationsPerTransactionMax' | 'writesPerKeyMax'> {
  /** Of a node that speaks our protocol; or else the commands of a store's servers and clients. */
  readonly command: readonly string[] | ServerCommands;
  readonly workload: WorkloadName;
  readonly nodes: readonly string[];
  readonly clients: number;
  readonly ratePerSecond: number;
  /** How long clients work after the first success. */
  readonly durationMs: number;
  /** Less, if their work would otherwise end later than this after the start of the programs. */
  readonly endsWithinMs?: number | undefined;
  /** `endsWithinMs` does not shorten the run below this. */
  readonly durationMinMs?: number;
  /** The run is not extended beyond this time. */
  readonly deadlineMs?: number | undefined;
  readonly expects: Expectations;
  /** Kinds to draw faults of, or the faults of an earlier trial. */
  readonly faults: readonly FaultKind[] | readonly PlannedFault[];
  readonly latency: Latency;
  readonly majorityFor: MajorityFor;
  /** Told to the nodes where the workload has one; default a grid. */
  readonly topology?: Topology;
  readonly seed: number;
}

export interface Expectations {
  /** The caller chose the faults, so each kind must run and take effect. */
  readonly everyFault: boolean;
  /** The nodes communicate with each other. */
  readonly traffic: boolean;
  /** The other nodes continue to serve when the leader fails. */
  readonly failover: boolean;
}

/** Leases allow local reads, and a single primary decides alone. */
export type MajorityFor = 'all' | 'writes' | 'none';
