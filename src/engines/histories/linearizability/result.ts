/** The result of a linearizability check. */
import type { Operation, Value } from '../history.ts';
import type { Algorithm } from './dovetail.ts';
import type { FastPathAlgorithm } from './fast-path-verdict.ts';

export interface LinearizabilityResult {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  readonly model: string;
  /** Number of operations checked. Failed operations and open reads are excluded. */
  readonly operations: number;
  /** Number of partitions: objects, keys or parts of objects that were checked independently. */
  readonly partitions: number;
  /** Number of partitions decided by each algorithm. */
  readonly decidedBy: readonly { readonly algorithm: Algorithm | FastPathAlgorithm; readonly partitions: number }[];
  /** Maximum number of configurations that a frontier search held at a time. */
  readonly peakConfigurations: number;
  readonly violation?: Violation;
  readonly unknown?: UnknownReason;
  /** A linearization of each partition, as operation ids. Present if requested and the history is linearizable. */
  readonly linearizations?: readonly (readonly number[])[];
}

export interface Violation {
  /** The key of the violated partition. */
  readonly key: Value | undefined;
  /** The first operation whose completion makes the history non-linearizable. A linear check may name a later one. */
  readonly culprit: Operation;
  /** False if the budget ran out first. `culprit` then only marks where the search failed, and may be correct. */
  readonly isLocated: boolean;
  /** A one-sentence explanation that names the operations. */
  readonly sentence: string;
  /** Whether the culprit observed a value that no write can have produced. */
  readonly isUnwritten: boolean;
  /** The possible states when the culprit completed. Empty if not computed. */
  readonly states: readonly PossibleState[];
  /** The last operation of the partition that completed before the culprit. */
  readonly previousOk: Operation | undefined;
  /** A linearization of the operations before the culprit, as operation ids. Undefined if not computed. */
  readonly longestPrefix: readonly number[] | undefined;
  /** All checked operations of the partition. */
  readonly operations: readonly Operation[];
  /** The conflicting operations, if a linear check found them in a partition that is too hard to search. */
  readonly counterexample?: readonly Operation[] | undefined;
}

export interface PossibleState {
  readonly state: string;
  /** The reason the culprit is illegal in this state. */
  readonly why: string;
  /** Operations that may have produced this state. */
  readonly writers: readonly Operation[];
}

export interface UnknownReason {
  readonly key: Value | undefined;
  readonly cause: 'steps' | 'memory';
  /** A sentence that states which limit was exceeded. */
  readonly sentence: string;
  /** A suggestion for making the check tractable. */
  readonly advice: string;
  /** Maximum number of concurrent operations in the partition, and the number of open operations. */
  readonly overlapping: number;
  readonly open: number;
  readonly peakConfigurations: number;
}
