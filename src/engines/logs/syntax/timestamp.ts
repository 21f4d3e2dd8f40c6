/**
 * Parses common log timestamp formats. Avoids regular expressions, because it runs on every line.
 *
 *     2026-11-22T10:21:09.358Z      2016-12-20 21:44:08.310877     2017/05/02 01:00:13        2023/03/28 21:10:44.902 +00:00
 *     2026-11-22 10:28:37,107       22 Nov 2026 10:29:14.500       01 Dec 21:52:15.658        22-Jan-2016::10:11:12
 *     Apr  5 11:07:19               171224  1:19:03                E0224 03:15:44.918330      W191014 22:11:30.402117
 *     20261122 10:35:16.874         Tue Jan 24 10:11:12 2017       Nov 22, 2026 @ 10:21:09.358
 *     11-22 10:21:09                2026/11/22 - 10:21:09
 *
 * `local-date.ts` first converts the dates whose order must be found, such as 26/11/22.
 */

import { dayNumber, nearestYear } from '../../../kernel/calendar.ts';

/** Mutable, so that one instance can be reused for every line. */
export interface Timestamp {
  /** Unix time in ms, assuming UTC if no time zone is given. A timestamp without a year uses `PLACEHOLDER_YEAR`. */
  ms: number;
  hasYear: boolean;
  hasZone: boolean;
  /** The zone is an abbreviation with several meanings, so `hasZone` is false. */
  hasAmbiguousZone: boolean;
  /** Offset of the time zone from UTC. */
  zoneMs: number;
  /** Precision: 1000 for whole seconds, 1 for three decimals, 0.001 for six. */
  resolutionMs: number;
  /** Offset just after the timestamp. */
  end: number;
}

export function emptyTimestamp(): Timestamp {
  return { ms: 0, hasYear: false, hasZone: false, hasAmbiguousZone: false, zoneMs: 0, resolutionMs: 1000, end: 0 };
}

/** Several times faster than `Object.assign`. */
export function copyTimestamp(from: Timestamp, into: Timestamp): void {
  into.ms = from.ms;
  into.hasYear = from.hasYear;
  into.hasZone = from.hasZone;
  into.hasAmbiguousZone = from.hasAmbiguousZone;
  into.zoneMs = from.zoneMs;
  into.resolutionMs = from.resolutionMs;
  into.end = from.end;
}

/** Timestamps without a year use this leap year, so that February 29 is valid. The log's year replaces it later. */
export const PLACEHOLDER_YEAR = 1972;

/** Three-letter month names, each packed into an integer. */
const MONTHS = Int32Array.from(
  ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  (name) => Buffer.from(name).readUIntBE(0, 3),
);
const DAY_MS = 86_400_000;

/**
 * Encodes a line for the parsers, which look ahead by a few bytes. After one read beyond the end of a buffer, V8
 * compiles that read to slower code for all lines, so the line is padded with newlines.
 */
export function lineBytes(line: string): Buffer {
  return Buffer.from(line + LINE_PADDING);
}

export const LINE_PADDING = '\n'.repeat(16);

/** Parses a timestamp at `from` into `into`, and returns whether there was one. */
export function readTimestamp(text: Uint8Array, from: number, into: Timestamp): boolean {
  const code = text[from];
  return isDigit(code) ? startsWithDigits(text, from, into) : isLetter(code) && startsWithLetters(text, from, into);
}

function startsWithDigits(text: Uint8Array, from: number, into: Timestamp): boolean {
  // Most logs use ISO dates, which need no count of the digits.
  const year = text[from + 4] === 45 ? fourDigits(text, from) : -1;
  if (year >= 0) return numericDate(text, from + 4, year, into);
  let at = from;
  let value = 0;
  for (; at - from < 9 && isDigit(text[at]); at++) value = value * 10 + digit(text, at);
  const next = text[at];
  switch (at - from) {
    case 4:
      return (next === 46 || next === 47) && numericDate(text, at, value, into);
    case 1:
    case 2:
      if (next === 45 && text[at + 3] === 32 && at - from === 2)
        return text[from - 1] !== 45 && monthAndDay(text, at, value, into);
      return (next === 32 || next === 45 || next === 47) && dayFirst(text, at + 1, value, into);
    case 6:
      return next === 32 && compactDate(text, at, 2000 + Math.floor(value / 10_000), value % 10_000, into);
    case 8:
      return next === 32 && compactDate(text, at, Math.floor(value / 10_000), value % 10_000, into);
    default:
      return false;
  }
}

