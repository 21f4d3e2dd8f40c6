/** Common errors in first drafts by engineers and language models, and the hints for them. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SpecificationResult } from './schema.ts';

const { resultOf: check } = toolCaller<SpecificationResult>('check_specification');

const moduleOf = (init: string, next: string): string =>
  ['EXTENDS Naturals, Sequences', 'VARIABLES f, g', `Init == ${init}`, `Next == ${next}`].join('\n');

const START = 'f = <<1, 2>> /\\ g = 0';

test.each([
  ['assigning one element of a primed variable', START, "f'[1] = 2 /\\ g' = 0", "f' = [f EXCEPT ![i] = …]"],
  ['adding sequences with +', START, "f' = f + <<3>> /\\ g' = 0", '"\\o"'],
  ['using an element as a set', START, "g' = {} \\union [a |-> 1] /\\ f' = f", '{x}'],
  ['using a number as a set', START, "g' \\in 3 /\\ f' = f", '1 .. n'],
  ['indexing a sequence from 0', START, "g' = f[0] /\\ f' = f", 'start at 1'],
  ['using a string as null', 'f = "none" /\\ g = 0', "g' = 1 /\\ (f = g \\/ f = 0) /\\ f' = f", 'CONSTANT None'],
  ['using a number as null', START, "g' = (0 - 1) /\\ g' \\in [a : {1}] \\union {0 - 1} /\\ f' = f", 'CONSTANT None'],
  ['using [] as an empty sequence', 'f = [] /\\ g = 0', "g' = 1 /\\ f' = f", '"<<>>"'],
  ['using := as assignment', START, "g' := 1 /\\ f' = f", 'Use a primed variable'],
  ['using ** as exponentiation', START, "g' = 2 ** g /\\ f' = f", 'Exponentiation is written "^"'],
  ['using // as division', START, "g' = g // 2 /\\ f' = f", 'Integer division is written'],
  ['using ++ as concatenation', START, "f' = f ++ f /\\ g' = g", 'Concatenate sequences with'],
  ['calling Max with two arguments', START, "g' = Max(g, 1) /\\ f' = f", 'Define it with 2 arguments'],
  [
    'expecting a disjunction in an action to short-circuit',
    START,
    "(g = 0 \\/ f[CHOOSE i \\in {} : TRUE] = 1) /\\ g' = 1 /\\ f' = f",
    'IF',
  ],
])('%s', async (_, init, next, hint) => {
  const { errors } = await check({ specification: moduleOf(init, next) });
  expect(errors?.[0]?.next_step).toContain(hint);
});

test('reports all actions that leave a variable unassigned', async () => {
  const { errors } = await check({
    specification: `${moduleOf(START, 'A \\/ B').replace('Next', "A == g' = 1\nB == f' = f\nNext")}`,
  });
  expect(errors?.map(({ message }) => message)).toEqual([
    expect.stringMatching(/^A does not assign f/),
    expect.stringMatching(/^B does not assign g/),
  ]);
});

test('explains a deadlock that is caused by assigning a variable twice', async () => {
  const { next_steps } = await check({
    specification: moduleOf(START, "f' = [f EXCEPT ![1] = 0] /\\ f' = [f EXCEPT ![2] = 0] /\\ g' = g"),
  });
  expect(next_steps[0]).toMatch(/^Next assigns f' twice, .* The second is on line 4/);
});

test('suggests fairness when stuttering violates a liveness property', async () => {
  const draft = {
    specification: moduleOf(START, "g' = 1 /\\ f' = f"),
    check_deadlock: false,
    properties: ['<>(g = 1)'],
  };
  const { summary, next_steps } = await check(draft);
  expect(summary).toContain('can stutter forever');
  expect(next_steps[0]).toContain('WF_vars(Next)');
});

test('gives hints for keywords of other languages in PlusCal, and for self outside a process', async () => {
  const algorithm = (first: string, define = ''): string =>
    `EXTENDS Naturals, Sequences\n(* --algorithm A\nvariable x = 0;\n${define}process p \\in 1..2 begin L: ${first} end process; end algorithm; *)`;
  const nextStepsFor = async (specification: string) => (await check({ specification })).errors?.[0]?.next_step;
  expect(await nextStepsFor(algorithm('for i in 1..2 do x := i; end for;'))).toContain('"while"');
  expect(await nextStepsFor(algorithm('while true do x := 1; end while;'))).toContain('TRUE');
  expect(await nextStepsFor(algorithm('x := 1;', 'define Own == x = self end define;\n'))).toContain('pass self');
});

test('reports an unclosed bracket on its own line, not at the next definition', async () => {
  const { errors } = await check({ specification: "VARIABLE x\nA ==\n  /\\ UNCHANGED <<x>\nB == x' = x" });
  expect(errors?.[0]).toMatchObject({ line: 3, next_step: 'A tuple ends with ">>".' });
});
