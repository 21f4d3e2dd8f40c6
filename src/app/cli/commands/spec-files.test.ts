import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runQuorate } from './testdata/run-quorate.ts';

const base = mkdtempSync(join(tmpdir(), 'quorate-spec-'));
afterAll(() => rmSync(base, { recursive: true }));

const FILES = {
  'Count.tla': '---- MODULE Count ----\nEXTENDS Steps\nSmall == n < 2\n====',
  'Steps.tla':
    "---- MODULE Steps ----\nEXTENDS Naturals\nCONSTANT N\nVARIABLE n\nSpec == n = 0 /\\ [][n' = (n + 1) % N]_n\n====",
  'Count.cfg': 'SPECIFICATION Spec INVARIANT Small CONSTANT N = 3',
};
const original = join(base, 'original');
mkdirSync(original);
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(original, name), text);

/** A folder with copies of some files, and links to others under new names. */
function folderWith(copies: readonly (keyof typeof FILES)[], links: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(base, 'case-'));
  for (const name of copies) writeFileSync(join(folder, name), FILES[name]);
  for (const [name, target] of Object.entries(links)) symlinkSync(join(original, target), join(folder, name));
  return folder;
}

async function expectViolation(...args: string[]): Promise<void> {
  const { exitCode, out, err } = await runQuorate(['spec', ...args]);
  expect(exitCode, err).toBe(1);
  expect(out).toContain('Small');
}

it('follows a link to a module, and finds the files next to its target', async () => {
  await expectViolation(join(folderWith([], { 'Link.tla': 'Count.tla' }), 'Link.tla'));
});

it('follows links next to the module', async () => {
  const folder = folderWith(['Count.tla'], { 'Count.cfg': 'Count.cfg', 'Steps.tla': 'Steps.tla' });
  await expectViolation(join(folder, 'Count.tla'));
});

it('follows a link given as --config, whatever its name', async () => {
  const folder = folderWith(['Count.tla', 'Steps.tla'], { model: 'Count.cfg' });
  await expectViolation(join(folder, 'Count.tla'), '--config', join(folder, 'model'));
});

it('rejects a configuration that is a broken link', async () => {
  const folder = folderWith(['Count.tla', 'Steps.tla'], { 'Count.cfg': 'missing' });
  const { exitCode, err } = await runQuorate(['spec', join(folder, 'Count.tla'), '--constant', 'N=3']);
  expect([exitCode, err]).toEqual([2, expect.stringContaining('Count.cfg')]);
});

it('reports a duplicate constant and a diagram that was not written', async () => {
  const flags = ['--constant', 'N=3', '--constant', 'N=2', '--svg', join(base, 'trace.svg'), '--json'];
  const { exitCode, out } = await runQuorate(['spec', join(original, 'Count.tla'), ...flags]);
  expect(exitCode).toBe(0);
  expect(out).toMatch(/--constant N is given more than once.*trace\.svg was not written/);
});
