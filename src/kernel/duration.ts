/** Formats a duration in the largest unit that it fills. */

const UNIT_MS = { days: 86_400_000, hours: 3_600_000, h: 3_600_000, minutes: 60_000, min: 60_000, s: 1_000, ms: 1 };

export type DurationUnit = keyof typeof UNIT_MS;

export interface DurationStyle {
  /** The largest first. The last one also takes any shorter duration. */
  readonly units: readonly DurationUnit[];
  /** The count from which a unit is used. With the default of 2, rounding keeps `90 s` instead of `2 min`. */
  readonly countMin?: number;
  /** By default, a count is rounded to an integer. */
  readonly formatCount?: (count: number, unit: DurationUnit) => number | string;
}

export function formatDuration(ms: number, { units, countMin = 2, formatCount = Math.round }: DurationStyle): string {
  const unit = units.find((each) => ms >= countMin * UNIT_MS[each]) ?? units.at(-1) ?? 'ms';
  return `${formatCount(ms / UNIT_MS[unit], unit)} ${unit}`;
}
