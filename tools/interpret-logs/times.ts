/** Formats times for the result. The year is omitted if no log includes it. */

import type { Span } from '../../src/engines/logs/model/time-index.ts';
import type { Incident, LogSpan } from '../../src/engines/logs/table/timeline/incident.ts';
import { UNDATED_MS } from '../../src/engines/logs/table/timeline/log-times.ts';
import { formatTimeOfDay, formatTimestamp } from '../../src/kernel/calendar.ts';
import { capitalize } from '../../src/kernel/format.ts';

/** Formats `2026-11-22T10:20:57.255Z`, or `--11-22T10:20:57.255Z` (ISO 8601 without a year). */
export function formatTime(ms: number, { writers }: Pick<Incident, 'writers'>): string {
  const text = formatTimestamp(ms);
  return writers.length === 0 || writers.some(({ writer }) => writer.clock.hasYear)
    ? text
    : `-${text.slice(text.indexOf('-'))}`;
}

/** `2026-11-22 10:20:57`, or `11-22 10:20:57`. */
export function formatShortTime(ms: number, incident: Pick<Incident, 'writers'>): string {
  return formatTime(ms, incident).replace('--', '').replace('T', ' ').slice(0, -5);
}

/** `2026-11-22 10:20:57 UTC`, for a sentence. */
export function formatUtcTime(ms: number, incident: Pick<Incident, 'writers'>): string {
  return `${formatShortTime(ms, incident)} UTC`;
}

/** Formats `10:20:57.255`, or `11-22T10:20:57.255` if the logs span several days. */
export function formatEntryTime(ms: number, { fromMs = ms, untilMs = ms }: LogSpan): string {
  const isOneDay = formatTimestamp(fromMs).slice(0, 10) === formatTimestamp(untilMs).slice(0, 10);
  return isOneDay ? formatTimeOfDay(ms) : formatTimestamp(ms).slice(5, -1);
}

type Period = Span & { readonly isOngoing: boolean };

/** E.g. "from 2026-11-22 10:20:57 to 10:21:30 UTC". */
export function describeTimes(
  { fromMs, untilMs, isOngoing }: Period,
  incident: Pick<Incident, 'writers'> = { writers: [] },
): string {
  if (fromMs === UNDATED_MS) return 'in a log without timestamps';
  const [from, until] = [fromMs, untilMs].map((ms) => formatShortTime(ms, incident)) as [string, string];
  const day = from.slice(0, from.indexOf(' ') + 1);
  if (isOngoing) return `from ${from} UTC until the ${incident.writers.length === 0 ? 'exports' : 'logs'} end`;
  return from === until
    ? `at ${from} UTC`
    : `from ${from} to ${until.startsWith(day) ? until.slice(day.length) : until} UTC`;
}

/** Begins a sentence. */
export function describePeriod(period: Period, incident?: Pick<Incident, 'writers'>): string {
  return capitalize(describeTimes(period, incident));
}

export function describeLead(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds === 0 ? 'At the same time' : `${Math.abs(seconds)} s ${seconds > 0 ? 'earlier' : 'later'}`;
}
