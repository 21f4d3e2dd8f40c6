/** The general decoder is the oracle: a log has the same segment with and without patterns, whichever log came before it. */
import { readdirSync, readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { afterEach, expect, test, vi } from 'vitest';
import { LOG_FORMATS } from '../../../../catalog/products/log-formats.ts';
import { createPrng } from '../../../../kernel/prng.ts';
import { newShared, readLog, type Shared } from '../../table/read-log.ts';
import { createLineWriters } from '../../testdata/varied-lines.ts';
import { LineMemo } from './line-memo.ts';

afterEach(() => vi.restoreAllMocks());

const withPatterns = (): Shared => ({ ...newShared(), credit: { points: 1e9 } });

function expectSame(text: string, shared: Shared): void {
  const [expected, actual] = [{ ...newShared(), credit: undefined }, shared].map((each) => {
    const { rows, ...rest } = readLog({ name: 'a.log', text: [text] }, 0, { formats: LOG_FORMATS, shared: each });
    const { pages, ...table } = rows.table;
    const lines = text.split('\n');
    const cells = pages.flatMap((page) =>
      Array.from(page.times.subarray(0, rows.until), (_, at) =>
        Object.values(page)
          .map((column) => column[at])
          .join(),
      ),
    );
    return { rest, table, cells: cells.map((cell, at) => `${cell} ${lines[at]}`) };
  });
  expect(actual!.cells.find((cell, at) => cell !== expected!.cells[at])).toBe(
    expected!.cells.find((cell, at) => cell !== actual!.cells[at]),
  );
  expect([actual!.table, actual!.rest]).toEqual([expected!.table, expected!.rest]);
}

test.each(Object.keys(createLineWriters(createPrng(0))))('on generated lines: %s', (form) => {
  const shared = withPatterns();
  const match = vi.spyOn(LineMemo.prototype, 'match');
  for (let seed = 0; seed < 4; seed++)
    expectSame(Array.from({ length: 4000 }, createLineWriters(createPrng(seed))[form]!).join('\n'), shared);
  expect(match.mock.results.filter(({ value }) => value !== undefined).length).toBeGreaterThan(3000);
});

test('on the recorded incidents', () => {
  const folder = new URL('../../../../../bench/outages/testdata/incidents/', import.meta.url);
  const shared = withPatterns();
  for (const name of readdirSync(folder).filter((each) => each.endsWith('.br')))
    for (const text of Object.values(JSON.parse(brotliDecompressSync(readFileSync(new URL(name, folder))).toString())))
      expectSame(text as string, shared);
});
