/** The write outage after a leader fails, from the failure detector that the simulator also runs. */
import type { ElectionSystem } from '../../engines/elections/election-system.ts';
import { type FittedSettings, timeWindow } from '../../engines/elections/fitted-settings.ts';
import { timingOf } from '../../engines/elections/tune.ts';

export interface OutageRange {
  readonly minMs: number;
  readonly maxMs: number;
}

export interface LeaderOutage {
  /** Undefined if the peers react to the closed connections, and wait for no timeout. */
  readonly killed: OutageRange | undefined;
  readonly silent: OutageRange;
}

/** Assumes a local network, and that the first election succeeds. */
export function leaderOutage(system: ElectionSystem, settings: FittedSettings): LeaderOutage {
  const { heartbeatMs, timeoutMinMs } = timingOf(system, settings);
  const window = timeWindow(system.windows[0], settings, [0, 0], heartbeatMs);
  const silentMs = system.silentOutageMs?.(timeoutMinMs);
  return {
    killed: system.detectsClosedConnections ? undefined : window,
    silent: silentMs === undefined ? window : { minMs: silentMs, maxMs: silentMs },
  };
}
