/** Operator arguments are evaluated once, and evaluation errors show the offending values. */
import { expect, test } from 'vitest';
import { checkModule, moduleOf } from './testdata/check-module.ts';

const COUNTER = ['VARIABLE x', 'Init == x = 0', "Next == x' = (x + 1) % 3"];
const DEPTH = 24;
/** Far fewer than the 2 ^ DEPTH evaluations that call-by-name would need. */
const STEPS = 50_000;

const nested = (innermost: string): string => `${'Op('.repeat(DEPTH)}${innermost}${')'.repeat(DEPTH)}`;

test.each([
  ['Op(n) == n + n', `${nested('x')} = x * ${2 ** DEPTH}`],
  ['Op(S) == (S \\cap S) \\cup ({0} \\X {0})', `${nested('{<<x, x>>}')} = {<<0, 0>>, <<x, x>>}`],
])('nested calls of %s are checked within a small budget', async (definition, invariant) => {
  const report = await checkModule(moduleOf(...COUNTER, definition), { invariants: [invariant] }, STEPS);
  expect(report.verdict, report.summary).toBe('holds');
});

test.each([
  ['(FALSE :> x) # <<x>>', 'the boolean FALSE cannot be compared with the integer 1'],
  ['<<x>> # (FALSE :> x)', 'the integer 1 cannot be compared with the boolean FALSE'],
  ['DOMAIN x = {}', 'expected a function, found the integer 0'],
  ['square[x] >= 0', '0 is not in the domain of the tuple <<1, 4, 9>>'],
])('%s is an evaluation error: %s', async (invariant, message) => {
  const text = moduleOf(...COUNTER, 'square[n \\in {1, 2, 3}] == n * n');
  const report = await checkModule(text, { invariants: [invariant] });
  expect(report.verdict).not.toBe('holds');
  expect(report.summary).toContain(message);
});
