/** `Date`, `performance` and `process.hrtime` in virtual time. */
import { VIRTUAL_EPOCH_MS } from '../../../../kernel/sandbox.ts';
import { perProcess, running } from '../simulated-process.ts';
import { unsupported } from './unsupported.ts';

/** The monotonic clock does not start at zero, as on a machine that has been up for a while. */
const BOOT_OFFSET_US = 1_000_000_000;

function now(): number {
  const owner = running();
  return VIRTUAL_EPOCH_MS + Math.floor((owner.readClockUs() + owner.wallOffsetUs) / 1000);
}

/** Creates a constructor of real dates, so that Node's modules recognize them. */
export function createDate(): unknown {
  function VirtualDate(...args: unknown[]): unknown {
    if (new.target === undefined) return new Date(now()).toString();
    return Reflect.construct(Date, args.length === 0 ? [now()] : args, new.target === VirtualDate ? Date : new.target);
  }
  VirtualDate.prototype = Date.prototype;
  VirtualDate.now = now;
  VirtualDate.parse = Date.parse;
  VirtualDate.UTC = Date.UTC;
  return VirtualDate;
}

export function uptimeMs(): number {
  const owner = running();
  return (owner.readClockUs() - owner.startedUs) / 1000;
}

export function hrtime([seconds, nanoseconds]: readonly [number, number] = [0, 0]): [number, number] {
  const elapsedNs = (BOOT_OFFSET_US + running().readClockUs()) * 1000 - (seconds * 1e9 + nanoseconds);
  return [Math.floor(elapsedNs / 1e9), elapsedNs % 1e9];
}

hrtime.bigint = (): bigint => BigInt(BOOT_OFFSET_US + running().readClockUs()) * 1000n;

const PERFORMANCE_TIMELINE = Object.fromEntries(
  ['mark', 'measure', 'getEntries', 'getEntriesByName', 'getEntriesByType', 'timerify', 'eventLoopUtilization'].map(
    (name) => [name, unsupported(`performance.${name}`)],
  ),
);

export const virtualPerformance = perProcess((owner) => ({
  ...PERFORMANCE_TIMELINE,
  now: uptimeMs,
  timeOrigin: VIRTUAL_EPOCH_MS + owner.startedWallUs / 1000,
}));
