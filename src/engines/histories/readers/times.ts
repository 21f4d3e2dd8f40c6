/**
 * The times of a recording, in nanoseconds: dates, and numbers in the unit that their name says, such as `start_ms`.
 *
 * Numbers of which nobody says the unit still tell the order, which is all that the verdict needs. They do not tell how
 * far clocks may be off, and nothing can be added to them: 1700000000 may be seconds since 1970, or nanoseconds since
 * the test began.
 */
import { dayNumber } from '../../../kernel/calendar.ts';
import { renderReceived } from '../../../kernel/failure.ts';
import type { History, Value } from '../history.ts';
import type { SourceRecord } from './edn.ts';
import { type Column, type Columns, type Member, NS_BY_UNIT } from './names.ts';
import type { SourceNotes } from './source-event.ts';
import { type Place, unreadable } from './source-failure.ts';

const NO_UNIT = 'no_unit';

/** Times without a unit have served their purpose once the events are in order. */
export function withKnownTimes<T extends History>(history: T): T {
  if (!history.remarks.some(({ kind }) => kind === NO_UNIT)) return history;
  const operations = history.operations.map(
    ({ invokedNs: _invoked, completedNs: _completed, ...operation }) => operation,
  );
  return { ...history, operations };
}

type Reading = (member: Member) => Value | undefined;

export function operationTimes(
  line: number,
  of: Reading,
  columns: Columns,
  notes: SourceNotes,
): { readonly startNs: number; readonly endNs: number | undefined } {
  const { start = columns.time, end, duration } = columns;
  const given = of('start') ?? of('time');
  if (isAbsent(given) || start === undefined) {
    return unreadable({ line }, 'start_ns is missing', {
      received: 'none',
      expected: 'nanoseconds, such as 1500',
      nextStep: 'record when each operation began, or say which member tells it: map ["start_ms=my_name"]',
    });
  }
  const ended = of('end');
  if (!isAbsent(ended) && end !== undefined) {
    // Whoever names the unit of one of them means both.
    const nsPerUnit = start.nsPerUnit ?? end.nsPerUnit;
    if (nsPerUnit === undefined && isNumeral(given)) remarkNoUnit({ line }, 'start', start.name, notes);
    return {
      startNs: timeNs(line, given, { ...start, nsPerUnit: start.nsPerUnit ?? nsPerUnit }),
      endNs: timeNs(line, ended, { ...end, nsPerUnit: end.nsPerUnit ?? nsPerUnit }),
    };
  }
  const startNs = timeNs(line, given, start);
  const took = of('duration');
  if (isAbsent(took) || duration === undefined) return { startNs, endNs: undefined };
  for (const [column, ours, time] of [[start, 'start', given] as const, [duration, 'duration', took] as const]) {
    if (column.nsPerUnit === undefined && isNumeral(time)) failWithoutUnit(line, column.name, ours, time);
  }
  return { startNs, endNs: startNs + timeNs(line, took, duration) };
}

function isAbsent(value: Value | undefined): value is null | undefined | '' {
  return value === undefined || value === null || value === '';
}

const NUMERAL = /^-?\d{1,20}(?:\.\d{1,12})?(?:[eE][+-]?\d{1,2})?$/;
/** As Go writes durations. */
const WITH_UNIT = /^(\d+(?:\.\d+)?)\s?(ns|us|µs|ms|s)$/;

function isNumeral(time: Value): boolean {
  return typeof time === 'number' || (typeof time === 'string' && NUMERAL.test(time));
}

/**
 * Nanoseconds since 1970 exceed 2^53 and arrive as digits. Rounding them makes what is within 256 ns touch, which is
 * the careful way.
 */
export function timeNs(line: number, time: Value, { name, nsPerUnit = 1 }: Column): number {
  if (isNumeral(time)) return Number(time) * nsPerUnit;
  if (typeof time === 'string') {
    const [, amount, unit = ''] = WITH_UNIT.exec(time) ?? [];
    if (amount !== undefined) return Number(amount) * (NS_BY_UNIT[unit] ?? 1);
    const date = dateNs(time);
    if (date !== undefined) return date;
  }
  return unreadable({ line }, `${name} is not a time`, {
    received: renderReceived(time),
    expected: 'nanoseconds, such as 1500, or a date such as 2024-05-01T10:00:00.123Z',
  });
}

/** Once for all lines. */
export function remarkNoUnit(place: Place, ours: 'start' | 'time', name: string, notes: SourceNotes): void {
  if (notes.remarks.some(({ kind }) => kind === NO_UNIT)) return;
  const text = `${name} has no unit, so how far clocks may be off is not said; map ["${ours}_ms=${name}"] names it`;
  notes.remark(place, NO_UNIT, text);
}

/**
 * Jepsen's `time` is nanoseconds since the test began. Where the first one has a fraction, or would be a date of our
 * century in milliseconds or microseconds, it is something else.
 */
export function remarkOtherClock({ line, value }: SourceRecord, notes: SourceNotes): void {
  const time = typeof value === 'object' && value !== null && 'time' in value ? value.time : undefined;
  if (typeof time !== 'number') return;
  const isDate = [1e12, 1e15].some((from) => time >= from && time < 4 * from);
  if (isDate || !Number.isInteger(time)) remarkNoUnit({ line }, 'time', 'time', notes);
}

function failWithoutUnit(line: number, name: string, ours: string, time: Value): never {
  unreadable({ line }, `${name} has no unit, so when the operation ended is unclear`, {
    received: renderReceived(time),
    expected: 'a unit in the name, such as start_ms and duration_ms',
    nextStep: `say what it counts: map ["${ours}_ms=${name}"] if milliseconds, else _s, _us or _ns`,
  });
}

const DATE =
  /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9})\d{0,9})?\s?(?:Z|UTC|([+-])(\d\d):?(\d\d))?$/;

/** By UTC unless it names another zone. */
function dateNs(text: string): number | undefined {
  const match = DATE.exec(text);
  if (match === null) return undefined;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = match.slice(1, 7).map(Number);
  const [, , , , , , , fraction = '', sign, zoneHours = '0', zoneMinutes = '0'] = match;
  const offset = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -60 : 60);
  const seconds = dayNumber(year, month, day) * 86_400 + hour * 3600 + minute * 60 + second - offset;
  return Number.isNaN(seconds) ? undefined : seconds * 1e9 + Number(fraction.padEnd(9, '0'));
}
