import { expect, test } from 'vitest';
import { readDurations } from './durations.ts';
import { BUDGET, planGate, shardOfCommit } from './plan.ts';

function filesOfPlan(seconds: Record<string, number>, { unmeasured = [] as string[], speedup = 1 } = {}) {
  const files = [...Object.keys(seconds), ...unmeasured];
  const { always, shards } = planGate(files, { conditions: '', speedup, seconds }, { total: 100, shard: 40 });
  return { always: always.files, shards: shards.map((shard) => shard.files) };
}

test('there is no shard while all files fit', () => {
  expect(filesOfPlan({ a: 70, b: 30 })).toEqual({ always: ['a', 'b'], shards: [] });
});

test('only the slowest files go into shards, until the others leave room for one', () => {
  expect(filesOfPlan({ a: 15, b: 50, c: 20, d: 30, e: 20, f: 14, g: 14, h: 14, i: 3 })).toEqual({
    always: ['a', 'f', 'g', 'h', 'i'],
    shards: [['b'], ['d'], ['c', 'e']],
  });
});

test('the replay of releases and a new file always run, even above the budget', () => {
  expect(filesOfPlan({ 'e2e/released/a': 90, 'e2e/answers/b': 80, c: 1 }, { unmeasured: ['new'] })).toEqual({
    always: ['e2e/released/a', 'e2e/answers/b', 'new'],
    shards: [['c']],
  });
});

test('workers share the long files, but not the real-time files', () => {
  expect(filesOfPlan({ 'a.long.test.ts': 150, 'b.realtime.test.ts': 60 }, { speedup: 3 })).toEqual({
    always: ['a.long.test.ts'],
    shards: [['b.realtime.test.ts']],
  });
});

test('the plan does not depend on the order of the files', () => {
  expect(filesOfPlan({ c: 40, b: 40, a: 40 })).toEqual(filesOfPlan({ a: 40, b: 40, c: 40 }));
});

test('hashes select every shard', () => {
  const hashes = ['00000000', '00000001', '00000002', 'ffffffff'].map((start) => start.padEnd(40, 'e'));
  expect(hashes.map((hash) => shardOfCommit(hash, 3))).toEqual([1, 2, 3, 1]);
});

test('with the recorded durations, every run fits into the budget', () => {
  const durations = readDurations();
  const { always, shards } = planGate(Object.keys(durations.seconds), durations, BUDGET);
  expect(always.seconds + Math.max(0, ...shards.map(({ seconds }) => seconds))).toBeLessThanOrEqual(BUDGET.total);
});
