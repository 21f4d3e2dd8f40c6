/**
 * Converts version timestamps to milliseconds, inferring the unit from their magnitude: Cassandra uses microseconds,
 * and other stores seconds or nanoseconds. Small numbers such as 1000 take the unit of the other timestamps, or
 * milliseconds by default.
 */
import { type EpochUnit, epochUnitOf, UNITS_PER_MS } from '../../../kernel/epoch-unit.ts';
import { fail } from '../../../kernel/failure.ts';

export interface Timestamps {
  readonly unit: EpochUnit;
  readonly inMs: readonly (number | undefined)[];
}

export function readTimestamps(timestamps: readonly (number | undefined)[]): Timestamps {
  let first: DetectedUnit | undefined;
  for (const [index, timestamp] of timestamps.entries()) {
    const unit = timestamp === undefined ? undefined : epochUnitOf(timestamp);
    if (unit === undefined) continue;
    if (first !== undefined && first.unit !== unit) return failOnMixedUnits(timestamps, first, { unit, index });
    first ??= { unit, index };
  }
  const { unit } = first ?? { unit: 'milliseconds' };
  return { unit, inMs: timestamps.map((timestamp) => timestamp && timestamp / UNITS_PER_MS[unit]) };
}

interface DetectedUnit {
  readonly unit: EpochUnit;
  readonly index: number;
}

function failOnMixedUnits(timestamps: readonly (number | undefined)[], one: DetectedUnit, other: DetectedUnit): never {
  return fail('input/conflict', {
    message: `the timestamps have different units: by magnitude, versions[${one.index}].timestamp is in ${one.unit} and this one is in ${other.unit}`,
    path: `versions[${other.index}].timestamp`,
    received: String(timestamps[other.index]),
    expected: `${one.unit}, such as ${timestamps[one.index]}`,
    nextStep: 'Send all timestamps in one unit, such as milliseconds since 1970.',
  });
}
