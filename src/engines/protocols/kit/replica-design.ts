/**
 * What a design needs to know of a protocol that keeps the copies of data: what it gives and takes, how such a group is
 * tried in the simulator, and how one write is drawn.
 */
import type { Milliseconds } from '../../../kernel/units.ts';
import type { Texts } from './mistake.ts';
import { acknowledgedWrite, type WriteSteps } from './write-steps.ts';

export interface ReplicaDesign {
  /** `decisions`: it can put everything into one order for good. `copies`: it is a common way to keep data twice. */
  readonly serves: readonly ('decisions' | 'copies')[];
  readonly gives: 'eventual' | 'causal' | 'linearizable';
  readonly faultModel: 'crash' | 'byzantine';
  /** Copies needed per failure to survive, plus one. */
  readonly copiesPerFailure: number;
  /** Consecutive messages between nodes before a write is acknowledged. */
  readonly messageDelays: number;
  /** Whether clients on the smaller side of a partition can still write. */
  readonly servesEverySide: boolean;
  /** What it needs in addition to these nodes. */
  readonly needs?: string;
  /** What cannot be stored or done with it. */
  readonly restriction?: string;
  /** Why it is right, in a few sentences; absent: as its card has it. */
  readonly argument?: string;
  /** How clients see it, for the judgement of what they may observe. */
  readonly replication?: 'consensus' | 'leaderless';
  /** The group in the simulator; undefined where there is none of this size, or it would take too long. */
  bed?(group: GroupShape): GroupBed | undefined;
  /** Settings under which so many nodes lie. */
  lying?(count: number): Texts;
  /** One write; absent: `LOGGED_WRITE`. */
  readonly write?: WriteSteps;
}

/** Any log that a leader copies to a majority. */
export const LEADER_LOG = {
  gives: 'linearizable',
  faultModel: 'crash',
  copiesPerFailure: 2,
  messageDelays: 2,
  servesEverySide: false,
} as const;

export const LOGGED_WRITE = acknowledgedWrite(
  'AppendEntries',
  'success',
  (quorum) => `committed: ${quorum} nodes store it`,
);

/** Of protocols that leave it to somebody else who leads. */
export const AUTHORITY = 'an external authority that appoints the primary and fences the old one';

/** Replicas of one piece of data, on some of the nodes. */
export interface GroupShape {
  readonly nodes: number;
  readonly replicas: number;
  readonly readQuorum: number;
  readonly writeQuorum: number;
  /** Absent where nobody is elected. */
  readonly timeouts:
    | {
        readonly election_timeout_min_ms: number;
        readonly election_timeout_max_ms: number;
        readonly heartbeat_interval_ms?: number;
      }
    | undefined;
  /** The longest time until a failure is noticed. */
  readonly noticeMs: Milliseconds;
  readonly gossipMs: Milliseconds;
}

export interface GroupBed {
  readonly nodes: number;
  readonly settings: Readonly<Record<string, number>>;
  /** Enough for every side of a partition, in case clients stay with one node. */
  readonly clients?: number;
}
