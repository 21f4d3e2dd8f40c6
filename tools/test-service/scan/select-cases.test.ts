import { expect, test } from 'vitest';
import type { ScanCase } from '../../../src/engines/services/plans/cases.ts';
import { selectCases } from './select-cases.ts';

const NAMES = ['POST /pay twice', 'POST /pay twice at its limit', 'POST /pay by two users', 'POST /users twice'];
const CASES = NAMES.map((name) => ({ name, operations: { A: [name.split(' ', 2).join(' ')] } }) as unknown as ScanCase);

test.each([
  ['/pay', NAMES.slice(0, 3)],
  ['POST /pay twice', ['POST /pay twice']],
  ['users', ['POST /users twice']],
])('only: %s selects by a part of a route, or by the whole name of a case', (only, expected) => {
  expect(selectCases(CASES, { only }).map(({ name }) => name)).toEqual(expected);
});
