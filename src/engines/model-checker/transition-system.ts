/**
 * A transition system: initial states, actions and successors. A state is a row of `width` 32-bit words, so millions of
 * states can be hashed, compared and stored without allocating an object each. The encoding is private to the system,
 * which decodes it in `describeState` and `describeAction`.
 *
 * An action code identifies one successor: no two successors of a state share a code. As in TLC and Stateright,
 * `generated` counts the initial states and every successor of every explored state, including self-loops.
 */
import type { ByteReader, ByteWriter } from './explore/checkpoint-codec.ts';
import type { Successors } from './successors.ts';

export interface TransitionSystem {
  /** Number of 32-bit words per state. */
  readonly width: number;
  /** Appends the initial states, with codes numbered from 0. */
  initial(into: Successors): void;
  /** Appends the successor for every enabled action, in an order that depends only on the state. */
  expand(words: Int32Array, at: number, into: Successors): void;
  readonly properties: readonly SystemProperty[];
  /**
   * Symmetry reduction: rewrites a state in place to the representative of its orbit. Properties must have the same
   * value in all states of an orbit.
   */
  readonly canonicalize?: (words: Int32Array, at: number) => void;
  /**
   * The state constraint (TLC's CONSTRAINT). States outside it count as generated, but are not stored, checked or
   * explored.
   */
  readonly isWithinBoundary?: (words: Int32Array, at: number) => boolean;
  /**
   * Whether an earlier state looked the same to all `always` and `sometimes` properties, except those marked
   * `readsFullState`. Called once per new state.
   */
  readonly isAlreadyChecked?: (words: Int32Array, at: number) => boolean;
  /**
   * The fairness class of an action. An action that can be starved needs its own class. Under weak fairness, a
   * continuously enabled class is eventually taken; under strong fairness, so is a class that is enabled infinitely
   * often. Negative for actions with no fairness condition (faults).
   */
  readonly fairnessClass?: (words: Int32Array, at: number, action: number) => number;
  /**
   * The node that performs an action, for sleep sets. Actions on different nodes must be independent: they commute,
   * neither disables the other, and each keeps its code after the other. The state constraint must apply per node.
   * Negative if the action depends on all others.
   */
  readonly nodeOf?: (words: Int32Array, at: number, action: number) => number;
  /** A second node whose actions do not commute with this action, or a negative number if there is none. */
  readonly secondNodeOf?: (words: Int32Array, at: number, action: number) => number;
  /** Whether the next step is forced: a consequence of the previous step must happen before anything else. */
  readonly hasForcedStep?: (words: Int32Array, at: number) => boolean;
  /**
   * Saves and restores the interning tables of a system that assigns ids in discovery order. Restoring requires a fresh
   * system that has computed at most its initial states.
   */
  readonly saveTables?: (into: ByteWriter) => void;
  readonly restoreTables?: (from: ByteReader) => void;
  /** Memory used by the interning tables, if any. Grows as states are discovered. */
  readonly tableBytes?: () => number;
  /** The state as plain JSON with conventional variable names, for traces and user-written properties. */
  describeState(words: Int32Array, at: number): StateDescription;
  describeAction(words: Int32Array, at: number, action: number): ActionDescription;
}

/** State variables by name. Values are plain JSON. */
export type StateDescription = Readonly<Record<string, unknown>>;

export interface ActionDescription {
  /** `n2 receives RequestVote term 1 from n1`. */
  readonly text: string;
  /** The process that performs the action, if any: `n2`, `rm1`, `client 1`. */
  readonly process?: string;
  /** The sender and the message, if the action concerns a message. */
  readonly from?: string;
  readonly message?: string;
  /** True for a crash, message loss or partition. */
  readonly isFault?: boolean;
  /** The action in structured form, used to replay it in the simulator. */
  readonly event?: unknown;
}

interface PropertyInfo {
  readonly name: string;
  /** One sentence that states the property. */
  readonly statement: string;
  readonly source?: string;
  /** Check the property even in states for which `isAlreadyChecked` is true. */
  readonly readsFullState?: boolean;
}

export type SystemProperty =
  /** An invariant: true in every state. `describeViolation` reports the offending values. */
  | (PropertyInfo & {
      readonly kind: 'always';
      holds(words: Int32Array, at: number): boolean;
      describeViolation?(words: Int32Array, at: number): string;
    })
  /** An action property: true for every transition. */
  | (PropertyInfo & {
      readonly kind: 'always_step';
      holds(words: Int32Array, at: number, action: number, next: Int32Array, nextAt: number): boolean;
      describeViolation?(words: Int32Array, at: number, action: number, next: Int32Array, nextAt: number): string;
    })
  /** True in at least one state: guards against vacuous models. */
  | (PropertyInfo & { readonly kind: 'sometimes'; reached(words: Int32Array, at: number): boolean })
  /** Liveness: eventually true on every fair path. */
  | (PropertyInfo & { readonly kind: 'eventually'; readonly holds: (words: Int32Array, at: number) => boolean })
  /** Liveness: on every fair path, whenever `from` is true, `to` is true then or later. */
  | (PropertyInfo & {
      readonly kind: 'leads_to';
      readonly from: (words: Int32Array, at: number) => boolean;
      readonly to: (words: Int32Array, at: number) => boolean;
    })
  /** Every state has a successor or is a valid terminal state. */
  | (PropertyInfo & { readonly kind: 'deadlock_free'; mayTerminate(words: Int32Array, at: number): boolean });

/**
 * Builds the fields of an invariant from a function that returns a violation message, or undefined if the state is
 * valid.
 */
export function invariantFrom(findViolation: (words: Int32Array, at: number) => string | undefined) {
  return {
    kind: 'always',
    holds: (words: Int32Array, at: number) => findViolation(words, at) === undefined,
    describeViolation: (words: Int32Array, at: number) => findViolation(words, at) ?? '',
  } as const;
}

export type PropertyOf<Kind extends SystemProperty['kind']> = Extract<SystemProperty, { readonly kind: Kind }>;

/**
 * Returns a system that inherits from `system` and overrides `changes`. Inherited methods see the overrides through
 * `this`, for example a new `width`.
 */
export function derivedSystem(system: TransitionSystem, changes: Partial<TransitionSystem>): TransitionSystem {
  return Object.assign(Object.create(system) as TransitionSystem, changes);
}
