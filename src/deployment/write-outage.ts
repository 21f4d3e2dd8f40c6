/** A write outage as its clients experience it, and the call that configures their retries for it. */
import type { Calibration } from '../catalog/products/calibration.ts';
import type { OutageRange } from '../catalog/products/leader-outage.ts';
import { DAY_MS } from '../engines/retry/targets/durations.ts';
import { OUTAGE_ERRORS } from '../kernel/outage.ts';
import type { NextCall } from '../runtime/schemas/common-fields.ts';
import type { WriteOutage } from '../runtime/schemas/outage.ts';

/** An attempt covers a new connection, the client's round trip and the commit, on a loaded server. */
const ATTEMPT_MS_MIN = 2000;
const ROUND_TRIPS_PER_ATTEMPT = 10;
/** An election can fail, and the next one takes as long again. */
export const FAILOVERS = 2;

export interface OutageFindings {
  /** Undefined if the length is unknown, or if writes do not resume. */
  readonly range: OutageRange | undefined;
  readonly lostWrites: WriteOutage['lost_writes'];
  /** Without one, a client may see any error. */
  readonly calibration: Calibration | undefined;
  readonly roundTripMs: number;
}

export function writeOutage({ range, lostWrites, calibration, roundTripMs }: OutageFindings): WriteOutage {
  const { killed = OUTAGE_ERRORS, frozen = OUTAGE_ERRORS, recordedOn } = calibration?.clientErrors ?? {};
  return {
    ...(range && { min_ms: Math.floor(range.minMs), max_ms: Math.ceil(range.maxMs) }),
    lost_writes: lostWrites,
    client_errors: {
      killed: [...killed],
      frozen: [...frozen],
      source: recordedOn ? `recorded on ${recordedOn}` : 'assumed',
    },
    attempt_timeout_ms: Math.max(ATTEMPT_MS_MIN, Math.ceil(ROUND_TRIPS_PER_ATTEMPT * roundTripMs)),
  };
}

/**
 * Empty if the outage has no length that `outage_ms` can express. The call omits `idempotent`, which only the caller
 * knows. `longestMs` is a simulated failover that needed several elections.
 */
export function outageRetryCalls(outage: WriteOutage | undefined, longestMs = 0): NextCall[] {
  if (!outage?.max_ms || outage.max_ms > DAY_MS) return [];
  const { killed, frozen } = outage.client_errors;
  const input = {
    outage_ms: Math.min(DAY_MS, Math.max(FAILOVERS * outage.max_ms, Math.ceil(longestMs))),
    outage_errors: OUTAGE_ERRORS.filter((error) => killed.includes(error) || frozen.includes(error)),
    attempt_timeout_ms: outage.attempt_timeout_ms,
    ...(outage.lost_writes === 'possible' && { outage_loses_writes: true }),
  };
  return [{ purpose: 'Client retries for two failovers in a row', tool: 'generate_retry_config', arguments: input }];
}
