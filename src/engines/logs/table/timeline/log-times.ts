/** Corrects the times of whole logs before they are grouped into nodes. */
import { nearestYear } from '../../../../kernel/calendar.ts';
import { fileNameOf } from '../../input/log-origins.ts';
import { TIMESTAMPED_SHARE_MIN } from '../../model/thresholds.ts';
import type { SourceLog } from '../source-log.ts';
import { type NodeClock, newNodeClock, shiftClock } from './node-clock.ts';

/** Returns a copy of the log in which the times of each writer are shifted by its entry in `shiftsMs`. */
export function shiftLog(log: SourceLog, shiftsMs: readonly number[]): SourceLog {
  if (shiftsMs.every((shiftMs) => shiftMs === 0)) return log;
  const shift = <Timed extends { readonly writer: number; readonly atMs: number | undefined }>(item: Timed): Timed =>
    item.atMs === undefined ? item : { ...item, atMs: item.atMs + (shiftsMs[item.writer] ?? 0) };
  return {
    ...log,
    writers: log.writers.map((writer, index) => ({ ...writer, clock: shiftClock(writer.clock, shiftsMs[index] ?? 0) })),
    events: log.events.map(shift),
  };
}

/**
 * Infers the time zone of logs that lack one. A server may write each message twice: as text in local time, and as JSON
 * with a zone. If two logs in a folder begin at the same local millisecond, the zone applies to that folder.
 */
export function withZones(logs: readonly SourceLog[]): readonly SourceLog[] {
  const zones = new Map<string, number>();
  for (const [folder, siblings] of Map.groupBy(logs, folderOf)) {
    const clocks = siblings.flatMap(({ writers }) => writers.map(({ clock }) => clock)).filter(isPrecise);
    const localStartsMs = new Set(clocks.filter(lacksZone).map(({ firstMs }) => firstMs));
    const twin = clocks.find(({ hasZone, firstMs = 0, zoneMs }) => hasZone && localStartsMs.has(firstMs + zoneMs));
    if (twin !== undefined) zones.set(folder, twin.zoneMs);
  }
  return logs.map((log) =>
    shiftLog(
      log,
      log.writers.map(({ clock }) => (lacksZone(clock) ? -(zones.get(folderOf(log)) ?? 0) : 0)),
    ),
  );
}

export function folderOf({ name }: SourceLog): string {
  return name.slice(0, name.length - fileNameOf(name).length);
}

function isPrecise({ firstMs, resolutionMs }: NodeClock): boolean {
  return firstMs !== undefined && resolutionMs === 1;
}

/** A log in which only some lines have a zone is already converted. */
function lacksZone({ hasZone, zoneMs }: NodeClock): boolean {
  return !hasZone && zoneMs === 0;
}

/** The time of the events in a log without timestamps. */
export const UNDATED_MS = 0;

const REPORT_HEADER_LINES = 5;

/** A crash report states the crash in its header, before any timestamp. */
export function isCrashReport({ events: [first], timestamped, lines }: SourceLog): boolean {
  const hasHeader =
    first?.type === 'process_crashed' && first.line <= REPORT_HEADER_LINES && (first.atMs ?? UNDATED_MS) === UNDATED_MS;
  return hasHeader && timestamped <= lines * TIMESTAMPED_SHARE_MIN;
}

/** Leaves a crash report undated, because its few timestamps may be the build dates of the kernel or the runtime. */
export function withoutReportTimes(log: SourceLog): SourceLog {
  if (!isCrashReport(log)) return log;
  return {
    ...log,
    writers: log.writers.map((writer) => ({ ...writer, clock: newNodeClock() })),
    events: log.events.map((event) => ({ ...event, atMs: UNDATED_MS })),
  };
}

/** Infers a missing year from the other logs. If no log has a year, the placeholder year is kept. */
export function withYears(logs: readonly SourceLog[]): readonly SourceLog[] {
  const dated = logs.flatMap(({ writers }) => writers).find(({ clock }) => clock.hasYear);
  const referenceMs = dated?.clock.firstMs;
  if (referenceMs === undefined) return logs;
  return logs.map((log) => {
    const shifts = log.writers.map(({ clock }) =>
      clock.hasYear || clock.firstMs === undefined ? 0 : nearestYear(clock.firstMs, referenceMs) - clock.firstMs,
    );
    return shiftLog(log, shifts);
  });
}
