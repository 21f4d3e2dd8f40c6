/**
 * What a replicated data type is: states that merge, and updates whose effect can be sent instead (Shapiro et al.
 * 2011).
 *
 * Values are numbered before a type sees them, so that types compare and sort numbers; only {@link ReplicatedType.read}
 * knows what they stand for.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Clock } from '../../protocols/vector-clock.ts';
import type { Action } from '../script/steps.ts';

export interface ReplicatedType<State = unknown, Effect = unknown> {
  /** Updates that it has. */
  readonly actions: readonly Action[];
  readonly empty: State;
  /** What an update does wherever it arrives; undefined where it does nothing at this replica. */
  readonly prepare: (state: State, update: Update) => Effect | undefined;
  /** Delivered once to every replica, after all that its maker knew. */
  readonly apply: (state: State, effect: Effect, maker: Maker) => State;
  /** The join of two states, each with the updates that its side knows. */
  readonly merge: (mine: State, theirs: State, myClock: Clock, theirClock: Clock) => State;
  readonly read: (state: State, values: readonly Json[]) => Json;
}

/** An update, as its type sees it. */
export interface Update extends Maker {
  readonly action: Action;
  /** Number of the value; for counters the amount itself. */
  readonly value: number;
  /** For maps: the number of the key, and whether another one lies within it. */
  readonly key: number;
  readonly isWithinKey: (other: number) => boolean;
  readonly stampMs: number;
  /** For sequences: where, how many characters go, and which come. */
  readonly index: number;
  readonly length: number;
  readonly text: string;
}

/** The update is the `count`-th of its node. */
export interface Maker {
  readonly node: number;
  readonly count: number;
}
