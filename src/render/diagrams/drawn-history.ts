/**
 * A history and the findings of its checker as a drawing needs them, so that diagrams do not depend on checkers.
 * Operations go by their `id`, clients by index into `processes`.
 */

export interface DrawnHistory {
  readonly processes: readonly string[];
  /** In the order of their invocations. */
  readonly operations: readonly DrawnOperation[];
  readonly finding: DrawnFinding;
}

/** Keys, inputs and outputs are plain JSON. */
export interface DrawnOperation {
  /** Its place among the operations. */
  readonly id: number;
  readonly process: number;
  readonly f: string;
  readonly key: unknown;
  readonly input: unknown;
  readonly output: unknown;
  readonly outcome: 'ok' | 'failed' | 'open';
  /** Numbers of events, in the order in which they happened; Infinity while it is open. */
  readonly invoked: number;
  readonly completed: number;
  readonly invokedNs?: number;
  readonly completedNs?: number;
  readonly invokedLine: number;
  readonly completedLine?: number;
}

export interface DrawnFinding {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /** Why, in a sentence. */
  readonly sentence: string;
  /** The operation that has no place in any order. */
  readonly culprit?: number;
  /** The few operations that are in the wrong by themselves, with the names that the texts give them. */
  readonly proof: readonly { readonly operation: number; readonly name?: string }[];
  /** Nothing can be left out of the proof. */
  readonly isMinimal: boolean;
  /** For each object an order that explains what was returned, up to the culprit where there is one. */
  readonly orders: readonly (readonly DrawnEffect[])[];
  /** What the object could be when the culprit completed. */
  readonly states: readonly DrawnPossibility[];
  /** What makes one operation of the proof come before another; together they form a cycle. */
  readonly edges: readonly DrawnEdge[];
  /** What else was found, each with a name. */
  readonly notes: readonly { readonly name: string; readonly text: string }[];
}

export interface DrawnEffect {
  readonly operation: number;
  /** What the object is after it took effect. */
  readonly state?: string;
}

export interface DrawnPossibility {
  readonly state: string;
  /** Why the culprit could not take effect there. */
  readonly why: string;
  /** Operations that may have left it so. */
  readonly leftBy: readonly number[];
}

export interface DrawnEdge {
  readonly from: number;
  readonly to: number;
  /** `ww`, `wr`, `rw`, `process`, `realtime`. */
  readonly kind: string;
  readonly reason: string;
}
