/**
 * Timestamps of versions, in whatever unit their store keeps them: Cassandra counts microseconds, others seconds or
 * nanoseconds. Small numbers, such as 1000 and 1200 in an example, are milliseconds, or what the others are.
 */
import { type EpochUnit, epochUnitOf, UNITS_PER_MS } from '../../../kernel/epoch-unit.ts';
import { fail } from '../../../kernel/failure.ts';

export interface Timestamps {
  readonly unit: EpochUnit;
  readonly inMs: readonly (number | undefined)[];
}

export function readTimestamps(timestamps: readonly (number | undefined)[]): Timestamps {
  let known: Sighting | undefined;
  for (const [index, timestamp] of timestamps.entries()) {
    const unit = timestamp === undefined ? undefined : epochUnitOf(timestamp);
    if (unit === undefined) continue;
    if (known !== undefined && known.unit !== unit) return failOnMixture(timestamps, known, { unit, index });
    known ??= { unit, index };
  }
  const { unit } = known ?? { unit: 'milliseconds' };
  return { unit, inMs: timestamps.map((timestamp) => timestamp && timestamp / UNITS_PER_MS[unit]) };
}

interface Sighting {
  readonly unit: EpochUnit;
  readonly index: number;
}

function failOnMixture(timestamps: readonly (number | undefined)[], one: Sighting, other: Sighting): never {
  return fail('input/conflict', {
    message: `the timestamps are in different units: by its size versions[${one.index}].timestamp is in ${one.unit}, and this one in ${other.unit}`,
    path: `versions[${other.index}].timestamp`,
    received: String(timestamps[other.index]),
    expected: `${one.unit}, such as ${timestamps[one.index]}`,
    nextStep: 'Send all timestamps in one unit, such as milliseconds since 1970.',
  });
}
