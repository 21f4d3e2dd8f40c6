import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { mutantsOf, sample } from './mutants.ts';
import { scoreOf } from './report.ts';
import { instrument } from './sandbox.ts';

const replacementsOf = (source: string): string[] => mutantsOf('a.ts', source).map(({ replacement }) => replacement);

test.each([
  ['a < b;', ['a <= b']],
  ['a === b;', ['a !== b']],
  ['a || b || c;', ['(a || b) && c', 'a && b']],
  ['a += b * 2;', ['a -= (b * 2)', 'b / 2']],
  ['if (!a) f(true);', ['false', 'a', 'false']],
  ["const v: 'holds' | false = 'holds';", ["'violated'"]],
  ['list.some(f);', ['list.every(f)']],
  ['invariant(a < b); throw new Error(a + b);', []],
])('the mutants of %s', (source, replacements) => {
  expect(replacementsOf(source)).toEqual(replacements);
});

test('ids are distinct and do not depend on other lines', () => {
  const source = "f('é→', a < b, a < b);\nf(a < b);";
  const ids = mutantsOf('a.ts', source).map(({ id }) => id);
  expect(new Set(ids).size).toBe(3);
  const after = mutantsOf('a.ts', `g(c > d);\n${source}`);
  expect(after.slice(1).map(({ id, original }) => [id, original])).toEqual(ids.map((id) => [id, 'a < b']));
});

test('a sample depends on the seed, and not on the mutants that it leaves out', () => {
  const all = mutantsOf('a.ts', Array.from({ length: 50 }, (_, index) => `a < ${index};`).join('\n'));
  const drawn = sample(all, 1, 10);
  const fewer = all.filter((mutant, index) => drawn.includes(mutant) || index % 2 === 0);
  expect(sample(fewer, 1, 10)).toEqual(drawn);
  expect(sample(all, 2, 10)).not.toEqual(drawn);
});

test('an instrumented program behaves like the program with only the active mutant applied', () => {
  const source = 'const f = (a, b) => { if (!(a < b) && a + 1 !== b * 2) return a - b; return Math.min(a, b) % 3; };';
  const mutants = mutantsOf('a.ts', source);
  const results = (program: string, active?: string): unknown =>
    runInNewContext(`${program} [0, 1, 2, 5].map((a) => [0, 1, 3, 5].map((b) => f(a, b))).join();`, {
      isMutantActive: (id: string) => id === active,
    });
  const instrumented = instrument(source, mutants);
  expect(mutants).toHaveLength(10);
  expect(results(instrumented)).toEqual(results(source));
  for (const { id, start, end, replacement } of mutants)
    expect(results(instrumented, id)).toEqual(results(`${source.slice(0, start)}(${replacement})${source.slice(end)}`));
});

test('the score counts timeouts as killed, uncovered mutants as survivors, and leaves out equivalent ones', () => {
  const [mutant] = mutantsOf('a.ts', 'a < b;');
  const statuses = ['killed', 'killed', 'timeout', 'survived', 'not covered', 'equivalent'] as const;
  expect(scoreOf(statuses.map((status) => ({ mutant: mutant!, status, cpuSeconds: 0 })))).toBe(60);
  expect(scoreOf([])).toBeUndefined();
});
