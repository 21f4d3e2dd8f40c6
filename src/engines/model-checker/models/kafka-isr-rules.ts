/**
 * The rules that distinguish five designs of Kafka replication (one module each in hachikuji/kafka-specification):
 *
 * - `truncate_to_hw`: a new follower truncates its log to its own high watermark (before KIP-101).
 * - `kip101`: it truncates to the leader's first record from a later epoch than its own last record.
 * - `kip279`: it truncates after the last record that it shares with the leader.
 * - `kip320_first_try`: a new follower does not truncate. Each fetch carries the epoch of the follower's last record,
 * and the follower truncates if the leader's epoch differs.
 * - `kip320`: like `kip279`, but every interaction requires the follower and the leader to be in the same epoch.
 */
import {
  endOffsetOf,
  epochOf,
  hwOf,
  type KafkaBounds,
  lastRecordOf,
  leaderOf,
  logIndex,
  recordAt,
  recordEpoch,
  stateIndex,
} from './kafka-isr-state.ts';

export const VARIANTS = ['truncate_to_hw', 'kip101', 'kip279', 'kip320_first_try', 'kip320'] as const;
export type Variant = (typeof VARIANTS)[number];

export interface KafkaView extends KafkaBounds {
  readonly words: Int32Array;
  readonly at: number;
}

export interface Rules {
  /** Whether the follower may be sent the leader's next record. */
  mayFetch(view: KafkaView, leader: number, follower: number): boolean;
  /** The leader's own precondition for advancing its high watermark. */
  mayAdvance(view: KafkaView, leader: number): boolean;
  /** Whether an ISR member allows the high watermark to advance. */
  hasAcknowledged(view: KafkaView, leader: number, follower: number): boolean;
  /** The number of reasons to remove a follower from the ISR. Each is a separate step in the specification. */
  reasonsToShrink(view: KafkaView, leader: number, follower: number): number;
  mayExpand(view: KafkaView, leader: number, follower: number): boolean;
  /** The end offsets to which a new follower may truncate its log. Offsets beyond the log end are ignored. */
  truncations(view: KafkaView, leader: number, replica: number): readonly number[];
  /** Whether a replica may follow only a leader that has already entered the epoch. */
  readonly followsKnownLeader: boolean;
  /** Whether an established follower may truncate its log. */
  readonly truncatesLater: boolean;
}

export function logOf({ words, at }: KafkaView, replica: number): number {
  return words[at + logIndex(replica)] as number;
}

export function replicaStateOf({ words, at }: KafkaView, replica: number): number {
  return words[at + stateIndex(replica)] as number;
}

export function presumesLeadership(view: KafkaView, replica: number): boolean {
  return leaderOf(replicaStateOf(view, replica)) === replica;
}

function isFollowing(view: KafkaView, leader: number, follower: number): boolean {
  return leaderOf(replicaStateOf(view, follower)) === leader;
}

function hasOffset(view: KafkaView, replica: number, offset: number): boolean {
  return offset < endOffsetOf(logOf(view, replica));
}

/** IsFollowerCaughtUp: the replica follows the leader, and both have some record just before `endOffset`. */
function isCaughtUp(view: KafkaView, leader: number, follower: number, endOffset: number): boolean {
  if (!isFollowing(view, leader, follower)) return false;
  return endOffset === 0 || (hasOffset(view, leader, endOffset - 1) && hasOffset(view, follower, endOffset - 1));
}

/** IsFollowerCaughtUpToLeaderEpoch: in addition, both records just before `endOffset` have the same epoch. */
function isCaughtUpToEpoch(view: KafkaView, leader: number, follower: number, endOffset: number): boolean {
  if (!presumesLeadership(view, leader) || !isCaughtUp(view, leader, follower, endOffset)) return false;
  if (endOffset === 0) return true;
  const own = recordAt(logOf(view, follower), endOffset - 1);
  return recordEpoch(own) === recordEpoch(recordAt(logOf(view, leader), endOffset - 1));
}

/** IsFollowingLeaderEpoch: the leader and the follower agree on their roles and on the epoch. */
function isFollowingEpoch(view: KafkaView, leader: number, follower: number): boolean {
  const isSameEpoch = epochOf(replicaStateOf(view, follower)) === epochOf(replicaStateOf(view, leader));
  return presumesLeadership(view, leader) && isFollowing(view, leader, follower) && isSameEpoch;
}

/** HasHighWatermarkReachedCurrentEpoch: the high watermark covers everything that earlier leaders committed. */
function hasReachedEpoch(view: KafkaView, leader: number): boolean {
  const state = replicaStateOf(view, leader);
  const hw = hwOf(state);
  const log = logOf(view, leader);
  if (hw === endOffsetOf(log)) return true;
  return hw < endOffsetOf(log) && recordEpoch(recordAt(log, hw)) === epochOf(state);
}

function hwAt(view: KafkaView, replica: number): number {
  return hwOf(replicaStateOf(view, replica));
}

