import { describe, expect, it } from 'vitest';
import { loadInvariantFile } from './invariants.ts';
import { type Files, writeProgram } from './testdata/driver.ts';

function load(files: Files): ReturnType<typeof loadInvariantFile> {
  return loadInvariantFile(writeProgram(files).command[0] ?? '');
}

describe('loadInvariantFile', () => {
  it.each<Files>([
    {
      'a.ts': `import assert from 'node:assert'; import { seen } from './seen';
        export function onMessage(message: number): number { assert.ok(message); return seen.push(message); }`,
      'seen.ts': 'export const seen: number[] = [];',
    },
    { 'a.mjs': 'export default { count: 0, onMessage() { return ++this.count; } };' },
    { 'a.cjs': `exports.onMessage = () => (count = typeof count === 'number' ? count + 1 : 1);` },
  ])('resets the variables of file %# at each evaluation', async (files) => {
    const evaluate = await load(files);
    const [first, second] = [evaluate(), evaluate()];
    expect([first, first, second].map((hooks) => hooks.onMessage?.(1, {}))).toEqual([1, 2, 1]);
  });

  it.each([
    ['export function check() {}', 'exports no hook'],
    ['export default { onMesage() {} };', 'did you mean onMessage?'],
    ['export const onState = 1;', 'onState is not a function'],
    ['export function onState( {', 'cannot be compiled'],
    ['await 1; export function onState() {}', 'top-level await'],
    [`import './missing.js';`, 'Cannot find module'],
  ])('rejects %s', async (source, message) => {
    await expect(load({ 'a.ts': source })).rejects.toMatchObject({
      failure: { code: 'input/invalid', path: 'invariants', message: expect.stringContaining(message) },
    });
  });

  it('rejects a missing file', async () => {
    await expect(loadInvariantFile('missing.ts')).rejects.toThrow('input/invalid: the invariant file does not exist');
  });
});
