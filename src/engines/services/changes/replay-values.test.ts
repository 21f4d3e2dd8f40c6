import { expect, test } from 'vitest';
import { stepWith } from '../testdata/runs.ts';
import { matcherOf, valueReaderOf } from './replay-values.ts';

function valuesOf(cells: readonly string[]) {
  const [first, ...copies] = cells.map((cell) =>
    stepWith({ delta: { added: [{ source: 'notes', resource: 'notes', row: { cell } }], removed: [] } }),
  );
  return valueReaderOf(first!, copies, String).rowsOf(String)[0]!.values;
}

test.each([
  ['a salt', ['$2b$10$ab.cd/e', '$2b$10$.x.y.z.'], ['$2b$10$qrstuvw'], true],
  ['a seeded salt', ['$2b$10$ab.cdEfg/e'], ['$2b$10$.x.yZ12w.z.'], true],
  ['random words', ['by red fox: 1', 'by an old, slow dog: 1'], ['by (cat): 1'], true],
  ['a value beside random words', ['by red fox: 1', 'by an old, slow dog: 1'], ['by cat: 2'], false],
  ['a value between random ones', ['a 1 b', 'c 1 d'], ['e 2 f'], false],
  ['a time in a word', ['hello1798879907.123'], ['hello1798879999.5'], true],
  ['the spacing of JSON', ['{"tags":["a","b"],"n":1}'], ['{"tags":["a", "b"], "n":  1}'], true],
  ['a trimmed name', [' ann'], ['ann'], false],
  ['a price', ['12.50'], ['12.75'], false],
  ['a key that has become random', ['order-17', 'order-17'], ['f3a91c07', '7be20d44'], false],
])('%s: %j in the base matches %j: %s', (_, before, after, expected) => {
  const [base, current] = [valuesOf(before), valuesOf(after)];
  expect(matcherOf([[base], [current]])(base, current)).toBe(expected);
});