function endAt(view: KafkaView, replica: number): number {
  return endOffsetOf(logOf(view, replica));
}

/** FirstNonMatchingOffsetFromTail: one more than the last offset at which both have the same record. */
export function firstNonMatching(view: KafkaView, leader: number, follower: number): number {
  const own = logOf(view, follower);
  const other = logOf(view, leader);
  let offset = Math.min(endOffsetOf(own), endOffsetOf(other));
  while (offset > 0 && recordAt(own, offset - 1) !== recordAt(other, offset - 1)) offset -= 1;
  return offset;
}

/**
 * LookupOffsetForEpoch (KIP-101): the offset of the leader's first record from a later epoch. Falls back to the
 * follower's high watermark.
 */
function offsetForEpoch(view: KafkaView, leader: number, follower: number): number {
  const epoch = recordEpoch(lastRecordOf(logOf(view, follower)));
  const log = logOf(view, leader);
  const end = endOffsetOf(log);
  if (end === 0) return hwAt(view, follower);
  if (recordEpoch(lastRecordOf(log)) === epoch) return end;
  for (let offset = 0; offset < end; offset++) if (recordEpoch(recordAt(log, offset)) > epoch) return offset;
  return hwAt(view, follower);
}

/**
 * FollowerNeedsTruncation: the follower's log is longer, or its last record has a different epoch than the leader's
 * record at that offset.
 */
export function needsTruncation(view: KafkaView, leader: number, follower: number): boolean {
  const own = logOf(view, follower);
  const other = logOf(view, leader);
  const end = endOffsetOf(own);
  if (end > endOffsetOf(other)) return true;
  return end > 0 && recordEpoch(recordAt(own, end - 1)) !== recordEpoch(recordAt(other, end - 1));
}

const UNFENCED: Omit<Rules, 'truncations'> = {
  mayFetch: (view, leader, follower) => presumesLeadership(view, leader) && isFollowing(view, leader, follower),
  mayAdvance: (view, leader) => presumesLeadership(view, leader) && hwAt(view, leader) < view.logSize,
  hasAcknowledged: (view, leader, follower) =>
    isFollowing(view, leader, follower) && hasOffset(view, follower, hwAt(view, leader)),
  reasonsToShrink: (view, leader, follower) => (isCaughtUp(view, leader, follower, endAt(view, leader)) ? 0 : 1),
  mayExpand: (view, leader, follower) => isCaughtUp(view, leader, follower, hwAt(view, leader)),
  followsKnownLeader: false,
  truncatesLater: false,
};

export const RULES: Readonly<Record<Variant, Rules>> = {
  truncate_to_hw: { ...UNFENCED, truncations: (view, _leader, replica) => [hwAt(view, replica)] },
  kip101: {
    ...UNFENCED,
    truncations: (view, leader, replica) => [endAt(view, replica) === 0 ? 0 : offsetForEpoch(view, leader, replica)],
  },
  kip279: {
    ...UNFENCED,
    // For an empty log, the specification's special case and its general case both apply, with the same result.
    truncations: (view, leader, replica) =>
      endAt(view, replica) === 0 ? [0, 0] : [firstNonMatching(view, leader, replica)],
  },
  kip320_first_try: {
    mayFetch: (view, leader, follower) => isCaughtUpToEpoch(view, leader, follower, endAt(view, follower)),
    mayAdvance: (view, leader) => presumesLeadership(view, leader) && hasOffset(view, leader, hwAt(view, leader)),
    hasAcknowledged: (view, leader, follower) => isCaughtUpToEpoch(view, leader, follower, hwAt(view, leader) + 1),
    reasonsToShrink: (view, leader, follower) =>
      isCaughtUpToEpoch(view, leader, follower, endAt(view, leader)) ? 0 : 1,
    mayExpand: (view, leader, follower) =>
      isCaughtUpToEpoch(view, leader, follower, hwAt(view, leader)) && hasReachedEpoch(view, leader),
    truncations: (view, _leader, replica) => [endAt(view, replica)],
    followsKnownLeader: false,
    truncatesLater: true,
  },
  kip320: {
    mayFetch: isFollowingEpoch,
    mayAdvance: (view, leader) => hasOffset(view, leader, hwAt(view, leader)),
    hasAcknowledged: (view, leader, follower) =>
      isFollowingEpoch(view, leader, follower) && hasOffset(view, follower, hwAt(view, leader)),
    reasonsToShrink: (view, leader, follower) =>
      (isFollowingEpoch(view, leader, follower) ? 0 : 1) + (endAt(view, follower) < endAt(view, leader) ? 1 : 0),
    mayExpand: (view, leader, follower) =>
      isFollowingEpoch(view, leader, follower) &&
      (hwAt(view, leader) === 0 || hasOffset(view, follower, hwAt(view, leader) - 1)) &&
      hasReachedEpoch(view, leader),
    truncations: (view, leader, replica) => [firstNonMatching(view, leader, replica)],
    followsKnownLeader: true,
    truncatesLater: false,
  },
};
