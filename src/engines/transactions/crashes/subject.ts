/**
 * One transaction on one protocol, as the fault runs use it: the participants in order, then the coordinator.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { ClusterView } from '../../protocols/property.ts';
import type { NodeState, Protocol } from '../../protocols/protocol.ts';

export interface Subject<Config, State extends NodeState<Config>, Message, Durable> {
  readonly protocol: Protocol<Config, State, Message, Durable>;
  readonly config: Config;
  /** Names of the participants, by index. */
  readonly participants: readonly string[];
  /** The client's request that starts the transaction. */
  readonly command: string;
  /** Time between two rounds of timers. */
  readonly retryMs: number;
  /** Indexes of the participants that may refuse. */
  readonly mayRefuse: readonly NodeIndex[];
  /** How the transaction ended; undefined while it is open. */
  outcome(view: ClusterView<State>): Ending | undefined;
  /** Whether the participant holds locks or reservations that it may not release on its own. */
  isInDoubt(state: State): boolean;
  /** Whether the message is part of the compensation. */
  isBackward(message: Message): boolean;
}

export type Ending = 'committed' | 'aborted' | 'compensated';

/** A subject of any type. */
export type AnySubject = Subject<unknown, NodeState<unknown>, unknown, unknown>;

export function coordinatorOf({ participants }: AnySubject): NodeIndex {
  return participants.length;
}
