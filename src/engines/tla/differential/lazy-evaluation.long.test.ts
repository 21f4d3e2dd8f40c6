/** Constructs that are evaluated lazily, each compared with an equivalent one that is evaluated eagerly. */
import { expect, test } from 'vitest';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { checkModule, moduleOf } from './testdata/check-module.ts';
import { pick } from './testdata/random-choice.ts';

/** A function of `depth` curried arguments in S. `leaves` are the integers in scope. */
function functionOf(rng: Prng, depth: number, size: number, leaves: readonly string[]): string {
  const leaf = (): string => pick(rng, leaves);
  if (depth === 0) return `(${leaf()} + 10 * ${leaf()})`;
  const name = `v${rng.nextInt(2 ** 30)}`;
  const inner = (): string => functionOf(rng, depth, size - 1, leaves);
  switch (size <= 0 ? 0 : rng.nextInt(7)) {
    case 0:
      return `[${name} \\in S |-> ${functionOf(rng, depth - 1, size - 1, [...leaves, name])}]`;
    case 1:
      return `(IF ${leaf()} = 1 THEN ${inner()} ELSE ${inner()})`;
    case 2:
      return `(LET ${name} == ${inner()} IN ${name})`;
    case 3:
      return `Same([a |-> ${inner()}, b |-> 0]).a`;
    default: {
      const update = (): string => {
        const length = 1 + rng.nextInt(depth);
        const path = Array.from({ length }, () => `[${rng.nextInt(3) - 1}]`).join('');
        const value =
          length === depth
            ? `@ + ${leaf()}`
            : rng.nextInt(2) === 0
              ? '[@ EXCEPT ![0] = @ + 7]'
              : functionOf(rng, 1, 0, leaves);
        return `!${path} = ${value}`;
      };
      return `[${inner()} EXCEPT ${update()}, ${update()}]`;
    }
  }
}

test('a function on Nat has the values of the same function on a finite domain', async () => {
  const rng = createPrng(39);
  for (let index = 0; index < 40; index++) {
    const text = functionOf(rng, 2, 2, ['1', '2', 'x']);
    const specification = moduleOf(
      'VARIABLE x',
      'Same(value) == value',
      `F(S) == ${text}`,
      "Spec == x \\in 0 .. 1 /\\ [][x' = x]_x",
      'Agree == \\A i, j \\in 0 .. 1 : F(Nat)[i][j] = F(0 .. 1)[i][j]',
    );
    const { summary } = await checkModule(specification, { invariants: ['Agree'] });
    expect(summary, text).toMatch(/^Agree holds/);
  }
});

test.for([
  ['[i \\in Nat |-> i][-1] = -1', /the integer -1 is not in the domain/],
  ['[[i \\in Nat |-> i] EXCEPT ![-1] = 0][-1] = 0', /the integer -1 is not in the domain/],
  ['[a |-> [i \\in Nat |-> i]].b[0] = 0', /"b" is not in the domain/],
  ['[[i \\in Nat |-> <<i, i>>] EXCEPT ![3][2] = @ + 1][3] = <<3, 4>>', /hold/],
  ['3 \\in DOMAIN [i \\in Nat |-> i] /\\ -3 \\notin DOMAIN [i \\in Nat |-> i]', /hold/],
  ['SUBSET (1 .. 40) \\subseteq SUBSET Nat /\\ ~(SUBSET (0 .. 40) \\subseteq SUBSET (1 .. 41))', /hold/],
  ['[a |-> 1, b |-> 1] # [a |-> TRUE, c |-> 1]', /hold/],
  ['LET On(F(_)) == F({1})  a ^+ == {a} IN On(SUBSET) = {{}, {1}} /\\ On(^+) = ^+({1})', /hold/],
] as const)('ASSUME %s', async ([assumption, summary]) => {
  expect((await checkModule(moduleOf(`ASSUME ${assumption}`))).summary).toMatch(summary);
});

test('a set of functions is sampled without enumerating it', async () => {
  const text = moduleOf(
    'INSTANCE Randomization',
    'ASSUME RandomSubset(9, [{"a", "b"} -> 1 .. 3]) = [{"a", "b"} -> 1 .. 3]',
    'ASSUME Cardinality(RandomSubset(5, [1 .. 9 -> 1 .. 10])) = 5',
  );
  expect(await checkModule(text)).toMatchObject({ verdict: 'holds' });
});

const RECURSIVE_ACTIONS = [
  'VARIABLES x, y',
  'RECURSIVE Add(_, _), Is(_, _, _)',
  "Add(sum, n) == IF n = 0 THEN x' = sum % 7 ELSE \\E k \\in {0, n} : Add(sum + k, n - 1)",
  'Is(v, value, n) == IF n = 0 THEN v = value ELSE Is(v, value, n - 1)',
  "Set[n \\in 0 .. 2] == IF n = 0 THEN y' \\in {x, y} ELSE Set[n - 1]",
];

test.for([
  ["Add(x, 2) /\\ y' = x'", "\\E a \\in {0, 2}, b \\in {0, 1} : x' = (x + a + b) % 7 /\\ y' = x'"],
  ["Is(x', (x + 1) % 3, x) /\\ Set[x]", "x' = (x + 1) % 3 /\\ y' \\in {x, y}"],
  ["(LET v == x' IN v) = 1 - x /\\ y' = y", "x' = 1 - x /\\ y' = y"],
  [
    "y' = x /\\ \\A i \\in 1 .. 2 : i = 1 \\/ Add(x, i)",
    "y' = x /\\ \\A i \\in 1 .. 2 : i = 1 \\/ \\E a \\in {0, 2 * (i - 1)}, b \\in {0, 1} : x' = (x + a + b) % 7",
  ],
  [
    "x' = (x + 1) % 4 /\\ y' = IF ENABLED (Add(x, 1) /\\ x' = 2) THEN 1 ELSE 0",
    "x' = (x + 1) % 4 /\\ y' = IF x \\in 1 .. 2 THEN 1 ELSE 0",
  ],
] as const)('the action %s has the steps of its expansion', async ([action, expansion]) => {
  const check = (next: string, other: string) =>
    checkModule(moduleOf(...RECURSIVE_ACTIONS, `Spec == Is(x, 0, 2) /\\ y = 0 /\\ [][${next}]_<<x, y>>`), {
      properties: [`[][${other}]_<<x, y>>`],
    });
  const expected = await check(expansion, action);
  expect(expected.verdict).toBe('holds');
  expect(await check(action, expansion)).toMatchObject({ verdict: 'holds', states: expected.states });
});
