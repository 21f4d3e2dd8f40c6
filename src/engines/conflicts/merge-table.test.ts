import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isMergeTable, judgeMergeTable } from './merge-table.ts';

const tableOf = (states: readonly string[], merge: (one: string, other: string) => string): string[] =>
  states.flatMap((one) => states.map((other) => `${one} + ${other} = ${merge(one, other)}`));

test('the larger of two converges, and so does the union', () => {
  const larger = tableOf(['1', '2', '3'], (one, other) => (one > other ? one : other));
  expect(judgeMergeTable(larger)).toMatchObject({ converges: true, missing: [] });
  const subsets = ['0', 'a', 'b', 'ab'];
  const union = (one: string, other: string): string =>
    ['a', 'b'].filter((each) => (one + other).includes(each)).join('') || '0';
  expect(judgeMergeTable(tableOf(subsets, union)).converges).toBe(true);
});

test.each<[string, (one: string, other: string) => string, object]>([
  ['the first one', (one) => one, { law: 'commutative', one: 'a + b = a', other: 'b + a = b' }],
  ['always a', () => 'a', { law: 'idempotent', one: 'b + b = a', other: 'b' }],
  [
    'each beaten by the next',
    (one, other) => (['ab', 'bc', 'ca'].includes(one + other) ? other : one),
    { law: 'associative', one: '(a + b) + c = c', other: 'a + (b + c) = a' },
  ],
])('%s is refuted by an example', (_, merge, counterexample) => {
  expect(judgeMergeTable(tableOf(['a', 'b', 'c'], merge))).toMatchObject({ converges: false, counterexample });
});

/** By trying what the laws are for: whether any order and any repetition of three states ends in the same one. */
test('the verdict is whether the order of merging matters', () => {
  const states = ['a', 'b', 'c'];
  const results = fc.array(fc.constantFrom(...states), { minLength: 9, maxLength: 9 });
  fc.assert(
    fc.property(results, (merged) => {
      const merge = (one: string, other: string): string =>
        merged[states.indexOf(one) * 3 + states.indexOf(other)] ?? '';
      const endsAlike = states.every((a) =>
        states.every((b) =>
          states.every((c) => {
            const ends = [
              merge(merge(a, b), c),
              merge(a, merge(b, c)),
              merge(merge(c, a), b),
              merge(merge(merge(a, b), c), b),
            ];
            return merge(a, a) === a && merge(a, b) === merge(b, a) && new Set(ends).size === 1;
          }),
        ),
      );
      expect(judgeMergeTable(tableOf(states, merge)).converges).toBe(endsAlike);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test('what is not in the table leaves the question open, unless the rest refutes it', () => {
  expect(judgeMergeTable(['a + b = b'])).toMatchObject({ converges: undefined, missing: ['a + a', 'b + a', 'b + b'] });
  expect(judgeMergeTable(['merge(a, b) = b', 'b ⊔ a = a']).converges).toBe(false);
  expect(() => judgeMergeTable(['a + b = b', 'a + b = a'])).toThrow('two results');
  expect(isMergeTable(['a + b = c', 'A: add(x)'])).toBe(false);
});
