/** Gives the times without a zone the offset that the other files state, unless that moves them away from those. */

import type { TextFiles } from '../../../kernel/call-services.ts';
import { attempt } from '../../../kernel/failure.ts';
import { firstChunkOf } from '../decode/inspect-file.ts';
import { findSharedZone } from '../decode/local-zone.ts';
import type { ListedLog } from '../input/open-logs.ts';
import { ONE_INCIDENT_MS } from '../model/thresholds.ts';
import { hullOf, type Span } from '../model/time-index.ts';
import type { SourceLog } from './source-log.ts';

/** More files come from many hosts. */
const ONE_HOST_FILES_MAX = 50;

export function sharedZoneOf(listed: readonly ListedLog[], files: TextFiles): number | undefined {
  if (listed.length < 2 || listed.length > ONE_HOST_FILES_MAX) return undefined;
  const starts = listed.map((log) => attempt(() => files.read(log.files.at(-1)?.path ?? '', firstChunkOf)));
  return findSharedZone(starts.map((start) => (start.ok && start.value?.slice(0, 8192)) || ''));
}

/** Returns the names of the logs that lie further outside the period of the others in this zone than in UTC. */
export function findLogsInUtc(logs: readonly SourceLog[], zoneMs: number | undefined): readonly string[] {
  const spanOf = (some: readonly SourceLog[]): Span =>
    hullOf(
      some
        .flatMap(({ writers }) => writers)
        .flatMap(({ clock: { firstMs, nowMs, hasYear } }) =>
          firstMs === undefined || !hasYear ? [] : [{ fromMs: firstMs, untilMs: nowMs ?? firstMs }],
        ),
    );
  const stated = spanOf(
    logs.filter(
      ({ writers, adoptedZoneMs }) => adoptedZoneMs === undefined && writers.some(({ clock }) => clock.hasZone),
    ),
  );
  const outsideMs = ({ fromMs, untilMs }: Span, byMs: number): number =>
    Math.max(0, stated.fromMs - fromMs - byMs) + Math.max(0, untilMs + byMs - stated.untilMs);
  const isMovedAway = (log: SourceLog): boolean =>
    outsideMs(spanOf([log]), zoneMs ?? 0) < outsideMs(spanOf([log]), 0) - ONE_INCIDENT_MS;
  return logs
    .filter((log) => zoneMs !== undefined && log.adoptedZoneMs === zoneMs && isMovedAway(log))
    .map(({ name }) => name);
}
