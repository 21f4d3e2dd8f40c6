/**
 * Times as an answer has them. Where no log tells the year, neither does the answer.
 */

import type { Incident } from '../../src/engines/logs/timeline/incident.ts';
import { momentText } from '../../src/kernel/calendar.ts';

/** `2026-11-22T10:20:57.255Z`, or `--11-22T10:20:57.255Z` without a year, as ISO 8601 has it. */
export function timeText(ms: number, { writers }: Pick<Incident, 'writers'>): string {
  const text = momentText(ms);
  return writers.some(({ writer }) => writer.clock.hasYear) ? text : `-${text.slice(text.indexOf('-'))}`;
}

/** `2026-11-22 10:20:57`, or `11-22 10:20:57`. */
export function shortTimeText(ms: number, incident: Pick<Incident, 'writers'>): string {
  return timeText(ms, incident).replace('--', '').replace('T', ' ').slice(0, -5);
}
