import { expect, test } from 'vitest';
import { callHandler, definitions } from './testdata/call-handler.ts';

const check = (init: string, next: string, inductive: string) =>
  callHandler({
    specification: definitions('VARIABLE x', `Init == x = ${init}`, `Next == x' = ${next}`),
    inductive,
    count: 30_000,
  });

test.each([
  ['0', 'x + 1', 'x \\in Nat /\\ x < 2 ^ 8'],
  ['0', 'x + 1', 'x \\in Nat /\\ x # 60 * 60'],
  ['0', 'x + 1', 'x \\in Nat /\\ 3 * x < 1000'],
  ['0', 'x + 1', 'x \\in Nat /\\ x * x < 50000'],
  ['0', 'x + 1', 'x \\in 0 .. 1000000000'],
  ['<<>>', 'Append(x, 1)', 'x \\in Seq({1, 2}) /\\ Len(x) <= 200'],
])('from %s, the step to %s refutes %s', async (init, next, inductive) => {
  expect((await check(init, next, inductive)).verdict).toBe('violated');
});

test.each([
  ['0', 'x \\in Int /\\ -3 < x /\\ 4 >= x', 7],
  ['<<>>', 'x \\in Seq({1, 2}) /\\ Len(x) <= 3', 15],
  ['<<>>', 'x \\in {s \\in Seq({1, 2}) : Len(s) < 3}', 7],
  ['<< <<>>, <<>> >>', 'x \\in [1 .. 2 -> Seq({1, 2})] /\\ \\A n \\in 1 .. 2 : Len(x[n]) <= 2', 49],
  ['<<0, 0>>', 'x \\in [1 .. 2 -> 0 .. 4] /\\ \\A n \\in {1} : x[n] < 2', 10],
  ['<< <<0, 0>>, <<0, 0>> >>', 'x \\in [1 .. 2 -> [1 .. 2 -> 0 .. 2]] /\\ \\A n \\in 1 .. 2 : x[n][n] = 0', 9],
  ['[a |-> 0, b |-> 0]', 'x \\in [a : Nat, b : 0 .. 4] /\\ x.a < 2', 10],
])('from %s, %s is enumerated in %i states', async (init, inductive, states) => {
  expect(await check(init, 'x', inductive)).toMatchObject({
    verdict: 'holds',
    basis: 'exhaustive',
    exercised: { states },
  });
});

test('a small sample of an infinite space is undecided', async () => {
  expect((await check('0', 'x', 'x \\in Nat /\\ x + x < 9')).verdict).toBe('unknown');
});
