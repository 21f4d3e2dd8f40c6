/**
 * The sequential specification of an object: its initial state and a step function. Checkers intern states and actions
 * themselves.
 *
 * States are plain values, equal if their canonical JSON is equal, so a model must keep unordered data (such as the
 * elements of a set) sorted.
 */
import type { Operation, Value } from '../history.ts';

export interface Model {
  readonly name: string;
  readonly initial: Value;
  /** Whether all keys form one object, so that an operation may access several keys. */
  readonly isOneObject?: boolean;
  /**
   * Converts an operation to an action. Returns undefined if the operation is irrelevant (failed, or an open read), and
   * fails if it does not match the model.
   */
  readonly interpret: (operation: Operation) => Action | undefined;
  /** The state after `action`, or undefined if the action is illegal. */
  readonly step: (state: Value, action: Action) => Value | undefined;
  /** The result that `action` would return in `state`. Absent if the model's operations return nothing. */
  readonly returns?: (state: Value, action: Action) => Value | undefined;
  /** A verb phrase that follows a process name: `read 3`, `added 5 to the set`. */
  readonly describe: (action: Action) => string;
  readonly describeState: (state: Value) => string;
  readonly lookAhead?: LookAhead;
  /**
   * Returns a function that maps states that these actions can never distinguish to one representative. Valid for the
   * verdict only, since a merged state is not a real state of the object.
   */
  readonly merge?: (actions: readonly Action[]) => ((state: Value) => Value) | undefined;
  /**
   * The operations that must be removed together with the one at `index`, so that a violation in the smaller history
   * implies a violation in the original.
   */
  readonly dependents?: (actions: readonly ActionEntry[], index: number) => readonly number[];
  /** The polynomial algorithm that may apply. The algorithm checks its own precondition. */
  readonly fastPath?: FastPath;
}

export type FastPath = 'register' | 'growing' | 'queue' | 'stack';

export interface Action {
  /** The model's verb. */
  readonly f: string;
  readonly argument: Value;
  /** Undefined if the result is unknown or the action returns nothing. */
  readonly result: Value | undefined;
  /** Whether the action never changes the state. */
  readonly isRead: boolean;
  readonly touches: Footprint;
}

/** The data that an action accesses, which determines how the history is partitioned. */
export interface Footprint {
  readonly object: Value;
  readonly parts: readonly Value[] | 'all';
}

export interface ActionEntry {
  readonly action: Action;
  readonly operation: Operation;
}

/**
 * Enables early pruning: an operation that requires a particular state (a read, a compare-and-set) must still be able
 * to reach it.
 */
export interface LookAhead {
  /** Whether the action is legal only in particular states. */
  readonly requiresState: (action: Action) => boolean;
  /** False if, starting from `state`, `action` can become legal only after an action that `provides` for it. */
  readonly mayBecomeLegal: (state: Value, action: Action) => boolean;
  /** Whether `provider` may make `action` legal regardless of the previous state. */
  readonly provides: (provider: Action, action: Action) => boolean;
}
