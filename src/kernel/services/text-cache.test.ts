import { expect, test, vi } from 'vitest';
import { memoizeByText } from './text-cache.ts';

test('a text is computed once, until many others have displaced it', () => {
  const compute = vi.fn((text: string) => text.length);
  const lengthOf = memoizeByText(compute);
  expect(['select 1', '', 'select 1', ''].map(lengthOf)).toEqual([8, 0, 8, 0]);
  expect(compute).toHaveBeenCalledTimes(2);

  for (let index = 0; index < 500; index++) lengthOf(String(index).padEnd(10_000));
  compute.mockClear();
  expect(lengthOf('select 1')).toBe(8);
  expect(compute).toHaveBeenCalledOnce();
});
