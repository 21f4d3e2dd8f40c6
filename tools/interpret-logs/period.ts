/** Restricts an incident to the requested time range. */

import { emptyTimestamp, readTimestamp } from '../../src/engines/logs/lines/timestamp.ts';
import type { Incident } from '../../src/engines/logs/timeline/incident.ts';
import { dateOf, dayNumber } from '../../src/kernel/calendar.ts';
import { fail } from '../../src/kernel/failure.ts';
import type { LogRequest } from './schema.ts';

export function restrictToPeriod(incident: Incident, { since, until }: Pick<LogRequest, 'since' | 'until'>): Incident {
  if (since === undefined && until === undefined) return incident;
  const fromMs = since === undefined ? Number.NEGATIVE_INFINITY : readTimeArgument(since, 'since', incident);
  const untilMs = until === undefined ? Number.POSITIVE_INFINITY : readTimeArgument(until, 'until', incident);
  if (fromMs > untilMs) {
    return fail('input/conflict', {
      message: 'since is later than until',
      path: 'since',
      received: JSON.stringify(since),
      expected: `a time before ${until}`,
      nextStep: 'swap the two',
    });
  }
  // The events of a log without timestamps cannot be placed in or out of the period.
  const isUndated = (node: number): boolean => incident.writers[node]?.firstMs === undefined;
  const events = incident.events.filter(
    ({ node, timeMs }) => isUndated(node) || (timeMs >= fromMs && timeMs <= untilMs),
  );
  return { ...incident, events, period: { fromMs, untilMs } };
}

function readTimeArgument(text: string, path: string, incident: Incident): number {
  const timeMs = parseTime(text, incident);
  if (timeMs !== undefined && !Number.isNaN(timeMs)) return timeMs;
  return fail('input/invalid', {
    message: 'invalid time',
    path,
    received: JSON.stringify(text),
    expected: 'a date and time in UTC, or a time of day',
    nextStep: `for example: "${path}": "2026-11-22T10:20" or "10:20:30"`,
  });
}

const DAY_MS = 86_400_000;

/** Parses a full timestamp, or a time of day on the date of the incident. Returns undefined for anything else. */
export function parseTime(text: string, { fromMs = 0, untilMs = 0 }: Incident): number | undefined {
  const { year, month, day } = dateOf(fromMs);
  const today = `${String(year).padStart(4, '0')}-${pad(month)}-${pad(day)}`;
  const isTimeOfDay = /^\d{1,2}:\d\d/.test(text);
  const full = isTimeOfDay ? `${today} ${/^\d:/.test(text) ? '0' : ''}${text}` : text;
  if (/^\d{4}-\d\d-\d\d$/.test(full))
    return dayNumber(...(full.split('-').map(Number) as [number, number, number])) * DAY_MS;
  const timestamp = emptyTimestamp();
  // The timestamp parser requires seconds.
  const withSeconds = /:\d\d:\d\d/.test(full) ? full : full.replace(/:\d\d/, '$&:00');
  if (!readTimestamp(Buffer.from(withSeconds), 0, timestamp)) return undefined;
  const isNextDay = isTimeOfDay && timestamp.ms < fromMs && timestamp.ms + DAY_MS <= untilMs;
  return isNextDay ? timestamp.ms + DAY_MS : timestamp.ms;
}

function pad(value: number): string {
  return String(value).padStart(2, '0');
}
