import { expect, test } from 'vitest';
import type { ScanCase } from '../../../src/engines/services/plans/cases.ts';
import { selectCases } from './select-cases.ts';

const NAMES = ['POST /pay twice', 'POST /pay twice at its limit', 'POST /pay by two users', 'POST /users twice'];
const CASES = NAMES.map(
  (name) => ({ name, first: { number: 1 }, operations: { A: [name.split(' ', 2).join(' ')] } }) as unknown as ScanCase,
);

test.each([
  ['/pay', NAMES.slice(0, 3)],
  ['POST /pay twice', ['POST /pay twice']],
  ['users', ['POST /users twice']],
])('only: %s selects by a part of a route, or by the whole name of a case', (only, expected) => {
  expect(selectCases(CASES, { only }).map(({ name }) => name)).toEqual(expected);
});

test('shards divide their common cases, although one has planned a further case', () => {
  const steps = [1, 2, 4, 7].map((number) => ({ number }));
  const [extra, ...cases] = steps.flatMap((first, index) =>
    steps.slice(index).map((second) => ({ kind: 'race', first, second, operations: { A: ['POST /'] } })),
  ) as unknown as [ScanCase, ...ScanCase[]];
  const shards = [cases, [extra, ...cases]].map((planned, index) =>
    selectCases(planned, { only: undefined, shard: { index: index + 1, count: 2 } }),
  );
  expect(cases.map((each) => shards.filter((shard) => shard.includes(each)).length)).toEqual(cases.map(() => 1));
  expect(shards.map(({ length }) => length)).toEqual([4, 6]);
});
