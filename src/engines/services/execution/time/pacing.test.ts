import { expect, test } from 'vitest';
import { BUDGETS, type Budget, Pacing } from './pacing.ts';

const HOUR = 3_600_000;

/** Follows a timer of 7 ms until the clock passes it. */
function follow(roundTrips: number, budget: Budget = BUDGETS.full, hasNewThreads = false) {
  const pacing = new Pacing();
  let periods = 0;
  const limit = (quietMs = 0, id = hasNewThreads ? periods : 0) =>
    pacing.limit(2 * HOUR, [{ id, owner: 'w', remainingMs: 6.5 }], { wallMs: 5 * HOUR + 100.5, quietMs }, budget);
  for (; limit() === 7; periods++) {
    pacing.onWake(roundTrips > 0 ? ['w'] : ['other']);
    for (let sent = 0; sent < roundTrips; sent++) pacing.onRoundTrip('w');
  }
  return {
    periods,
    skipped: [...pacing.skipped],
    stepsMs: [119_999, 120_000, HOUR].map((ms) => 100 + limit(ms)),
    pacing,
  };
}

test.each([
  [0, 300, [], [1_000, 60_000, 60_000]],
  [1, 3_000, ['w'], [1_000, 60_000, 900_000]],
  [9, 1_000, ['w'], [1_000, 60_000, 900_000]],
])('a timer with %i round trips fires on time for %i periods', (roundTrips, periods, skipped, stepsMs) => {
  expect(follow(roundTrips)).toMatchObject({ periods, skipped, stepsMs });
});

test('a brief budget, and a new thread for each period, end too', () => {
  expect(follow(1, BUDGETS.brief)).toMatchObject({ periods: 20, stepsMs: [300_000, 300_000, HOUR] });
  expect(follow(0, BUDGETS.full, true).periods).toBe(12_000);
});

test('a fast poller does not hide the other timers of its actor', () => {
  const deadlines = [0, 99].map((id) => ({ id, owner: 'w', remainingMs: 7 + id }));
  expect(follow(1).pacing.limit(HOUR, deadlines, { wallMs: 0, quietMs: 0 }, BUDGETS.full)).toBe(106);
});

test.each([
  [0, 1],
  [5_000, 5_000],
  [9_000, 5_000],
])('a timer in %i ms limits a step of 5 s to %i ms', (remainingMs, stepMs) => {
  expect(new Pacing().limit(5_000, [{ id: 1, owner: 'w', remainingMs }], { wallMs: 0, quietMs: 0 }, BUDGETS.full)).toBe(
    stepMs,
  );
});

test.each([
  [HOUR, 900_000],
  [5 * HOUR, 60_000],
])('after 1,500 polls in 3,000 wakeups and %i ms, a step is %i ms', (quietMs, stepMs) => {
  const pacing = new Pacing();
  const limit = () => pacing.limit(HOUR, [{ id: 1, owner: 'w', remainingMs: 7 }], { wallMs: 0, quietMs }, BUDGETS.full);
  for (let wakeups = 0; limit() === 7; wakeups++) {
    pacing.onWake(['w']);
    if (wakeups % 2 === 0) pacing.onRoundTrip('w');
  }
  expect(limit()).toBe(stepMs);
});

test('workers that are replaced after each skip get no new budget, and the steps grow', () => {
  const pacing = new Pacing();
  const stepsMs: number[] = [];
  for (let id = 0; id < 5; pacing.onWake([])) {
    const now = { wallMs: 0, quietMs: HOUR };
    stepsMs.push(pacing.limit(2 * HOUR, [{ id, owner: 'w', remainingMs: 7 }], now, BUDGETS.full));
    if (stepsMs.at(-1) !== 7) id += 1;
  }
  expect(stepsMs.slice(299)).toEqual([7, 60_000, 60_000, 60_000, HOUR, HOUR]);
});
