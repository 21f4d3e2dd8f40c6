import { expect, test } from 'vitest';
import { formatMeasuredTime } from './measured-time.ts';

test.each([
  [270_000, 500, '270.0 s ± 0.5 s'],
  [207_312, 1800, '207 s ± 2 s'],
  [19_123.456, 12, '19.12 s ± 0.01 s'],
  [350.4, 20, '350 ms ± 20 ms'],
  [42_000, 0, '42.000 s ± 0.001 s'],
])('formats %d ms with an error of %d ms', (ms, errorMs, text) => {
  expect(formatMeasuredTime(ms, errorMs)).toBe(text);
});
