/** A large \E, whose guards may be hoisted, compared with the same loop written as a disjunction. */
import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { pick } from '../induction/value-space.ts';
import { checkModule, moduleOf } from './testdata/check-module.ts';
import { range } from './testdata/random-choice.ts';

const CONJUNCTS = [
  'x = 1',
  'x = 5',
  'x < 2',
  'i > 3',
  'i > 20',
  'i > x',
  'Check(i)',
  'Check(x + 9)',
  '<<1, 1>>[i] = 1',
  '<<1>>[x] = 1',
  '<<i, 2>>[1] <= 9',
  '(x = 0 \\/ 1 \\div x = 1)',
];
const OPERATORS = ['LAMBDA n : Assert(n < 10, "large")', 'Named', 'LAMBDA n : PrintT(n)', 'LAMBDA n : n < 10'];

test('hoisting changes no verdict, count, error or output', async () => {
  const rng = createPrng(1);
  const kinds = new Set<string | undefined>();
  for (const _ of range(1, 60)) {
    const guards = range(0, 1 + rng.nextInt(2)).map(() => pick(CONJUNCTS, rng));
    const operator = pick(OPERATORS, rng);
    const outcomeOf = async (loop: string) => {
      const { verdict, states, counterexample, printed } = await checkModule(
        moduleOf(
          'VARIABLE x',
          'Init == x = 0',
          'Named(n) == Assert(n # 12, "twelve")',
          `Body(Check(_), i) == ${guards.join(' /\\ ')} /\\ x' = i % 3`,
          `Each(Check(_)) == ${loop}`,
          `Next == Each(${operator}) \\/ x' = x`,
        ),
        { invariants: ['x < 3'] },
      );
      kinds.add(counterexample?.kind);
      return { verdict, states, printed, message: counterexample?.message };
    };
    const unrolled = range(1, 16).map((i) => `Body(Check, ${i})`);
    expect(await outcomeOf('\\E i \\in 1 .. 16 : Body(Check, i)'), `${guards.join()} ${operator}`).toEqual(
      await outcomeOf(unrolled.join(' \\/ ')),
    );
  }
  expect(kinds).toEqual(new Set([undefined, 'assertion', 'error']));
});

test.each([
  [
    'an unreachable guard is not evaluated',
    '\\E i \\in 1 .. 16 : i > 20 /\\ (\\A a, b, c, d \\in 1 .. x : a + b + c + d > 0)',
  ],
  ['a quadratic loop is skipped', '\\E i, j \\in 1 .. 50 * x : <<i, j>>[1] <= j /\\ x = 0'],
])('%s', async (_, loop) => {
  const text = moduleOf('VARIABLE x', 'Init == x = 100', `Next == ${loop} /\\ x' = 0`);
  expect((await checkModule(text, { invariants: ['x > 0'] }, 10_000)).verdict).toBe('holds');
});
