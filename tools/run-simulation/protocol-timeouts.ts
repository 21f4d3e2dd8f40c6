/** For each protocol that models a product: the settings that give it the product's failure detector. */

import { CLOCK_MARGIN } from '../../src/engines/protocols/primary-backup/store.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';

/** A product's failure detector under the caller's settings. */
export interface TimedDetector {
  /** The product's settings, in its own units. */
  readonly values: ReadonlyMap<string, number>;
  readonly heartbeatMs: number;
  readonly timeoutMinMs: number;
  readonly timeoutMaxMs: number;
  /** The time from a failure to the next leader without network delays, including the product's fixed waits. */
  readonly failover: { readonly minMs: number; readonly maxMs: number };
}

interface ProtocolTimeouts {
  /** `replication` has the protocol settings that follow from the product's replication settings. */
  readonly settingsFor: (detector: TimedDetector, replication: SettingValues) => SettingValues;
  /** A setting that `settingsFor` always returns. */
  readonly mainSetting: string;
}

export const PROTOCOL_TIMEOUTS: Readonly<Record<string, ProtocolTimeouts>> = {
  raft: {
    settingsFor: ({ timeoutMinMs, timeoutMaxMs, heartbeatMs }) => election(timeoutMinMs, timeoutMaxMs, heartbeatMs),
    mainSetting: 'election_timeout_max_ms',
  },
  'multi-paxos': {
    settingsFor: ({ failover, heartbeatMs }) => election(failover.minMs, failover.maxMs, heartbeatMs),
    mainSetting: 'election_timeout_max_ms',
  },
  zab: {
    settingsFor: ({ values }) => ({
      tick_ms: Number(values.get('tickTime')),
      init_limit: Number(values.get('initLimit')),
      sync_limit: Number(values.get('syncLimit')),
    }),
    mainSetting: 'tick_ms',
  },
  'isr-log': {
    settingsFor: ({ timeoutMinMs, heartbeatMs }) => ({
      session_ms: Math.round(timeoutMinMs),
      heartbeat_ms: heartbeatWithin(timeoutMinMs, heartbeatMs),
    }),
    mainSetting: 'session_ms',
  },
  'primary-backup': {
    settingsFor: ({ failover, heartbeatMs }, { promote }) => {
      // The store's timer starts at the last renewal, up to one heartbeat before the failure.
      const leaseMs = Math.round((failover.minMs + heartbeatMs) / CLOCK_MARGIN);
      return {
        lease_ms: leaseMs,
        heartbeat_ms: heartbeatWithin(leaseMs, heartbeatMs),
        // A cluster manager drops a synchronous standby in its next loop iteration.
        ...(promote === 'synchronous' && { fallback_ms: Math.round(heartbeatMs) }),
      };
    },
    mainSetting: 'lease_ms',
  },
};

function election(minMs: number, maxMs: number, heartbeatMs: number): SettingValues {
  return {
    election_timeout_min_ms: Math.round(minMs),
    election_timeout_max_ms: Math.round(maxMs),
    heartbeat_ms: heartbeatWithin(minMs, heartbeatMs),
    warm_start: true,
  };
}

/** The protocols need two heartbeats per timeout. */
function heartbeatWithin(timeoutMs: number, heartbeatMs: number): number {
  return Math.floor(Math.min(heartbeatMs, timeoutMs / 2));
}

/** False if the runs of a product use the simulator's default timeouts. */
export function hasProductTimeouts({
  protocol,
  settings,
}: {
  readonly protocol: string;
  readonly settings: SettingValues;
}): boolean {
  const timeouts = PROTOCOL_TIMEOUTS[protocol];
  return timeouts !== undefined && timeouts.mainSetting in settings;
}
