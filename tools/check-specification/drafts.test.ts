/** What engineers and language models get wrong in first drafts, and what the answer tells them to write. */
import { expect, test } from 'vitest';
import { askTool } from '../testdata/ask-tool.ts';
import type { SpecificationAnswer } from './schema.ts';

const { answerTo: check } = askTool<SpecificationAnswer>('check_specification');

const moduleOf = (init: string, next: string): string =>
  ['EXTENDS Naturals, Sequences', 'VARIABLES f, g', `Init == ${init}`, `Next == ${next}`].join('\n');

const START = 'f = <<1, 2>> /\\ g = 0';

test.each([
  ['an element of the next state alone', START, "f'[1] = 2 /\\ g' = 0", "f' = [f EXCEPT ![i] = …]"],
  ['a sequence added', START, "f' = f + <<3>> /\\ g' = 0", '"\\o"'],
  ['an element as a set', START, "g' = {} \\union [a |-> 1] /\\ f' = f", '{x}'],
  ['a number as a set', START, "g' \\in 3 /\\ f' = f", '1 .. n'],
  ['element 0', START, "g' = f[0] /\\ f' = f", 'begin with 1'],
  ['a text for nothing', 'f = "none" /\\ g = 0', "g' = 1 /\\ (f = g \\/ f = 0) /\\ f' = f", 'CONSTANT None'],
  ['a number for nothing', START, "g' = (0 - 1) /\\ g' \\in [a : {1}] \\union {0 - 1} /\\ f' = f", 'CONSTANT None'],
  ['square brackets for nothing', 'f = [] /\\ g = 0', "g' = 1 /\\ f' = f", '"<<>>"'],
  ['the larger of two', START, "g' = Max(g, 1) /\\ f' = f", 'Define it with 2 arguments'],
  ['two sides of which one fits', START, "(g = 0 \\/ f[CHOOSE i \\in {} : TRUE] = 1) /\\ g' = 1 /\\ f' = f", 'IF'],
])('%s', async (_, init, next, told) => {
  const { errors } = await check({ specification: moduleOf(init, next) });
  expect(errors?.[0]?.next_step).toContain(told);
});

test('all actions that leave out a variable are named at once', async () => {
  const { errors } = await check({
    specification: `${moduleOf(START, 'A \\/ B').replace('Next', "A == g' = 1\nB == f' = f\nNext")}`,
  });
  expect(errors?.map(({ message }) => message)).toEqual([
    expect.stringMatching(/^A does not say what becomes of f/),
    expect.stringMatching(/^B does not say what becomes of g/),
  ]);
});

test('an action that gives a variable two values is told, instead of a deadlock alone', async () => {
  const { next_steps } = await check({
    specification: moduleOf(START, "f' = [f EXCEPT ![1] = 0] /\\ f' = [f EXCEPT ![2] = 0] /\\ g' = g"),
  });
  expect(next_steps[0]).toMatch(/^Next can only happen where two values of f' are equal: line 4 gives the second/);
});

test('a property that fails because no step is obliged to happen gets the advice to demand steps', async () => {
  const draft = {
    specification: moduleOf(START, "g' = 1 /\\ f' = f"),
    check_deadlock: false,
    properties: ['<>(g = 1)'],
  };
  const { summary, next_steps } = await check(draft);
  expect(summary).toContain('can stutter forever');
  expect(next_steps[0]).toContain('WF_vars(Next)');
});

test('words of other languages in an algorithm, and self outside of a process', async () => {
  const algorithm = (first: string, define = ''): string =>
    `EXTENDS Naturals, Sequences\n(* --algorithm A\nvariable x = 0;\n${define}process p \\in 1..2 begin L: ${first} end process; end algorithm; *)`;
  const adviceOn = async (specification: string) => (await check({ specification })).errors?.[0]?.next_step;
  expect(await adviceOn(algorithm('for i in 1..2 do x := i; end for;'))).toContain('"while"');
  expect(await adviceOn(algorithm('while true do x := 1; end while;'))).toContain('TRUE');
  expect(await adviceOn(algorithm('x := 1;', 'define Own == x = self end define;\n'))).toContain('pass self');
});

test('a bracket that is left open is told where it stands, not where the next definition begins', async () => {
  const { errors } = await check({ specification: "VARIABLE x\nA ==\n  /\\ UNCHANGED <<x>\nB == x' = x" });
  expect(errors?.[0]).toMatchObject({ line: 3, next_step: 'A tuple ends with ">>".' });
});
