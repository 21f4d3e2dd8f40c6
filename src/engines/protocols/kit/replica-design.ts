/**
 * Describes a replication protocol to the design tools: its guarantees and costs, how to simulate a replica group, and
 * the sequence diagram of a write.
 */
import type { Milliseconds } from '../../../kernel/units.ts';
import type { SettingStrings } from './seeded-bug.ts';
import { acknowledgedWrite, type WriteSteps } from './write-steps.ts';

export interface ReplicaDesign {
  /** `decisions`: provides a final total order (consensus). `copies`: is a common way to replicate data. */
  readonly serves: readonly ('decisions' | 'copies')[];
  readonly consistency: 'eventual' | 'causal' | 'linearizable';
  readonly faultModel: 'crash' | 'byzantine';
  /** Tolerating f failures takes f times this many replicas, plus one. */
  readonly replicasPerFailure: number;
  /** Sequential message delays between nodes before a write is acknowledged. */
  readonly messageDelays: number;
  /** Whether clients on the minority side of a partition can still write. */
  readonly isMinorityWritable: boolean;
  /** External components that the protocol requires. */
  readonly needs?: string;
  /** Limits on the data or operations that the protocol supports. */
  readonly restriction?: string;
  /** A short correctness argument. Defaults to the argument on the protocol's card. */
  readonly argument?: string;
  /** The replication model used to analyze which anomalies clients can observe. */
  readonly replication?: 'consensus' | 'leaderless';
  /** The simulator config for the group. Undefined if this size is unsupported or too slow to simulate. */
  clusterConfig?(group: GroupShape): GroupClusterConfig | undefined;
  /** Settings that make `count` nodes Byzantine. */
  byzantineSettings?(count: number): SettingStrings;
  /** The sequence diagram of one write. Defaults to `LOGGED_WRITE`. */
  readonly write?: WriteSteps;
}

/** Shared by all protocols in which a leader replicates a log to a majority. */
export const LEADER_LOG = {
  consistency: 'linearizable',
  faultModel: 'crash',
  replicasPerFailure: 2,
  messageDelays: 2,
  isMinorityWritable: false,
} as const;

export const LOGGED_WRITE = acknowledgedWrite(
  'AppendEntries',
  'success',
  (quorum) => `committed: ${quorum} nodes store it`,
);

/** Required by protocols that do not elect their own leader. */
export const AUTHORITY = 'an external authority that appoints the primary and fences the old one';

/** A replica group: the replicas of one data item, placed on a subset of the nodes. */
export interface GroupShape {
  readonly nodes: number;
  readonly replicas: number;
  readonly readQuorum: number;
  readonly writeQuorum: number;
  /** Undefined if the protocol has no elections. */
  readonly timeouts:
    | {
        readonly election_timeout_min_ms: number;
        readonly election_timeout_max_ms: number;
        readonly heartbeat_interval_ms?: number;
      }
    | undefined;
  /** Maximum time to detect a failure. */
  readonly noticeMs: Milliseconds;
  readonly gossipMs: Milliseconds;
}

export interface GroupClusterConfig {
  readonly nodes: number;
  readonly settings: Readonly<Record<string, number>>;
  /** Enough clients to cover every side of a partition, for protocols that pin each client to one node. */
  readonly clients?: number;
}
