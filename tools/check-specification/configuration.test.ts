/** _POSSIBLE, POSTCONDITIONS and configurations inside the specification. */
import { expect, test } from 'vitest';
import { checkModule, moduleOf } from '../../src/engines/tla/differential/testdata/check-module.ts';

const CLOCK = moduleOf(
  'VARIABLE x',
  "Tick == x' = (x + 1) % 4",
  'Spec == x = 0 /\\ [][Tick]_x',
  "Random == x = 0 /\\ [][x' = RandomElement({0, 1})]_x",
  'Zero == x = 0',
  'Two == x = 2',
  'NotTwo == x # 2',
  'Nine == x = 9',
  'Broken == 1 \\div (2 - x) = 5',
  "Wraps == x' < x",
  'Yes == TRUE',
  'No == FALSE',
  'Counts == TLCGet("all:named")["s:_possible"][1] = [Zero |-> 2, Wraps |-> 1]',
);

test('each _POSSIBLE predicate gets a shortest witness', async () => {
  const { verdict, summary, witnesses } = await checkModule(CLOCK, {
    config: 'SPECIFICATION Spec _POSSIBLE Zero Two Wraps',
  });
  expect(verdict).toBe('holds');
  expect(summary).toContain('Zero, Two and Wraps are reachable.');
  expect(
    witnesses?.map(({ name, count, steps }) => [name, count, steps.map(({ changes }) => changes.x).join('')]),
  ).toEqual([
    ['Zero', 2, '0'],
    ['Two', 1, '012'],
    ['Wraps', 1, '01230'],
  ]);
});

test.for([
  ['Spec _POSSIBLE Two Nine', 'violated', /^The _POSSIBLE predicate Nine is unreachable/],
  ['Spec _POSSIBLE Two CONSTRAINT NotTwo', 'violated', /^The _POSSIBLE predicate Two is unreachable/],
  ['Random _POSSIBLE Nine', 'unknown', /No sampled behavior satisfies the _POSSIBLE predicate Nine/],
  ['Spec _POSSIBLE Broken', 'unknown', /after 2 steps: division by zero/],
  ['Spec _POSSIBLE Spec', 'unknown', /a temporal formula/],
  ['Spec _POSSIBLE Zero Wraps POSTCONDITIONS Yes Counts', 'holds', /The postconditions Yes and Counts hold/],
  ['Spec POSTCONDITIONS Yes No', 'violated', /^The postcondition No is false/],
  ['Spec INVARIANT Yes _PERIODIC No', 'holds', /Warning: No is not evaluated/],
] as const)('SPECIFICATION %s', async ([config, verdict, summary]) => {
  const report = await checkModule(CLOCK, { config: `SPECIFICATION ${config}` });
  expect(report).toMatchObject({ verdict, summary: expect.stringMatching(summary) as string });
});

test('a limit does not make a predicate unreachable', async () => {
  const text = moduleOf('VARIABLE x', "Spec == x = 0 /\\ [][x' = x + 1]_x", 'Far == x = 5000');
  expect(await checkModule(text, { config: 'SPECIFICATION Spec _POSSIBLE Far', max_states: 100 })).toMatchObject({
    verdict: 'unknown',
  });
});

test('a CONFIG section is the default configuration, and keeps its line numbers', async () => {
  const withSection = (body: string): string => `${CLOCK}\n---- CONFIG M ----\nSPECIFICATION Spec\n${body}\n====`;
  expect(await checkModule(withSection('INVARIANT NotTwo'))).toMatchObject({ verdict: 'violated' });
  expect(
    await checkModule(withSection('INVARIANT NotTwo'), { config: 'SPECIFICATION Spec INVARIANT Yes' }),
  ).toMatchObject({ verdict: 'holds' });
  const { errors } = await checkModule(withSection('INVARIANT Missing'));
  expect(errors).toMatchObject([{ line: CLOCK.split('\n').length + 3 }]);
});

test('an infix operator can replace a constant', async () => {
  const text = moduleOf('CONSTANT Plus(_, _)', 'ASSUME Plus(2, 3) = 5');
  expect(await checkModule(text, { config: 'CONSTANT Plus <- +' })).toMatchObject({ verdict: 'holds' });
});

test('a table of values can replace a constant operator', async () => {
  const config = 'CONSTANT F(0, a) = 1 F(1, a) = 2, A = a';
  const check = (assumption: string) =>
    checkModule(moduleOf('CONSTANT F(_, _), A', `ASSUME ${assumption}`), { config });
  expect(await check('F(0, A) = 1 /\\ F(1, A) = 2')).toMatchObject({ verdict: 'holds' });
  expect(await check('F(2, A) = 2')).toMatchObject({
    verdict: 'unknown',
    errors: [{ line_text: expect.stringContaining('F(1, a) = 2') as string }],
  });
});

test.for(['{n \\in 1 .. 3 : n # 2}', 'LET odd(n) == 2 * n + 1 one == 1 IN {one, odd(1)}'])(
  'the bound names in the constant %s are not model values',
  async (S) => {
    expect(await checkModule(moduleOf('CONSTANT S', 'ASSUME S = {1, 3}'), { constants: { S } })).toMatchObject({
      verdict: 'holds',
    });
  },
);

test('an ALIAS has the level of each state, and its errors do not hide the violation', async () => {
  const text = CLOCK.replace('Yes ==', 'Shown == TLCGet("level") + 10 * (2 \\div (2 - x))\nYes ==');
  const { verdict, counterexample } = await checkModule(text, {
    config: 'SPECIFICATION Spec INVARIANT NotTwo ALIAS Shown',
  });
  expect(verdict).toBe('violated');
  expect(counterexample?.steps.map(({ alias }) => alias)).toEqual([
    '11',
    '22',
    'cannot be evaluated: division by zero: 2 \\div 0',
  ]);
});
