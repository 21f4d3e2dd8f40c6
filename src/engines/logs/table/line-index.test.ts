import { expect, test } from 'vitest';
import { LineIndex, PAGE_ROWS } from './line-index.ts';

test.each([2, 64, 65, PAGE_ROWS, PAGE_ROWS + 2])(
  'an index of %i rows is restored from its columns, and grows',
  (rows) => {
    const add = (index: LineIndex, row: number) => {
      index.add(0, 0, row, false);
      index.addRequest({ status: 200 }, 0);
    };
    const first = new LineIndex();
    for (let row = 0; row < rows; row++) add(first, row);
    const second = new LineIndex(0, structuredClone(first.dictionary));
    for (const [at, column] of second.columns().entries()) column.set(first.columns()[at]!);
    add(second, rows);
    const times = second.pages.flatMap((page) => [...page.times]).slice(0, rows + 1);
    expect(times.every((ms, row) => ms === row) && times.length).toBe(rows + 1);
    expect(second.pages.reduce((sum, { requests }) => sum + requests.filter(Boolean).length, 0)).toBe(rows + 1);
  },
);
