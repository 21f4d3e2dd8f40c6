import { expect, test } from 'vitest';
import { fetchPeriodOf } from './fetch-period.ts';

const NOW_MS = Date.parse('2027-03-02T08:30:00Z');
const periodOf = (since?: string, until?: string): string =>
  Object.values(fetchPeriodOf({ since, until }, NOW_MS))
    .map((ms) => new Date(ms).toISOString().slice(8, 16))
    .join(' ');

test.each([
  [undefined, undefined, '02T07:30 02T08:00 02T08:30'],
  ['1m', 'now', '02T08:24 02T08:29 02T08:30'],
  ['now-5m', undefined, '02T08:10 02T08:25 02T08:30'],
  ['8 hours ago', undefined, '01T22:30 02T00:30 02T08:30'],
  ['20m', '10m', '02T07:40 02T08:10 02T08:20'],
  ['08:00', '08:10', '02T07:30 02T08:00 02T08:10'],
  ['23:50', '00:10', '01T23:20 01T23:50 02T00:10'],
  ['10:00+02:00', undefined, '02T07:30 02T08:00 02T08:30'],
  ['2027-03-01T10:00', '10:10', '01T09:30 01T10:00 01T10:10'],
  [undefined, '08:00', '02T07:00 02T07:30 02T08:00'],
  ['08:20', '09:00', '02T07:50 02T08:20 02T08:30'],
])('since %s until %s', (since, until, expected) => {
  expect(periodOf(since, until)).toBe(expected);
});

test.each([
  ['10:00', undefined, 'still to come today'],
  ['2027-03-02T10:00', undefined, 'in the future'],
  ['10m', '20m', 'not earlier than until'],
  ['08:10', '08:00', 'not earlier than until'],
  ['8d', undefined, 'longer than 7 days'],
  ['30', undefined, 'invalid time'],
])('since %s until %s is refused', (since, until, reason) => {
  expect(() => periodOf(since, until)).toThrow(reason);
});
