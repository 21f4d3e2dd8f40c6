import { describe, expect, test } from 'vitest';
import { createProgressBar } from './progress-bar.ts';

const LONG = '12345678 states, 512345 states/s, depth 31, 1234567 to explore, 1234 MB';

function renderAt(columns: number, message: string): string {
  let written = '';
  let nowMs = 0;
  const err = { isTerminal: true, columns, write: (text: string) => (written += text) };
  const bar = createProgressBar({ err, nowMs: () => nowMs });
  nowMs = 1000;
  bar.report?.(1, 2, message);
  return written.slice(1);
}

describe('the progress line', () => {
  test('shows the full message if it fits, and gives the bar the remaining width', () => {
    for (const columns of [80, 100, 120]) {
      const line = renderAt(columns, LONG);
      expect(line).toContain(LONG);
      expect(line).toHaveLength(columns - 1);
      expect(line.includes('█')).toBe(columns >= 100);
    }
  });

  test('is truncated if the message alone is too long', () => {
    expect(renderAt(40, LONG)).toBe(`50 %  ${LONG}`.slice(0, 39));
  });
});
