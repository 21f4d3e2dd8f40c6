/**
 * Derives timeouts from the network latency.
 *
 * Election timeouts and heartbeats start from the card's LAN defaults and scale up with the round-trip time. The
 * election timeout is at least ten round trips (etcd tuning guide; broadcastTime << electionTimeout, Ongaro and
 * Ousterhout 2014, section 5.6) and is randomized in [T, 2T). The heartbeat interval scales by the same factor.
 */

import type { ProtocolCard, ProtocolTimeouts } from '../../../src/catalog/knowledge/entries.ts';
import { defined } from '../../../src/kernel/defined.ts';

const ROUND_TRIPS_PER_TIMEOUT = 10;
/** Minimum failure detection time for protocols without elections. */
const DETECTION_MS_MIN = 300;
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

/** The time after which a replica or client treats an unresponsive peer as failed. */
export function detectionMsOf(timeouts: ElectionTimeouts | undefined, oneWayMs: number): number {
  return timeouts?.election_timeout_max_ms ?? Math.max(DETECTION_MS_MIN, ROUND_TRIPS_PER_TIMEOUT * 2 * oneWayMs);
}

/** Short enough for an update to reach every replica within the failure detection time. */
export function gossipMsOf(oneWayMs: number): number {
  return Math.max(GOSSIP_MS_MIN, 2 * oneWayMs);
}
