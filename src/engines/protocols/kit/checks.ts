/**
 * How settings that several protocols have must go together.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';

/** A leader is heard several times before anybody may replace it. `name`: of the timeouts, without `_min_ms`. */
export function checkTimeouts(name: string, heartbeatMs: number, minMs: number, maxMs: number): void {
  if (heartbeatMs < minMs && minMs <= maxMs) return;
  fail('input/conflict', {
    message: 'the timeouts do not fit together',
    path: `settings.${name}_min_ms`,
    received: renderReceived(`${heartbeatMs}, ${minMs}, ${maxMs}`),
    expected: `heartbeat_ms < ${name}_min_ms <= ${name}_max_ms`,
    nextStep: `Give e.g. {"settings":{"heartbeat_ms":"50","${name}_min_ms":"150","${name}_max_ms":"300"}}.`,
  });
}

/** What heartbeats renew outlives one that is lost. */
export function checkRenewal(name: 'lease' | 'session', lastsMs: number, heartbeatMs: number): void {
  if (heartbeatMs * 2 <= lastsMs) return;
  const longEnoughMs = Math.max(2, lastsMs);
  const oftenEnoughMs = Math.max(1, Math.floor(lastsMs / 10));
  fail('input/conflict', {
    message: `a ${name} shorter than two heartbeats expires between renewals`,
    path: 'settings.heartbeat_ms',
    received: renderReceived(heartbeatMs),
    expected: `at most ${Math.floor(lastsMs / 2)}, half of ${name}_ms`,
    nextStep: `Give {"settings":{"${name}_ms":"${longEnoughMs}","heartbeat_ms":"${oftenEnoughMs}"}}.`,
  });
}
