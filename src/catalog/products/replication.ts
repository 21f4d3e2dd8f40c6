/**
 * How a product replicates: who votes, who acknowledges a write, what its settings do. Names, defaults and limits are
 * those of its documentation.
 */
import type { GivenSetUp } from '../../engines/consistency/guarantees/set-up.ts';
import type { Setting, SettingValue, SettingValues } from '../../engines/protocols/settings.ts';
import type { Expression } from '../../engines/quorum/expressions/expression.ts';

/** A member of a cluster as its quorums see it. */
export interface Member {
  /** Place in the list of nodes. */
  readonly index: number;
  readonly votes: number;
  /** Arbiters and witnesses vote without data. */
  readonly holdsData: boolean;
  readonly site: string | undefined;
}

export interface SystemQuorums {
  /** Sets of members that serve reads, and writes. */
  readonly reads: Expression;
  readonly writes: Expression;
  /** How they follow, in one line. */
  readonly formula: string;
  /**
   * Whether clients use a leader that has every acknowledged write, chosen by others than these quorums. Then reads and
   * writes need no node in common.
   */
  readonly isLed?: boolean;
  /** What these members and settings bring with them, worst first. */
  readonly remarks?: readonly string[];
  readonly assumes?: readonly string[];
}

/** The protocol of the simulator that behaves as the system does. */
export interface SimulatedAs {
  readonly protocol: string;
  readonly settings: Readonly<Record<string, SettingValue>>;
  /** What the protocol cannot show of the system. */
  readonly differs?: string;
}

export interface Replication {
  /** Most members that vote. */
  readonly votersMax?: number;
  /** What it calls members that vote without data; absent: it has none. */
  readonly witness?: string;
  readonly settings: readonly Setting[];
  readonly quorums: (members: readonly Member[], settings: SettingValues) => SystemQuorums;
  /** What clients can observe; absent: its data are no registers. */
  readonly consistency?: (settings: SettingValues, replicas: number) => Omit<GivenSetUp, 'replicas'>;
  readonly simulation?: (settings: SettingValues, nodes: number) => SimulatedAs;
  readonly source: string;
}
