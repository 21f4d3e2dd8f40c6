/**
 * A product's replication model: which members vote, which acknowledge a write, and how its settings affect that.
 * Names, defaults and limits follow the product's documentation.
 */
import type { PartialReplicationConfig } from '../../engines/consistency/guarantees/replication-config.ts';
import type { Setting, SettingValue, SettingValues } from '../../engines/protocols/settings.ts';
import type { Expression } from '../../engines/quorum/expressions/expression.ts';

/** A cluster member, as relevant to quorums. */
export interface Member {
  /** Index in the list of nodes. */
  readonly index: number;
  readonly votes: number;
  /** Arbiters and witnesses vote without data. */
  readonly holdsData: boolean;
  readonly site: string | undefined;
}

export interface ProductQuorums {
  /** The sets of members that can serve reads and writes. */
  readonly reads: Expression;
  readonly writes: Expression;
  /** A one-line explanation of the quorums. */
  readonly formula: string;
  /**
   * Whether clients use a leader that has every acknowledged write and is elected outside these quorums. If so, read
   * and write quorums need not intersect.
   */
  readonly isLed?: boolean;
  /** Caveats of these members and settings, most severe first. */
  readonly remarks?: readonly string[];
  readonly assumes?: readonly string[];
}

/** The simulator protocol that models the product. */
export interface SimulationModel {
  readonly protocol: string;
  readonly settings: Readonly<Record<string, SettingValue>>;
  /** How the model differs from the product. */
  readonly differs?: string;
}

export interface Replication {
  /** Maximum number of voting members. */
  readonly votersMax?: number;
  /** The product's term for members that vote without holding data; absent if it has none. */
  readonly witness?: string;
  readonly settings: readonly Setting[];
  readonly quorums: (members: readonly Member[], settings: SettingValues) => ProductQuorums;
  /** The client-visible consistency configuration; absent if the product's data is not modeled as registers. */
  readonly consistency?: (settings: SettingValues, replicas: number) => Omit<PartialReplicationConfig, 'replicas'>;
  readonly simulation?: (settings: SettingValues, nodes: number) => SimulationModel;
  readonly source: string;
}