/** `2026-11-22T…`, `2026/11/22 …`, `2026-11-22  9:…`; `at` is the first separator. */
function numericDate(text: Uint8Array, at: number, year: number, into: Timestamp): boolean {
  const month = twoDigits(text, at + 1);
  const day = twoDigits(text, at + 4);
  if (month < 0 || day < 0 || text[at + 3] !== text[at]) return false;
  const separator = text[at + 6];
  if (separator !== 84 && separator !== 32 && separator !== 95 && separator !== 58) return false;
  // MariaDB pads the hour with a space.
  // Gin puts a dash before it.
  const next = text[at + 7] === 32 ? at + 8 : text[at + 7] === 45 && text[at + 8] === 32 ? at + 9 : at + 7;
  return timeOfDay(text, next, dayNumber(year, month, day), true, into);
}

/** `11-22 10:…`, as stern and Android write it; `at` is the separator. */
function monthAndDay(text: Uint8Array, at: number, month: number, into: Timestamp): boolean {
  const day = twoDigits(text, at + 1);
  return day > 0 && timeOfDay(text, at + 4, dayNumber(PLACEHOLDER_YEAR, month, day), false, into);
}

/** `22 Nov 2026 10:…`, `01 Dec 21:…`, `22-Jan-2016::10:…`, `22/Nov/2026:10:…`; `at` is the month. */
function dayFirst(text: Uint8Array, at: number, day: number, into: Timestamp): boolean {
  const month = text[at + 3] === text[at - 1] ? monthAt(text, at) : -1;
  if (month < 0) return false;
  let next = at + 4;
  const year = fourDigits(text, next);
  if (year < 0) return timeOfDay(text, next, dayNumber(PLACEHOLDER_YEAR, month, day), false, into);
  next += 4;
  while (text[next] === 58 || text[next] === 32) next++;
  return timeOfDay(text, next, dayNumber(year, month, day), true, into);
}

/** `171224  1:19:03`, `20261122 10:35:16.874`; `at` is the space. */
function compactDate(text: Uint8Array, at: number, year: number, monthAndDay: number, into: Timestamp): boolean {
  const next = text[at + 1] === 32 ? at + 2 : at + 1;
  return timeOfDay(text, next, dayNumber(year, Math.floor(monthAndDay / 100), monthAndDay % 100), true, into);
}

function startsWithLetters(text: Uint8Array, from: number, into: Timestamp): boolean {
  const second = text[from + 1];
  if (isDigit(second)) return severityFirst(text, from, into);
  // Reject longer words such as INFO before searching the month names.
  const next = text[from + 3];
  if (next !== 32 && next !== 44) return false;
  const month = next === 32 ? monthAt(text, from) : -1;
  if (month >= 0) return monthFirst(text, from + 4, month, into);
  // Skip a weekday before the month.
  const afterWeekday = next === 44 ? from + 5 : from + 4;
  const weekdayMonth = text[afterWeekday - 1] === 32 ? monthAt(text, afterWeekday) : -1;
  return weekdayMonth >= 0 && monthFirst(text, afterWeekday + 4, weekdayMonth, into);
}

/** `E0224 03:15:44.918330` (klog), `W191014 22:11:30.402117` (CockroachDB). */
function severityFirst(text: Uint8Array, from: number, into: Timestamp): boolean {
  const letter = text[from];
  // D, E, F, I, W.
  if (letter !== 68 && letter !== 69 && letter !== 70 && letter !== 73 && letter !== 87) return false;
  const first = twoDigits(text, from + 1);
  const second = twoDigits(text, from + 3);
  if (first < 0 || second < 0) return false;
  if (text[from + 5] === 32) {
    return timeOfDay(text, from + 6, dayNumber(PLACEHOLDER_YEAR, first, second), false, into);
  }
  const third = twoDigits(text, from + 5);
  if (third < 0) return false;
  // `F20250811 07:08:01` has a four-digit year.
  if (text[from + 9] === 32)
    return timeOfDay(text, from + 10, dayNumber(first * 100 + second, third, twoDigits(text, from + 7)), true, into);
  if (text[from + 7] !== 32) return false;
  return timeOfDay(text, from + 8, dayNumber(2000 + first, second, third), true, into);
}

/** `Apr  5 11:07:19`, `Jan 24 10:11:12 2017`, `Jan 24 2017 10:11:12`; `at` is the day. */
function monthFirst(text: Uint8Array, at: number, month: number, into: Timestamp): boolean {
  let next = text[at] === 32 ? at + 1 : at;
  let day = 0;
  while (isDigit(text[next]) && day < 100) day = day * 10 + digit(text, next++);
  if (text[next] === 44) next++;
  if (text[next] !== 32) return false;
  const year = fourDigits(text, next + 1);
  if (year >= 0) return timeOfDay(text, next + 6, dayNumber(year, month, day), true, into);
  if (!timeOfDay(text, next + 1, dayNumber(PLACEHOLDER_YEAR, month, day), false, into)) return false;
  const trailing = text[into.end] === 32 ? fourDigits(text, into.end + 1) : -1;
  if (trailing < 1970 || trailing > 2200) return true;
  into.ms += (dayNumber(trailing, month, day) - dayNumber(PLACEHOLDER_YEAR, month, day)) * DAY_MS;
  into.hasYear = true;
  into.end += 5;
  return true;
}

