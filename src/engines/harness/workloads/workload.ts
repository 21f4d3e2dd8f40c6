/**
 * What clients ask of the nodes, and what the nodes promise by answering.
 */

import type { Prng } from '../../../kernel/prng.ts';
import type { Outcome, Value } from '../../histories/history.ts';
import type { Body } from '../message.ts';

/** A request, as the history names it and as the node gets it. */
export interface Request {
  readonly f: string;
  readonly key?: Value;
  readonly input: Value;
  readonly body: Body;
  /** What the node's answer says; undefined if a field is missing or has the wrong type. */
  readonly outputOf: (answer: Body) => Value | undefined;
  /** What it means that the key does not exist: an answer for a read, and otherwise a refusal. */
  readonly outputWithoutKey?: Value;
}

/** Remembers what its clients wrote and read, so that values are unique and compare-and-sets have a chance. */
export interface RequestSource {
  next(client: number): Request;
  /** Reads what was just changed; undefined for an operation that changed nothing. */
  readonly readBack?: (changed: Changed) => Request | undefined;
  /** Asked of each node when the load has ended. */
  readonly last?: (node: number) => Request;
  /** Each last answer goes on where the one before ended, so there is nothing to wait for. */
  readonly isPaged?: true;
  /** Whether the last answers, one a node, show all that they should. Until then, the nodes are asked again. */
  readonly isComplete?: (answers: readonly Value[], operations: readonly Acknowledged[]) => boolean;
}

/** An operation that was acknowledged. */
export interface Changed {
  readonly f: string;
  readonly key: Value | undefined;
}

/** What the history says of an operation, as far as workloads need it. */
export interface Acknowledged {
  readonly f: string;
  readonly input: Value;
  readonly outcome: Outcome;
}

export interface WorkloadOptions {
  readonly random: Prng;
  readonly clients: number;
  readonly keys?: number | undefined;
  readonly operationsPerTransactionMax?: number | undefined;
  readonly writesPerKeyMax?: number | undefined;
}

export interface Workload {
  /** Completes "the clients …". */
  readonly asks: string;
  /** Completes "no violation of …". */
  readonly property: string;
  /** Absent if the workload stores nothing. */
  readonly isWrite?: (operation: Acknowledged) => boolean;
  /** Whether an answer needs the knowledge of a majority of the nodes. */
  readonly needsMajority: boolean;
  /** Nodes learn their neighbours. */
  readonly hasTopology: boolean;
  readonly create: (options: WorkloadOptions) => RequestSource;
}

export function plainRequest(f: string, input: Value, body: Body): Request {
  return { f, input, body, outputOf: () => null };
}
