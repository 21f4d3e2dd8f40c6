import { expect, test } from 'vitest';
import { dominates, joinClocks, NO_CLOCK, withEntry } from './vector-clock.ts';

test('joinClocks takes the entrywise maximum, and returns the same object if nothing changes', () => {
  expect(joinClocks([1, 5], [2, 0, 4])).toEqual([2, 5, 4]);
  const clock = [2, 5];
  expect(joinClocks(clock, [1, 5, 0])).toBe(clock);
});

test('a clock dominates another if none of its entries is smaller; missing entries are zero', () => {
  expect(dominates([1], [1, 0])).toBe(true);
  expect(dominates([1], [0, 1])).toBe(false);
  expect(withEntry(NO_CLOCK, 2, 7)).toEqual([0, 0, 7]);
});
