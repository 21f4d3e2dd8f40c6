/** Classifies a protocol or data store by its name. */

import { withoutNegatedClauses } from '../../../src/kernel/negation.ts';

/** The part of a description that says what the protocol is: "gossip without consensus" names no consensus. */
export function affirmedProtocol(description: string): string {
  // Without its hyphen, "semi-synchronous" does not match "synchronous".
  return withoutNegatedClauses(description)
    .replaceAll(/\bsemi[\s-]sync/gi, 'semisync')
    .trim();
}

/** True if a description lists several parts, as "gossip with Raft for membership" does. */
export function hasSeveralParts(description: string): boolean {
  return /\b(?:with|for|and|plus|over|via|or)\b|[+,;(]/i.test(description);
}

/** Replicas coordinate before they respond. */
export const COORDINATED =
  /\b(?:raft|(?:multi-?|fast |fab |flexible |e)?paxos|zab|zookeeper|viewstamped|vsr|pbft|\w*bft|byzantine|hot-?stuff|tendermint|consensus|etcd|abd|chain replication|synchronous (?:primary|replication))\b/i;

/** Coordinated protocols in which a write waits for every replica, and an external service handles failover. */
export const PRIMARY_BACKUP = /\b(?:chain replication|synchronous (?:primary|replication))\b/i;
export const MAJORITY = /\b(?:majority|quorums?|raft|paxos)\b/i;

/** Replicas respond without coordinating. */
export const INDEPENDENT =
  /\b(?:crdts?|conflict-free|gossip|anti-entropy|dynamo(?:-style)?|cassandra|riak|scylla\w*|leaderless|last[- ]write(?:r)?[- ]wins|lww|vector clocks?|version vectors?|eventual\w*|multi-(?:leader|master|primary)|active-active|operational transform\w*|asynchronous\w*|async)\b/i;

export const ASYNCHRONOUS = /\b(?:async(?:hronous(?:ly)?)?|log shipping)\b/i;
export const TWO_PHASE = /\b(?:2pc|two-phase commit|xa)\b/i;

/** One leader commits a write in one round trip to its nearest replicas. */
export const ONE_ROUND_TRIP =
  /\b(?:raft|(?<!fast |fab |byzantine )(?:multi-?)?paxos|zab|zookeeper|viewstamped|vsr|etcd|primary|leader)\b/i;

export const CRASH_ONLY =
  /\b(raft|(?:multi-?|fast |flexible )?paxos|zab|zookeeper|viewstamped|primary[- ]backup|etcd|two-phase commit|2pc|dynamo|cassandra)\b/i;
export const BYZANTINE_TOLERANT = /\b(pbft|\w*bft|byzantine|hotstuff|tendermint|hot-stuff|fab paxos)\b/i;

/** The steps of a transaction are visible before it is decided. */
export const UNISOLATED = /\b(?:sagas?|outbox|try-confirm-cancel|tcc)\b/i;

/** The hash of a key, modulo the number of nodes. */
export const MODULO = /\bmod(?:ulo|ulus)?\b|% ?n\b/i;
export const RING = /\b(?:consistent hash\w*|rendezvous|hash ring|virtual nodes|vnodes)\b/i;
export const RANGE = /\branges?\b/i;

const ALL = [COORDINATED, INDEPENDENT, CRASH_ONLY, BYZANTINE_TOLERANT, UNISOLATED, MODULO, RING, RANGE];

export function isKnownProtocol(name: string): boolean {
  return ALL.some((names) => names.test(name));
}
