import { describe, expect, test } from 'vitest';
import { createBudget, stepBudget, subBudget, withTimeReserve } from './budget.ts';

test('a budget allows exactly its step limit and then stays exhausted', () => {
  const budget = stepBudget(3);
  expect([budget.spend(), budget.spend(2), budget.spend(), budget.spend(0)]).toEqual([true, true, false, false]);
  expect(budget.exhausted).toEqual({ kind: 'steps', reason: 'step limit of 3 reached' });
});

test('a budget is not exhausted until its limit is exceeded', () => {
  const budget = stepBudget(2);
  budget.spend(2);
  expect(budget.exhausted).toBeUndefined();
  expect(budget.stepsSpent).toBe(2);
});

describe('the deadline', () => {
  const clock =
    (readings: number[]): (() => number) =>
    () =>
      readings.shift() ?? Number.NaN;

  test('exhausts the budget when the injected clock reaches it', () => {
    const budget = createBudget({ steps: 1e9, deadline: { nowMs: clock([5, 10]), atMs: 10, limitMs: 10 } });
    expect(budget.spend(2048)).toBe(true);
    expect(budget.spend(2048)).toBe(false);
    expect(budget.exhausted).toEqual({ kind: 'time', reason: 'time limit of 10 ms reached' });
  });

  test('is checked only every 2048 steps, so that spending stays cheap', () => {
    let clockReads = 0;
    const nowMs = (): number => {
      clockReads += 1;
      return 0;
    };
    const budget = createBudget({ steps: 1e9, deadline: { nowMs, atMs: 1, limitMs: 1 } });
    for (let step = 0; step < 10 * 2048; step++) budget.spend();
    expect(clockReads).toBe(10);
  });
});

describe('a sub-budget', () => {
  test('can be exhausted without exhausting its parent', () => {
    const parent = stepBudget(100);
    const child = subBudget(parent, 10);
    expect([child.spend(10), child.spend()]).toEqual([true, false]);
    expect(child.exhausted).toEqual({ kind: 'steps', reason: 'step limit of 10 reached' });
    expect(parent.exhausted).toBeUndefined();
    expect(parent.spend(90)).toBe(true);
  });

  test('is exhausted when its parent is', () => {
    const child = subBudget(stepBudget(5), 10);
    expect(child.spend(6)).toBe(false);
    expect(child.exhausted).toEqual({ kind: 'steps', reason: 'step limit of 5 reached' });
  });
});

test('a budget that reserves time ends early, reports the limit of its parent, and leaves the parent usable', () => {
  let nowMs = 0;
  const parent = createBudget({ steps: 1_000_000, deadline: { nowMs: () => nowMs, atMs: 1_000, limitMs: 1_000 } });
  const search = withTimeReserve(parent, 0.9);
  nowMs = 800;
  expect(search.spend(10_000)).toBe(true);
  nowMs = 900;
  expect(search.spend(10_000)).toBe(false);
  expect([search.exhausted, parent.exhausted]).toEqual([
    { kind: 'time', reason: 'time limit of 1000 ms reached' },
    undefined,
  ]);
  expect(parent.spend(10_000)).toBe(true);
});
