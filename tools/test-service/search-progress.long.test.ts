import { expect, onTestFinished, test, vi } from 'vitest';
import { runWith } from '../../src/engines/services/testdata/runs.ts';
import { SearchProgress } from './search-progress.ts';

test('a log gets a slow start, the plan, an estimate without the start, and a line every 30 s', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const after = (ms: number, callback: () => void) => {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  };
  const progress = new SearchProgress({
    programs: { nowMs: () => Date.now(), after },
    progress: () => {},
    notice: (line) => lines.push(line),
  });
  vi.advanceTimersByTime(20_000);
  for (let schedules = 100; schedules < 140; schedules++) {
    progress.update({ schedules, planned: 240, unconfirmed: new Set(schedules > 120 ? [runWith([])] : []) }, '');
    vi.advanceTimersByTime(1_000);
  }
  progress.close();
  vi.advanceTimersByTime(60_000);
  expect(lines).toEqual([
    'Progress: starting the stores and the service.',
    'Plan: at least 240 schedules.',
    'Progress: 102 of 240 schedules, about 2 min left.',
    'Progress: 131 of 240 schedules, about 109 s left. A check has failed, and is not confirmed yet.',
  ]);
});
