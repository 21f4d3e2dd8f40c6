/**
 * The conditions under which a protocol is tried, as plain data that both drivers read: the network and the clients of a
 * simulation, the bounds of a check. A protocol's folder says with them how each of its known mistakes is found.
 */
import type { Milliseconds, NodeIndex, Probability } from '../../../kernel/units.ts';
import type { Command } from '../protocol.ts';

export interface NetworkRequest {
  readonly distribution: 'constant' | 'uniform' | 'exponential' | 'normal' | 'lognormal';
  /** One way. The value, the least (uniform, exponential), the mean (normal) or the median (lognormal). */
  readonly oneWayMs: Milliseconds;
  /**
   * Range above the least (uniform), mean above the least (exponential), standard deviation (normal, and roughly
   * lognormal).
   */
  readonly spreadMs: Milliseconds;
  /** Between a client and a node, one way, constant. */
  readonly clientOneWayMs: Milliseconds;
  /** Regions by node, in order; then delays come from `dataset`. Empty: all nodes are equally far apart. */
  readonly regions: readonly string[];
  readonly clientRegions: readonly string[];
  readonly dataset: RttDataset;
  readonly lossProbability: Probability;
  readonly duplicationProbability: Probability;
  readonly reorderingProbability: Probability;
  readonly reorderingMs: Milliseconds;
  readonly fifo: boolean;
  readonly bandwidthBytesPerMs?: number;
  readonly payloadBytes: number;
}

export type RttDataset = 'aws-2020' | 'aws-2021' | 'gcp-2020';

export interface WorkloadRequest {
  readonly clients: number;
  readonly thinkMs: Milliseconds;
  readonly ratePerSecond?: number;
  readonly readFraction: number;
  readonly keys: number;
  readonly zipf: number;
  readonly operationsMax?: number;
  readonly retry: RetryOptions;
  /** Instead of drawn operations: these. */
  readonly script?: readonly ScriptedOperation[];
}

/** An operation of an earlier run, to be repeated when others are left out. */
export interface ScriptedOperation {
  readonly atMs: Milliseconds;
  readonly client: number;
  readonly contact: NodeIndex;
  readonly command: Command;
}

export interface RetryOptions {
  /** How long the client waits for an answer to one attempt. */
  readonly timeoutMs: Milliseconds;
  readonly attempts: number;
  readonly initialDelayMs: Milliseconds;
  readonly maxDelayMs: Milliseconds;
  readonly multiplier: number;
  /** Part of the delay that is drawn, in [0, 1]. */
  readonly jitter: number;
}

/** How far a check of every schedule looks. */
export interface ClusterBounds {
  /** Highest term, view, ballot or epoch. */
  readonly termMax?: number;
  /** Most messages in flight from one node to another; any more are lost. */
  readonly messagesPerLinkMax?: number;
  /** Most timers that fire, in all. */
  readonly timeoutsMax?: number;
  /**
   * Most steps whose messages are late; what the others send arrives at once and in order. Absent: all messages take as
   * long as they like.
   */
  readonly lateStepsMax?: number;
  /** Most nodes that a client asks with the same request: 1 is no retry. */
  readonly attemptsMax: number;
}

/** How often each may happen in a check, in all. */
export interface FaultBudget {
  readonly crashes: number;
  /** Crashes that lose the disk too; counted beside `crashes`. */
  readonly diskLosses: number;
  readonly losses: number;
  /** Times that the cluster is cut in two; it heals at any time. */
  readonly partitions: number;
}
