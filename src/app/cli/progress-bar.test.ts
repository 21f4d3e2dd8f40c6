import { describe, expect, test } from 'vitest';
import { createProgressBar } from './progress-bar.ts';

const LONG = '12345678 states, 512345 states/s, depth 31, 1234567 to explore, 1234 MB';

function shownOn(columns: number, message: string): string {
  let written = '';
  let nowMs = 0;
  const err = { isTerminal: true, columns, write: (text: string) => (written += text) };
  const bar = createProgressBar({ err, nowMs: () => nowMs });
  nowMs = 1000;
  bar.report?.(1, 2, message);
  return written.slice(1);
}

describe('the line of progress', () => {
  test('has the whole message where the terminal is as wide, and the bar what is left', () => {
    for (const columns of [80, 100, 120]) {
      const line = shownOn(columns, LONG);
      expect(line).toContain(LONG);
      expect(line).toHaveLength(columns - 1);
      expect(line.includes('█')).toBe(columns >= 100);
    }
  });

  test('is cut where even the message is too long', () => {
    expect(shownOn(40, LONG)).toBe(`50 %  ${LONG}`.slice(0, 39));
  });
});
