import fs, { linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { createTextFiles } from './text-files.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-folder-'));
afterAll(() => rmSync(root, { recursive: true }));

test('links do not duplicate files, escape the allowed directory or break the listing', () => {
  const inside = join(root, 'logs');
  const outside = join(root, 'private');
  for (const folder of [inside, join(inside, 'old'), outside]) mkdirSync(folder);
  for (const file of [join(inside, 'n1.log'), join(inside, 'old/n2.log'), join(outside, 'secret.log')]) {
    writeFileSync(file, file);
  }
  symlinkSync('n1.log', join(inside, 'current.log'));
  linkSync(join(inside, 'n1.log'), join(inside, 'n1-again.log'));
  symlinkSync('.', join(inside, 'itself'));
  symlinkSync('..', join(inside, 'above'));
  symlinkSync(outside, join(inside, 'archive'));
  symlinkSync(join(outside, 'secret.log'), join(inside, 'secret.log'));
  symlinkSync('gone.log', join(inside, 'broken.log'));
  expect(createTextFiles([inside]).list(inside)).toEqual([join(inside, 'n1-again.log'), join(inside, 'old/n2.log')]);
  expect(createTextFiles([root]).list(inside)).toContain(join(inside, 'secret.log'));
});

test.each([
  ['exceed 2^53, as on NTFS', (index: number) => (40n << 48n) + BigInt(index)],
  ['are all 0', () => 0n],
])('lists every file if the ids %s', (_, idOf) => {
  const folder = fs.realpathSync(mkdtempSync(join(root, 'ids-')));
  const files = ['a', 'b', 'c'].map((name) => join(folder, name));
  for (const file of files) writeFileSync(file, '');
  const { statSync } = fs;
  const spy = vi.spyOn(fs, 'statSync').mockImplementation((path, options) => {
    const id = idOf(files.indexOf(String(path)));
    return Object.assign(statSync(path), { ino: options?.bigint ? id : Number(id) });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  expect(createTextFiles([folder]).list(folder)).toEqual(files);
});
