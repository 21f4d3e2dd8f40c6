/** The interface between the real-time runner and a driver. */

import type { Requirement, UnusedInput } from '../../../../kernel/verdict.ts';
import type { ClientOperation } from '../../operation-log.ts';
import type { TestPlan, TestRun } from '../../test-plan.ts';
import type { DiskEffect, TestRecord } from '../../test-record.ts';
import type { Driver } from '../driver.ts';
import type { LiveRun, RunnerServices } from './live-run.ts';

export interface RealTimeDriver extends Driver {
  /** Creates the cluster and the clients, without starting them. */
  readonly open: (plan: TestPlan, services: RunnerServices) => Nemesis;
  /** The conditions under which a run without a violation may be reported as `holds`. */
  readonly requirements: (testRun: TestRun) => [Requirement, ...Requirement[]];
  /** The parts of the test file that the run did not exercise. */
  readonly unused?: (testRun: TestRun) => UnusedInput[];
  /** Sentences on the gaps of a run that holds. */
  readonly notes: (testRun: TestRun) => string[];
}

/** The phases of a run, in the order in which the runner calls them. */
export interface Nemesis {
  readonly run: LiveRun;
  /** Starts the cluster. Rejects with `NodeNotReady`. */
  start(): Promise<void>;
  /** Waits until the cluster serves the clients, or will not. Rejects with `NodeNotReady`. */
  awaitService(): Promise<void>;
  /** Injects the faults while the workload runs, and returns when they have healed. */
  runFaults(): Promise<void>;
  recovery(): RecoveryLimits;
  /** Returns undefined if the reads were cut short, so that they prove nothing. */
  readFinalState(): Promise<readonly ClientOperation[] | undefined>;
  /** The driver's own fields of the record. */
  finish(): Promise<Pick<TestRecord, 'servers' | 'clientBug' | 'talkers'>>;
}

export interface RecoveryLimits {
  /** The time until the clients must have enough responses. */
  readonly limitMs: number;
  /** The nemesis has already waited in vain for the cluster to recover. */
  readonly hasFailed: boolean;
  /** Whether more requests cannot lead to a verdict of `holds`. */
  readonly isFutile: () => boolean;
}

export interface ActiveFault {
  /** The messages, packets or connections that a network fault has affected so far. */
  readonly affected?: () => number;
  readonly disk?: DiskEffect;
  readonly end: () => Promise<unknown>;
}
