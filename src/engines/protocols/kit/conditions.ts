/**
 * Test conditions as plain data: the network and clients of a simulation, and the bounds of a model check. Each
 * protocol uses them to specify how its seeded bugs are found.
 */
import type { Milliseconds, NodeIndex, Probability } from '../../../kernel/units.ts';
import type { Command } from '../protocol.ts';

export interface NetworkRequest {
  readonly distribution: 'constant' | 'uniform' | 'exponential' | 'normal' | 'lognormal';
  /** One-way latency: the value (constant), minimum (uniform, exponential), mean (normal) or median (lognormal). */
  readonly oneWayMs: Milliseconds;
  /**
   * Range above the minimum (uniform), mean above the minimum (exponential) or standard deviation (normal; approximate
   * for lognormal).
   */
  readonly spreadMs: Milliseconds;
  /** Constant one-way latency between a client and a node. */
  readonly clientOneWayMs: Milliseconds;
  /** The region of each node, with latencies taken from `dataset`. If empty, all links have the same latency. */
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
  /** Fixed operations that replace the randomly generated ones. */
  readonly script?: readonly ScriptedOperation[];
}

/** An operation recorded in an earlier run, so that it can be replayed while shrinking removes others. */
export interface ScriptedOperation {
  readonly atMs: Milliseconds;
  readonly client: number;
  readonly contact: NodeIndex;
  readonly command: Command;
}

export interface RetryOptions {
  /** Timeout of a single attempt. */
  readonly timeoutMs: Milliseconds;
  readonly attempts: number;
  readonly initialDelayMs: Milliseconds;
  readonly maxDelayMs: Milliseconds;
  readonly multiplier: number;
  /** Fraction of the delay that is randomized, in [0, 1]. */
  readonly jitter: number;
}

/** Bounds on the state space of a model check. */
export interface ClusterBounds {
  /** Highest term, view, ballot or epoch. */
  readonly termMax?: number;
  /** Maximum number of messages in flight per link. Further messages are dropped. */
  readonly messagesPerLinkMax?: number;
  /** Maximum total number of timer firings. */
  readonly timeoutsMax?: number;
  /**
   * Maximum number of steps whose messages are delayed. Messages of all other steps arrive immediately and in order. If
   * absent, any message may be delayed indefinitely.
   */
  readonly lateStepsMax?: number;
  /** Maximum number of nodes that a client sends the same request to. 1 disables retries. */
  readonly attemptsMax: number;
}

/** The maximum total number of faults of each kind in a model check. */
export interface FaultBudget {
  readonly crashes: number;
  /** Crashes that also lose the disk; counted separately from `crashes`. */
  readonly diskLosses: number;
  readonly losses: number;
  /** Two-way network partitions. A partition can heal at any time. */
  readonly partitions: number;
}