/**
 * Parses `10:21:09.358Z`, `1:19:03` or `10:28:37,107`, with an optional time zone and Kibana's `@ ` prefix. `day` is
 * NaN for an invalid date.
 */
function timeOfDay(text: Uint8Array, begin: number, day: number, hasYear: boolean, into: Timestamp): boolean {
  const from = text[begin] === 64 ? begin + 2 : begin;
  const hasTwoDigitHour = text[from + 1] !== 58;
  const hour = hasTwoDigitHour ? twoDigits(text, from) : digit(text, from);
  const at = from + (hasTwoDigitHour ? 2 : 1);
  const minute = twoDigits(text, at + 1);
  const second = twoDigits(text, at + 4);
  if (hour < 0 || hour > 24 || minute < 0 || minute > 59 || second < 0 || second > 60 || Number.isNaN(day))
    return false;
  if (text[at] !== 58 || text[at + 3] !== 58) return false;
  into.ms = day * DAY_MS + ((hour * 60 + minute) * 60 + second) * 1000;
  into.hasYear = hasYear;
  into.resolutionMs = 1000;
  into.end = at + 6;
  readFraction(text, into);
  readAmPm(text, hour, into);
  readZone(text, into);
  return true;
}

/** Parses the suffix of `1:15:16 PM`, `1:15:16pm` or `1:15:16 p.m.`. */
function readAmPm(text: Uint8Array, hour: number, into: Timestamp): void {
  const at = text[into.end] === 32 ? into.end + 1 : into.end;
  const letter = lowerCase(text[at]);
  if ((letter !== 97 && letter !== 112) || hour < 1 || hour > 12) return;
  const hasDots = text[at + 1] === 46;
  // Spanish has a space after the first dot.
  const last = hasDots ? at + (text[at + 2] === 32 ? 3 : 2) : at + 1;
  if (lowerCase(text[last]) !== 109 || isNamePart(text[last + 1], hasDots)) return;
  into.ms += ((letter === 112 ? 12 : 0) - (hour === 12 ? 12 : 0)) * 3_600_000;
  into.end = hasDots && text[last + 1] === 46 ? last + 2 : last + 1;
}

/** A host or a logger may follow the time, as in `pm-1` or `am.Worker`. */
function isNamePart(code: number | undefined, hasDots: boolean): boolean {
  return isLetter(code) || isDigit(code) || code === 45 || code === 95 || (code === 46 && !hasDots);
}

function readFraction(text: Uint8Array, into: Timestamp): void {
  const point = text[into.end];
  if ((point !== 46 && point !== 44) || !isDigit(text[into.end + 1])) return;
  const from = into.end + 1;
  let at = from;
  let fraction = 0;
  // Digits beyond the ninth exceed the precision of a millisecond value.
  for (; at - from < STEPS_MS.length && isDigit(text[at]); at++) fraction = fraction * 10 + digit(text, at);
  const step = STEPS_MS[at - from - 1] as number;
  while (isDigit(text[at])) at++;
  into.ms += fraction * step;
  into.resolutionMs = step;
  into.end = at;
}

/** Value in ms of the last digit, by number of decimals. */
export const STEPS_MS = [100, 10, 1, 0.1, 0.01, 0.001, 0.0001, 0.00001, 0.000001];

/** UTC offsets in hours for common abbreviations, as the tz database has them. NaN if it has several. */
const ZONE_HOURS: Readonly<Record<string, number>> = {
  UTC: 0,
  GMT: 0,
  WET: 0,
  CET: 1,
  CEST: 2,
  EET: 2,
  EEST: 3,
  MSK: 3,
  EDT: -4,
  EST: -5,
  CDT: -5,
  MDT: -6,
  MST: -7,
  PDT: -7,
  PST: -8,
  JST: 9,
  KST: 9,
  BST: 1,
  WEST: 1,
  SAST: 2,
  WIB: 7,
  HKT: 8,
  AWST: 8,
  ACST: 9.5,
  ACDT: 10.5,
  AEST: 10,
  AEDT: 11,
  NZST: 12,
  NZDT: 13,
  AKST: -9,
  AKDT: -8,
  HST: -10,
  IST: Number.NaN,
  CST: Number.NaN,
};
/** Keyed by the packed name to avoid allocating a string, because a level such as INFO often follows the time. */
const ZONES = new Map(
  Object.entries(ZONE_HOURS).map(([name, hours]) => [Array.from(name).reduce(withLetter, 0), hours] as const),
);

