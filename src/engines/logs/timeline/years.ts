/**
 * Infers the year of logs whose timestamps lack one from the other logs. If no log has a year, the placeholder year is
 * kept.
 */
import { nearestYear } from '../../../kernel/calendar.ts';
import type { SourceLog } from '../read-log.ts';
import { shiftClock } from './node-clock.ts';

export function withYears(logs: readonly SourceLog[]): readonly SourceLog[] {
  const dated = logs.flatMap(({ writers }) => writers).find(({ clock }) => clock.hasYear);
  const referenceMs = dated?.clock.firstMs;
  if (referenceMs === undefined) return logs;
  return logs.map((log) => {
    const shifts = log.writers.map(({ clock }) =>
      clock.hasYear || clock.firstMs === undefined ? 0 : nearestYear(clock.firstMs, referenceMs) - clock.firstMs,
    );
    if (shifts.every((shift) => shift === 0)) return log;
    return {
      ...log,
      writers: log.writers.map((writer, number) => ({
        ...writer,
        clock: shiftClock(writer.clock, shifts[number] ?? 0),
      })),
      events: log.events.map((event) =>
        event.atMs === undefined ? event : { ...event, atMs: event.atMs + (shifts[event.writer] ?? 0) },
      ),
    };
  });
}
