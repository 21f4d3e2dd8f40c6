/**
 * All times that follow from the latency.
 *
 * Election timeouts and heartbeats: the card's defaults for a LAN, scaled up where the round trip
 * demands it. Rules: election timeout at least ten round trips (etcd tuning guide; broadcastTime << electionTimeout,
 * Ongaro and Ousterhout 2014, section 5.6), drawn from [T, 2T); the heartbeat keeps the card's share of it.
 */

import type { ProtocolCard, ProtocolTimeouts } from '../../../src/catalog/knowledge/entries.ts';
import { defined } from '../../../src/kernel/defined.ts';

const ROUND_TRIPS_PER_TIMEOUT = 10;
/** Without elections: the shortest time until a silent replica is noticed. */
const NOTICE_MS_MIN = 300;
const GOSSIP_MS_MIN = 100;

export interface ElectionTimeouts {
  readonly election_timeout_min_ms: number;
  readonly election_timeout_max_ms: number;
  readonly heartbeat_interval_ms?: number;
}

/** Undefined if there are no elections. */
export function electionTimeouts(
  card: ProtocolCard & { readonly timeouts?: ProtocolTimeouts },
  oneWayMs: number,
): ElectionTimeouts | undefined {
  if (card.timeouts === undefined) return undefined;
  const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatIntervalMs } = card.timeouts;
  const neededMs = ROUND_TRIPS_PER_TIMEOUT * 2 * oneWayMs;
  const scale = Math.max(1, neededMs / electionTimeoutMinMs);
  return {
    election_timeout_min_ms: Math.ceil(electionTimeoutMinMs * scale),
    election_timeout_max_ms: Math.ceil(electionTimeoutMaxMs * scale),
    ...defined({ heartbeat_interval_ms: heartbeatIntervalMs && Math.ceil(heartbeatIntervalMs * scale) }),
  };
}

/** How long a replica or client waits before it treats silence as a failure. */
export function noticeMsOf(timeouts: ElectionTimeouts | undefined, oneWayMs: number): number {
  return timeouts?.election_timeout_max_ms ?? Math.max(NOTICE_MS_MIN, ROUND_TRIPS_PER_TIMEOUT * 2 * oneWayMs);
}

/** Often enough that a change reaches every replica before one would be considered lost. */
export function gossipMsOf(oneWayMs: number): number {
  return Math.max(GOSSIP_MS_MIN, 2 * oneWayMs);
}
