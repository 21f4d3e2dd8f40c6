/**
 * A CRDT in both its state-based and operation-based forms (Shapiro et al. 2011).
 *
 * Values are interned before they reach a type, so that types compare and sort numbers. Only {@link
 * ReplicatedType.read} maps them back.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Clock } from '../../protocols/vector-clock.ts';
import type { Action } from '../script/steps.ts';

export interface ReplicatedType<State = unknown, Effect = unknown> {
  /** The supported updates. */
  readonly actions: readonly Action[];
  readonly empty: State;
  /** Computes an update's effect at its source replica. Undefined if the update has no effect there. */
  readonly prepare: (state: State, update: Update) => Effect | undefined;
  /** Applies an effect. Requires exactly-once, causal delivery. */
  readonly apply: (state: State, effect: Effect, dot: Dot) => State;
  /** The join of two states, given their version vectors. */
  readonly merge: (local: State, remote: State, localClock: Clock, remoteClock: Clock) => State;
  readonly read: (state: State, values: readonly Json[]) => Json;
}

/** An update with interned values. */
export interface Update extends Dot {
  readonly action: Action;
  /** The value id, or for counters the amount. */
  readonly value: number;
  /** For maps: the key id, and a test for whether another key is nested under it. */
  readonly key: number;
  readonly isWithinKey: (other: number) => boolean;
  readonly stampMs: number;
  /** For sequences: the position, the number of characters to delete, and the text to insert. */
  readonly index: number;
  readonly length: number;
  readonly text: string;
}

/** Identifies an update as the `count`-th of its node. */
export interface Dot {
  readonly node: number;
  readonly count: number;
}