/** A bit for each letter that ends a name. It rejects most levels without a lookup. */
const ZONE_ENDINGS = [...ZONES.keys()].reduce((bits, name) => bits | (1 << (name % 32)), 0);

/** Packs capital letters as base-32 digits. */
function withLetter(number: number, letter: string): number {
  return number * 32 + letter.charCodeAt(0) - 64;
}

function readZone(text: Uint8Array, into: Timestamp): void {
  into.hasZone = false;
  into.hasAmbiguousZone = false;
  into.zoneMs = 0;
  let at = into.end;
  if (text[at] === 90) {
    into.hasZone = true;
    into.end = at + 1;
    return;
  }
  if (text[at] === 32) at++;
  const sign = text[at];
  if (sign === 43 || sign === 45) {
    readOffset(text, at, twoDigits(text, at + 1), at + 3, into);
    return;
  }
  if (at === into.end || !isUpper(sign) || !isUpper(text[at + 1])) return;
  let end = at;
  let name = 0;
  for (; end - at < 5 && isUpper(text[end]); end++) name = name * 32 + (text[end] as number) - 64;
  const hours = (ZONE_ENDINGS >> (name & 31)) & 1 ? ZONES.get(name) : undefined;
  if (hours === undefined) return;
  into.end = end;
  into.hasAmbiguousZone = Number.isNaN(hours);
  if (into.hasAmbiguousZone) return;
  into.zoneMs = hours * 3_600_000;
  into.ms -= into.zoneMs;
  into.hasZone = true;
  // JavaScript writes `GMT+0100`, and others `UTC+2`.
  if (hours !== 0 || (text[end] !== 43 && text[end] !== 45)) return;
  const isShort = !isDigit(text[end + 2]);
  readOffset(text, end, isShort ? digit(text, end + 1) : twoDigits(text, end + 1), end + (isShort ? 2 : 3), into);
}

/** `at` is the sign, and `afterHours` the offset after the hours. */
function readOffset(text: Uint8Array, at: number, hours: number, afterHours: number, into: Timestamp): void {
  const minutesAt = text[afterHours] === 58 ? afterHours + 1 : afterHours;
  const minutes = twoDigits(text, minutesAt);
  // PostgreSQL writes a bare `+00`; a three-digit number is not a time zone.
  if (hours < 0 || hours > 14 || (minutes < 0 && isDigit(text[afterHours]))) return;
  into.zoneMs = (text[at] === 43 ? 1 : -1) * (hours * 60 + Math.max(minutes, 0)) * 60_000;
  into.ms -= into.zoneMs;
  into.hasZone = true;
  into.end = minutes < 0 ? afterHours : minutesAt + 2;
}

/** Returns the one-based month whose English name starts at `at`, or -1. */
function monthAt(text: Uint8Array, at: number): number {
  const letters = (lowerCase(text[at]) << 16) | (lowerCase(text[at + 1]) << 8) | lowerCase(text[at + 2]);
  return MONTHS.indexOf(letters) + 1 || -1;
}

let cachedDay = 0;
let cachedShiftMs = 0;
const HALF_YEAR_MS = 182 * DAY_MS;

/** Moves the time to the year that puts it closest to `referenceMs`, which is usually the previous line's time. */
export function inNearestYear(ms: number, referenceMs: number): number {
  const day = Math.floor(ms / DAY_MS);
  if (day !== cachedDay || Math.abs(ms + cachedShiftMs - referenceMs) > HALF_YEAR_MS) {
    cachedDay = day;
    cachedShiftMs = Math.round(nearestYear(ms, referenceMs) - ms);
  }
  return ms + cachedShiftMs;
}

function fourDigits(text: Uint8Array, at: number): number {
  const century = twoDigits(text, at);
  const year = twoDigits(text, at + 2);
  return century < 0 || year < 0 ? -1 : century * 100 + year;
}

function twoDigits(text: Uint8Array, at: number): number {
  const tens = (text[at] as number) - 48;
  const ones = (text[at + 1] as number) - 48;
  return tens >= 0 && tens <= 9 && ones >= 0 && ones <= 9 ? tens * 10 + ones : -1;
}

function digit(text: Uint8Array, at: number): number {
  const value = (text[at] as number) - 48;
  return value >= 0 && value <= 9 ? value : -1;
}

function isDigit(code = 0): boolean {
  return code >= 48 && code <= 57;
}

function isUpper(code = 0): boolean {
  return code >= 65 && code <= 90;
}

function isLetter(code: number | undefined): boolean {
  const lower = lowerCase(code);
  return lower >= 97 && lower <= 122;
}

function lowerCase(code = 0): number {
  return code | 32;
}
