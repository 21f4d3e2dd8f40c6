import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkMergeTable, isMergeTable } from './merge-table.ts';

const tableOf = (states: readonly string[], merge: (one: string, other: string) => string): string[] =>
  states.flatMap((one) => states.map((other) => `${one} + ${other} = ${merge(one, other)}`));

test('max and union converge', () => {
  const larger = tableOf(['1', '2', '3'], (one, other) => (one > other ? one : other));
  expect(checkMergeTable(larger)).toMatchObject({ converges: true, missing: [] });
  const subsets = ['0', 'a', 'b', 'ab'];
  const union = (one: string, other: string): string =>
    ['a', 'b'].filter((each) => (one + other).includes(each)).join('') || '0';
  expect(checkMergeTable(tableOf(subsets, union)).converges).toBe(true);
});

test.each<[string, (one: string, other: string) => string, object]>([
  ['keeping the first state', (one) => one, { law: 'commutative', one: 'a + b = a', other: 'b + a = b' }],
  ['always returning a', () => 'a', { law: 'idempotent', one: 'b + b = a', other: 'b' }],
  [
    'rock-paper-scissors',
    (one, other) => (['ab', 'bc', 'ca'].includes(one + other) ? other : one),
    { law: 'associative', one: '(a + b) + c = c', other: 'a + (b + c) = a' },
  ],
])('%s is refuted by a counterexample', (_, merge, counterexample) => {
  expect(checkMergeTable(tableOf(['a', 'b', 'c'], merge))).toMatchObject({ converges: false, counterexample });
});

/** Brute force: merging any three states must give the same result in any order and with repetition. */
test('the verdict matches whether the merge order matters', () => {
  const states = ['a', 'b', 'c'];
  const results = fc.array(fc.constantFrom(...states), { minLength: 9, maxLength: 9 });
  fc.assert(
    fc.property(results, (merged) => {
      const merge = (one: string, other: string): string =>
        merged[states.indexOf(one) * 3 + states.indexOf(other)] ?? '';
      const isOrderIndependent = states.every((a) =>
        states.every((b) =>
          states.every((c) => {
            const finalStates = [
              merge(merge(a, b), c),
              merge(a, merge(b, c)),
              merge(merge(c, a), b),
              merge(merge(merge(a, b), c), b),
            ];
            return merge(a, a) === a && merge(a, b) === merge(b, a) && new Set(finalStates).size === 1;
          }),
        ),
      );
      expect(checkMergeTable(tableOf(states, merge)).converges).toBe(isOrderIndependent);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test('an incomplete table is undecided unless its entries refute a law', () => {
  expect(checkMergeTable(['a + b = b'])).toMatchObject({ converges: undefined, missing: ['a + a', 'b + a', 'b + b'] });
  expect(checkMergeTable(['merge(a, b) = b', 'b ⊔ a = a']).converges).toBe(false);
  expect(() => checkMergeTable(['a + b = b', 'a + b = a'])).toThrow('two results');
  expect(isMergeTable(['a + b = c', 'A: add(x)'])).toBe(false);
});
