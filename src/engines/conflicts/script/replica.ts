/**
 * One replica of something, as scripts see it, whatever keeps it: a data type of ours, a whole value, or a library.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Clock } from '../../protocols/vector-clock.ts';
import type { Step } from './steps.ts';

export interface Replica<Snapshot = unknown> {
  readonly update: (update: NumberedStep) => void;
  /** All that another replica needs to merge; later updates do not change it. */
  readonly snapshot: () => Snapshot;
  readonly merge: (snapshot: Snapshot) => void;
  readonly read: () => Json;
  /** Where whole values are kept: which updates the value was made from. */
  readonly source?: () => Clock;
}

/** An update with its maker: the `ordinal`-th of the node with this number. */
export interface NumberedStep extends Step {
  readonly number: number;
  readonly ordinal: number;
  readonly stampMs: number;
}

/** Makes the replica of the node with this number. */
export type MakeReplica = (node: number) => Replica;
