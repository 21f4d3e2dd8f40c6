import { expect, test } from 'vitest';
import type { FunctionRange, LineEdit } from '../../../kernel/code-change.ts';
import type { Step } from '../recording/step.ts';
import type { ScanCase } from './cases.ts';
import { type Observation, scopeOfChange } from './change-scope.ts';

const range = (name: string, from: number, to: number, file = 'a.py'): FunctionRange => ({
  file,
  name,
  from,
  to,
  indent: 0,
});
const [PAY, INNER, LIST, RARE] = [
  range('pay', 5, 12),
  range('inner', 7, 8),
  range('list', 15, 17),
  range('rare', 20, 22),
];
const STEPS = [[LIST], [PAY], []].map((calls, index) => ({ number: index + 1, calls }) as unknown as Step);
const CASES = STEPS.map(
  (first): ScanCase => ({ kind: 'race', name: `${first.number}`, operations: {}, first, prelude: [], pass: 0 }),
);

function scopeOf(edit: LineEdit | LineEdit[], observation: Partial<Observation> = {}) {
  const files = ['a.py', 'README.md'].map((path) => ({ path, isManifest: false, edits: [edit].flat() }));
  const functions = new Map([['a.py', [PAY, INNER, LIST, RARE]]]);
  const scope = scopeOfChange(
    CASES,
    { commit: '', root: '/', files, sources: [] },
    { functions, inputs: [], startup: [], steps: STEPS, warmSteps: STEPS, ...observation },
    true,
  );
  const order = scope.cases.toSorted((a, b) => a.pass - b.pass).map(({ name }) => name);
  return [order.join(), scope.unknown?.reason, scope.notRun.map(({ name }) => name).join()];
}

test.each<[string, LineEdit | LineEdit[], unknown[]]>([
  ['a line of a function', { line: 10 }, ['2,1', undefined, '']],
  ['a nested function that did not run', { line: 8 }, ['1,2', undefined, 'inner']],
  ['a function that no request ran', { line: 21 }, ['1,2', undefined, 'rare']],
  ['a removed decorator', { line: 4, removed: ['@atomic'] }, ['2,1', undefined, '']],
  ['a removed last line', { line: 12, removed: ['    commit()'] }, ['2,1', undefined, '']],
  ['a removed constant after a function', { line: 12, removed: ['LIMIT = 3'] }, ['1,2,3', 'top-level', '']],
  ['a removed constant before a function', { line: 4, removed: ['LIMIT = 3'] }, ['1,2,3', 'top-level', '']],
  ['a constant', { line: 2 }, ['1,2,3', 'top-level', '']],
  ['an import alone', { line: 1, isImport: true }, ['1,2,3', 'top-level', '']],
  ['an import and a function', [{ line: 1, isImport: true }, { line: 10 }], ['1,2', undefined, '']],
])('the cases for %s', (_, edit, expected) => {
  expect(scopeOf(edit)).toEqual(expected);
});

test('every case counts if the startup or only a first request runs a changed function, or a process reads another changed file', () => {
  expect(scopeOf({ line: 21 }, { startup: [RARE] })).toEqual(['1,2,3', 'startup', '']);
  expect(scopeOf({ line: 10 }, { warmSteps: [] })).toEqual(['2,1,3', 'first-use', '']);
  expect(scopeOf({ line: 10 }, { inputs: ['README.md'] })).toEqual(['2,1,3', 'input', '']);
});

test('a brief scan omits many cases of unchanged functions, unless an import has changed, and kills first', () => {
  const cases: ScanCase[] = [...Array(11).fill(CASES[0]), { ...CASES[1]!, kind: 'crash', pass: 2 }];
  const plan = (edits: LineEdit[], mayOmit: boolean) => {
    const change = { commit: '', root: '/', files: [{ path: 'a.py', isManifest: false, edits }], sources: [] };
    const functions = new Map([['a.py', [PAY, LIST]]]);
    const scope = scopeOfChange(
      cases,
      change,
      { functions, inputs: [], startup: [], steps: STEPS, warmSteps: STEPS },
      mayOmit,
    );
    return [scope.cases.length, scope.omitted, scope.cases.at(-1)?.pass];
  };
  expect(plan([{ line: 10 }], true)).toEqual([1, 11, 0]);
  expect(plan([{ line: 10 }], false)).toEqual([12, 0, 0]);
  expect(plan([{ line: 10 }, { line: 1, isImport: true }], true)).toEqual([12, 0, 0]);
});
