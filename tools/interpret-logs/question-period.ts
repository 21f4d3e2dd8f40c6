/** Finds the period that a question names by its dates and times. A time without a date matches on every day. */
import { DAY_MS, type Period } from '../../src/engines/logs/period.ts';
import { QUESTION_WINDOW_MS } from '../../src/engines/logs/thresholds.ts';
import { dailyPeriod, type LogSpan, parseTime } from './period.ts';

const MONTHS = 'january february march april may june july august september october november december'.split(' ');
const MONTH = `(${MONTHS.map((name) => `${name.slice(0, 3)}(?:${name.slice(3)})?`).join('|')})`;
const DAY = String.raw`(\d{1,2})(?:st|nd|rd|th)?`;
const WRITTEN_DATE = new RegExp(
  String.raw`(?<![\w:-])(?:${MONTH} ${DAY}|${DAY} ${MONTH})\b(?!:)(?:,? (\d{4})\b)?`,
  'g',
);
const MOMENT =
  /(?:\b(after|since|from|before|until|till) )?(?<![\w.:-])(?:((?:\d{4}-)?\d\d-\d\d)(?![\d:-])(?:t|,? at |,? )?)?(\d{1,2}:\d\d(?::\d\d(?:\.\d{1,6})?)?(?!\d))?/g;

interface Moment {
  readonly direction: string | undefined;
  readonly date: string | undefined;
  readonly time: string | undefined;
}

/** `text` is in lower case. Returns the period between two moments, or after, before or around a single one. */
export function periodIn(text: string, span: LogSpan): { readonly period: Period; readonly label: string } | undefined {
  const found = [...withNumericDates(text).matchAll(MOMENT)]
    .map(([, direction, date, time]): Moment => ({ direction, date, time }))
    .filter((moment) => parseTime(labelOf(moment), span) !== undefined);
  // In "between 07:18 and 07:19 on 03-18", the date applies to both times.
  const date = found.find((moment) => moment.date !== undefined)?.date;
  const timed = found
    .filter(({ time }) => time !== undefined)
    .map((moment) => ({ ...moment, date: moment.date ?? date }));
  const [first, second] = timed.length > 0 ? timed : found;
  if (first === undefined) return undefined;
  const startOf = (moment: Moment): number => parseTime(labelOf(moment), span) as number;
  const endOf = (moment: Moment): number => startOf(moment) + (moment.time === undefined ? DAY_MS - 1 : 0);
  const label = labelOf(first);
  if (second !== undefined) {
    const [earlier, later] = startOf(first) <= startOf(second) ? [first, second] : [second, first];
    // The shorter way round the clock is meant, so "23:50 to 00:10" crosses midnight.
    const daily = dailyPeriod(startOf(first), startOf(second));
    const isForward = daily.untilMs - daily.fromMs <= DAY_MS / 2 || startOf(first) % DAY_MS < startOf(second) % DAY_MS;
    const anyDay = isForward ? daily : dailyPeriod(startOf(second), startOf(first));
    const period = date === undefined ? anyDay : { fromMs: startOf(earlier), untilMs: endOf(later) };
    return { period, label: `${label} to ${labelOf(second)}` };
  }
  const { direction } = first;
  if (direction === 'after' || direction === 'since' || direction === 'from')
    return { period: { fromMs: startOf(first), untilMs: Number.POSITIVE_INFINITY }, label: `after ${label}` };
  if (direction !== undefined) {
    const untilMs = direction === 'before' ? startOf(first) : endOf(first);
    return { period: { fromMs: Number.NEGATIVE_INFINITY, untilMs }, label: `${direction} ${label}` };
  }
  if (first.time === undefined)
    return { period: { fromMs: startOf(first), untilMs: endOf(first) }, label: `on ${label}` };
  const period = { fromMs: startOf(first) - QUESTION_WINDOW_MS, untilMs: startOf(first) + QUESTION_WINDOW_MS };
  return { period: { ...period, isDaily: date === undefined }, label: `around ${label}` };
}

function labelOf({ date, time }: Moment): string {
  return [date, time].filter((part) => part !== undefined).join(' ');
}

/** Rewrites `march 18` and `18 mar 2026` as `03-18` and `2026-03-18`. */
function withNumericDates(text: string): string {
  return text.replaceAll(WRITTEN_DATE, (_, ...groups: (string | undefined)[]) => {
    const [monthBefore, dayAfter, dayBefore = '', monthAfter = '', year] = groups;
    const month = MONTHS.findIndex((name) => name.startsWith(monthBefore ?? monthAfter)) + 1;
    const date = `${String(month).padStart(2, '0')}-${(dayAfter ?? dayBefore).padStart(2, '0')}`;
    return year === undefined ? date : `${year}-${date}`;
  });
}
