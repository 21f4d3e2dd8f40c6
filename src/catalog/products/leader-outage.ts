/** The write outage after a leader fails, from the failure detector that the simulator also runs. */
import type { ElectionSystem } from '../../engines/elections/election-system.ts';
import { defaultSettings, type FittedSettings, timeWindow } from '../../engines/elections/fitted-settings.ts';
import { timingOf } from '../../engines/elections/tune.ts';
import type { Calibration } from './calibration.ts';
import { resolveProduct } from './catalog.ts';

export interface OutageRange {
  readonly minMs: number;
  readonly maxMs: number;
}

export interface LeaderOutage {
  /** Undefined if the peers react to the closed connections, and wait for no timeout. */
  readonly killed: OutageRange | undefined;
  readonly silent: OutageRange;
}

/** Assumes that the first election succeeds. */
export function leaderOutage(system: ElectionSystem, settings: FittedSettings, roundTripMs = 0): LeaderOutage {
  const { heartbeatMs, timeoutMinMs } = timingOf(system, settings);
  const window = timeWindow(system.windows[0], settings, [0, roundTripMs], heartbeatMs);
  const silentMs = system.silentOutageMs?.(timeoutMinMs);
  return {
    killed: system.detectsClosedConnections ? undefined : window,
    silent: silentMs === undefined ? window : { minMs: silentMs, maxMs: silentMs },
  };
}

/** The range that covers a killed and a silent leader, with the processing time of a calibrated product. */
export function outageBounds(
  system: ElectionSystem,
  settings: FittedSettings,
  roundTripMs: number,
  calibration: Calibration | undefined,
): OutageRange {
  const { killed = { minMs: 0, maxMs: 0 }, silent } = leaderOutage(system, settings, roundTripMs);
  // A takeover that waits for a silent leader starts after the election, so a late election delays it too.
  const lateMs = system.silentOutageMs === undefined ? 0 : killed.maxMs - timingOf(system, settings).timeoutMinMs;
  return {
    minMs: Math.max(0, Math.min(killed.minMs, silent.minMs)),
    maxMs: Math.max(killed.maxMs, silent.maxMs + lateMs) + (calibration?.overheadMs ?? 0),
  };
}

/** `outageBounds` if the coordinator fails with the leader, as it does on a shared host or site. */
export function failoverRange(...inputs: Parameters<typeof outageBounds>): OutageRange {
  const [, , roundTripMs, calibration] = inputs;
  const { minMs, maxMs } = outageBounds(...inputs);
  return { minMs: Math.floor(minMs), maxMs: Math.ceil(maxMs + coordinatorDelayMs(calibration, roundTripMs)) };
}

/** The most that an outage grows if the coordinator loses its own leader at the same time, with its default timeouts. */
export function coordinatorDelayMs(calibration: Calibration | undefined, roundTripMs: number): number {
  const { coordinator } = calibration ?? {};
  if (coordinator === undefined) return 0;
  const detector = resolveProduct(coordinator.detector, 'elections');
  return leaderOutage(detector, defaultSettings(detector), roundTripMs).silent.maxMs + coordinator.graceMs;
}
