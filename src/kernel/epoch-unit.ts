/**
 * Infers the unit of a Unix timestamp from its magnitude: 1700000000 is in seconds, 1700000000000 in milliseconds, and
 * so on. Valid for the years 1973 to 5138; does not apply to times relative to process start or boot.
 */
export type EpochUnit = 'seconds' | 'milliseconds' | 'microseconds' | 'nanoseconds';

/** Divide a timestamp by this factor to get milliseconds. */
export const UNITS_PER_MS: Readonly<Record<EpochUnit, number>> = {
  seconds: 1e-3,
  milliseconds: 1,
  microseconds: 1e3,
  nanoseconds: 1e6,
};

/** Returns undefined if the number is too small to be a recent timestamp in any unit. */
export function epochUnitOf(time: number): EpochUnit | undefined {
  if (!(time >= 1e8)) return undefined;
  if (time < 1e11) return 'seconds';
  if (time < 1e14) return 'milliseconds';
  return time < 1e17 ? 'microseconds' : 'nanoseconds';
}
