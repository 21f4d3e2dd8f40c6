/**
 * The replica interface that scripts run against, implemented by built-in CRDTs, whole-value strategies and libraries.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Clock } from '../../protocols/vector-clock.ts';
import type { Step } from './steps.ts';

export interface Replica<Snapshot = unknown> {
  readonly update: (update: NumberedStep) => void;
  /** An immutable copy of the state, for another replica to merge. */
  readonly snapshot: () => Snapshot;
  readonly merge: (snapshot: Snapshot) => void;
  readonly read: () => Json;
  /** For whole-value strategies, the version vector of the updates that the value was derived from. */
  readonly source?: () => Clock;
}

/** An update identified as the `ordinal`-th of the node at `nodeIndex`. */
export interface NumberedStep extends Step {
  readonly nodeIndex: number;
  readonly ordinal: number;
  readonly stampMs: number;
}

/** Creates the replica of the node with this index. */
export type MakeReplica = (node: number) => Replica;
