/**
 * Some clients take a long jump of the clock for an expired session. They join again and return to the committed offset,
 * which would repeat a record, or repair a loss, without any fault. Their jumps are therefore divided.
 */
import type { Groups } from './groups.ts';
import type { Topics } from './topics.ts';

/** Two jumps must fit into a session: librdkafka skips a heartbeat while one is in transit (`rd_kafka_cgrp_heartbeat`). */
const SAFE_SHARE = 0.45;
/** Up to this many short jumps cost less than a rebalance. */
const CHEAP_JUMPS_MAX = 6;

/** A rebalance is harmless once a client has committed all that it has received. */
export function limitJump(ms: number, groups: Groups, topics: Topics): number {
  const members = [...groups.members.values()].filter(({ peer }) => !peer.destroyed);
  const limitsMs = members.flatMap(({ peer: { actor }, timeoutMs }) => {
    const toleratedMs = groups.toleratedJumpsMs.get(actor) ?? 0;
    const limitMs = toleratedMs > timeoutMs ? toleratedMs : Math.ceil(timeoutMs * SAFE_SHARE);
    const names = members.flatMap(({ peer, group }) => (peer.actor === actor ? group : []));
    const isCheap = limitMs < timeoutMs && ms <= CHEAP_JUMPS_MAX * limitMs;
    return isCheap || topics.hasUncommitted(actor, names) ? limitMs : [];
  });
  return Math.min(ms, ...limitsMs);
}
