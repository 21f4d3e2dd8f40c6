/**
 * Last write wins: the version with the largest timestamp stays, and what that loses.
 *
 * Lost is every sibling but the winner: updates that nobody had seen when they were thrown away. Timestamps come from
 * the clocks of machines, so the winner need not be the last write. A version with a smaller timestamp than one that
 * its writer had seen proves that two clocks differ by at least the difference. If no two differ by more than that or
 * the given bound, the last write is among the siblings whose timestamp is at most that much below the largest. Ties go
 * to the larger node, then the larger id; stores differ in this. Every pair is looked at for the proof.
 */
import type { Relate, Version } from '../clocks/clock-kind.ts';
import { compareReadings, hybridReading, type Reading } from '../clocks/scalar-clocks.ts';
import type { VersionOrder } from './order-versions.ts';

export interface LastWrite {
  readonly winner: number;
  /** Siblings that go. */
  readonly lost: readonly number[];
  /** Largest difference between two clocks: as given, or as the versions prove. */
  readonly skewMs: number;
  /** Versions that may have been the last write; undefined where the timestamps are no times. */
  readonly candidates: readonly number[] | undefined;
  /** Largest difference between two clocks that the versions prove, and the pair that proves it. */
  readonly provenSkew: { readonly ms: number; readonly earlier: number; readonly later: number } | undefined;
  /** Other versions with the timestamp of the winner. */
  readonly ties: readonly number[];
}

/** Undefined where some version has no timestamp, nor a clock that could stand for one. */
export function lastWrite(
  versions: readonly Version[],
  order: VersionOrder,
  givenSkewMs: number,
): LastWrite | undefined {
  const readings = versions.map(readingOf).filter((reading) => reading !== undefined);
  if (readings.length < versions.length) return undefined;
  const { siblings, relate } = order;
  const stamps = readings.map(([time]) => time);
  const stampAt = (index: number): number => stamps[index] ?? 0;
  const difference = (one: number, other: number): number =>
    compareReadings(readings[one] as Reading, readings[other] as Reading);
  const winner = [...versions.keys()].reduce((best, index) =>
    (difference(index, best) || tieBreak(versions, index, best)) > 0 ? index : best,
  );
  const proven = provenSkew(stamps, relate);
  const skewMs = Math.max(givenSkewMs, proven?.ms ?? 0);
  const areTimes = versions.every(({ timestampMs, clock }) => timestampMs !== undefined || typeof clock === 'object');
  return {
    winner,
    skewMs,
    lost: siblings.filter((index) => index !== winner && relate(index, winner) !== 'equal'),
    candidates: areTimes ? siblings.filter((index) => stampAt(index) + skewMs >= stampAt(winner)) : undefined,
    provenSkew: proven,
    ties: [...versions.keys()].filter((index) => index !== winner && difference(index, winner) === 0),
  };
}

/** A store without timestamps can go by clocks that are points on a line. */
function readingOf({ timestampMs, clock }: Version): Reading | undefined {
  const time = timestampMs ?? (typeof clock === 'number' ? clock : undefined);
  if (time !== undefined) return [time, 0, 0];
  return clock === undefined ? undefined : hybridReading(clock);
}

function tieBreak(versions: readonly Version[], one: number, other: number): number {
  const [first, second] = [one, other].map((index) => `${versions[index]?.node ?? ''}\u0000${versions[index]?.id}`);
  return (first ?? '') > (second ?? '') ? 1 : -1;
}

function provenSkew(stamps: readonly number[], relate: Relate): LastWrite['provenSkew'] {
  let proven: LastWrite['provenSkew'];
  let largestMs = 0;
  for (const [earlier, earlierMs] of stamps.entries()) {
    for (let later = 0; later < stamps.length; later++) {
      const ms = earlierMs - (stamps[later] ?? 0);
      if (ms <= largestMs || relate(earlier, later) !== 'before') continue;
      largestMs = ms;
      proven = { ms, earlier, later };
    }
  }
  return proven;
}
