/** Small cases that can be checked by hand. Each one fails if the checker drops or misreads one construct. */
import { expect, test } from 'vitest';
import { checkModule, moduleOf } from './testdata/check-module.ts';

const flipModule = (spec: string): string =>
  moduleOf(
    'VARIABLE x',
    'Init == x = 0',
    "Flip == x < 2 /\\ x' = 1 - x",
    "Detour == x \\in {0, 3} /\\ x' = 3 - x",
    "Leave == x = 1 /\\ x' = 2",
    `Spec == Init /\\ ${spec}`,
  );

const FAIR_FLIP = flipModule('[][Flip \\/ Leave]_x /\\ WF_x(Flip)');

test.each([
  ['~<>(x = 1)', 'violated'],
  ['~<>(x = 7)', 'holds'],
  ['<>(x = 7) <=> <>(x = 1)', 'violated'],
  ['<>(x = 1) <=> <>(x = 7)', 'violated'],
  ['<>(x = 0) <=> <>(x = 1)', 'holds'],
  ['<>(x = 7) \\/ (\\A v \\in {1, 7} : <>(x = v))', 'violated'],
  ['<>(x = 7) \\/ (\\E v \\in {1, 7} : <>(x = v))', 'holds'],
  ['IF x = 5 THEN <>(x = 1) ELSE <>(x = 7)', 'violated'],
  ['IF x = 0 THEN <>(x = 1) ELSE <>(x = 7)', 'holds'],
  ['SF_x(Leave)', 'violated'],
  ['WF_x(Leave)', 'holds'],
])('the property %s: %s', async (property, verdict) => {
  expect(await checkModule(FAIR_FLIP, { properties: [property] })).toMatchObject({ verdict });
});

test.each([
  ['x >= 0 /\\ x < 9 /\\ x < 8 /\\ x < 2', 'violated'],
  ['x = 7 \\/ x = 8 \\/ x = 9 \\/ x < 3', 'holds'],
])('the fourth operand of the invariant %s decides: %s', async (invariant, verdict) => {
  expect(await checkModule(FAIR_FLIP, { invariants: [invariant] })).toMatchObject({ verdict });
});

test('a fair cycle is found inside a component that violates strong fairness as a whole', async () => {
  const text = flipModule('[][Flip \\/ Detour \\/ Leave]_x /\\ WF_x(Flip \\/ Detour \\/ Leave) /\\ SF_x(Leave)');
  const { verdict, counterexample } = await checkModule(text, { properties: ['<>(x = 2)'] });
  expect(verdict).toBe('violated');
  const loop = counterexample!.steps.slice(counterexample!.loop_from).map(({ changes }) => changes.x);
  expect(loop.toSorted((a, b) => Number(a) - Number(b))).toEqual(['0', '3']);
});

test('a temporal conjunct of the specification is assumed', async () => {
  const text = flipModule('[][Flip \\/ Leave]_x /\\ <>(x = 2)');
  expect(await checkModule(text, { properties: ['<>(x = 2)'] })).toMatchObject({ verdict: 'holds' });
});
