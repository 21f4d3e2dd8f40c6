/** Finds the zone of the times that state none, from the beginnings of the files. */

import { MAJORITY_SHARE } from '../model/thresholds.ts';
import { eachBlock } from '../syntax/lines.ts';
import type { Timestamp } from '../syntax/timestamp.ts';
import { LineDecoder } from './line-decoder.ts';
import { LineKinds } from './line-kinds.ts';
import { createShapeCache } from './shape-cache.ts';

const SAMPLE_LINES = 300;
const kinds = new LineKinds(createShapeCache([]));

function timesIn(start: string, lines: number): Pick<Timestamp, 'ms' | 'hasZone' | 'zoneMs'>[] {
  const decoder = new LineDecoder(kinds);
  const times: Pick<Timestamp, 'ms' | 'hasZone' | 'zoneMs'>[] = [];
  for (const block of eachBlock([start.split('\n', lines).join('\n')]))
    decoder.decodeBlock(block, {}, () => {
      const { ms, hasZone, zoneMs, hasYear } = decoder.head.timestamp;
      if (decoder.head.hasTimestamp && hasYear) times.push({ ms, hasZone, zoneMs });
    });
  return times;
}

/** An access log states the offset of its host, and the error log beside it does not. A time in UTC shows no offset. */
export function findSharedZone(starts: readonly string[]): number | undefined {
  const zones = new Set(
    starts
      .flatMap((start) => timesIn(start, 10))
      .flatMap(({ hasZone, zoneMs }) => (hasZone && zoneMs !== 0 ? [zoneMs] : [])),
  );
  return zones.size === 1 ? [...zones][0] : undefined;
}

const ZONE_STEP_MS = 1_800_000;

/** A process may write some times with a zone, and others in local time. Those fit between their neighbors in one zone. */
export function findLocalZone(start: string): number | undefined {
  const times = timesIn(start, SAMPLE_LINES);
  const zones = times.flatMap(({ ms, hasZone }, at) => {
    const [before, after] = [times[at - 1], times[at + 1]];
    const [neighbor] = [before, after].filter((each) => each?.hasZone);
    if (hasZone || neighbor === undefined) return [];
    const isInOrder = (before?.ms ?? ms) <= ms && ms <= (after?.ms ?? ms);
    return isInOrder && before?.hasZone && after?.hasZone ? [0] : [Math.round((ms - neighbor.ms) / ZONE_STEP_MS)];
  });
  const [most = []] = [...Map.groupBy(zones, (zone) => zone || 0).values()].sort((a, b) => b.length - a.length);
  const [zone = 0] = most;
  const isAgreed = most.length > (zone === 0 ? 0 : 1) && most.length > MAJORITY_SHARE * zones.length;
  return isAgreed && Math.abs(zone) <= 28 ? (zone || 0) * ZONE_STEP_MS : undefined;
}
