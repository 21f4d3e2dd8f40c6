import { linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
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
