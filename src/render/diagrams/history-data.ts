/**
 * The input of history diagrams: a history and its checker's findings. These types keep the renderers independent of
 * the checkers. Operations are referenced by `id`, and clients by their index in `processes`.
 */
import type { DiagramOutage } from './outage-bands.ts';

export interface DiagramHistory {
  readonly processes: readonly string[];
  /** In invocation order. */
  readonly operations: readonly DiagramOperation[];
  readonly finding: DiagramFinding;
  /** Worst first, on the clock of the operations. */
  readonly outages?: readonly DiagramOutage[];
}

/** Keys, inputs and outputs are plain JSON. */
export interface DiagramOperation {
  /** Index in `operations`. */
  readonly id: number;
  readonly process: number;
  readonly f: string;
  readonly key: unknown;
  readonly input: unknown;
  readonly output: unknown;
  readonly outcome: 'ok' | 'failed' | 'open';
  /** Event sequence numbers. `completed` is Infinity for a pending operation. */
  readonly invoked: number;
  readonly completed: number;
  readonly invokedNs?: number;
  readonly completedNs?: number;
  readonly invokedLine: number;
  readonly completedLine?: number;
}

export interface DiagramFinding {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /** One sentence that explains the verdict. */
  readonly sentence: string;
  /** The operation that cannot be linearized. */
  readonly culprit?: number;
  /** The culprit has failed another check, so its history may well have a valid order. */
  readonly isOtherCheck?: boolean;
  /** A small set of operations that suffices to show the violation, with the names used in the explanation. */
  readonly proof: readonly { readonly operation: number; readonly name?: string }[];
  /** Whether every operation in the proof is necessary. */
  readonly isMinimal: boolean;
  /** For each object, an order that explains the returned values, up to the culprit if there is one. */
  readonly orders: readonly (readonly DiagramEffect[])[];
  /** The possible states of the object when the culprit completed. */
  readonly states: readonly CandidateState[];
  /** Dependencies between the operations of the proof, which form a cycle. */
  readonly edges: readonly DiagramEdge[];
  /** Additional named findings. */
  readonly notes: readonly { readonly name: string; readonly text: string }[];
}

export interface DiagramEffect {
  readonly operation: number;
  /** The state of the object after the operation took effect. */
  readonly state?: string;
}

export interface CandidateState {
  readonly state: string;
  /** The reason why the culprit could not take effect in this state. */
  readonly why: string;
  /** Operations that may have produced this state. */
  readonly leftBy: readonly number[];
}

export interface DiagramEdge {
  readonly from: number;
  readonly to: number;
  /** `ww`, `wr`, `rw`, `process`, `realtime`. */
  readonly kind: string;
  readonly reason: string;
}
