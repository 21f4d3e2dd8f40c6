import { expect, test } from 'vitest';
import { formatDuration } from './duration.ts';

test.each([
  [400, '0 s'],
  [119_000, '119 s'],
  [120_000, '2 min'],
  [7_200_000, '2 h'],
  [259_200_000, '72 h'],
])('%d ms is %s: a unit applies from a count of two', (ms, expected) => {
  expect(formatDuration(ms, { units: ['h', 'min', 's'] })).toBe(expected);
});

test('a style sets the first count of a unit, and its digits', () => {
  expect(formatDuration(90_000, { units: ['min', 's'], countMin: 1, formatCount: (count) => count })).toBe('1.5 min');
});
