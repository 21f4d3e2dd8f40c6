import {
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { DAMAGE_KINDS } from '../../../kernel/disks.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { damageFolder } from './damage-folder.ts';

const root = mkdtempSync(join(tmpdir(), 'damage-'));
const PREALLOCATED = Buffer.concat([Buffer.alloc(100, 'r'), Buffer.alloc(2 << 20)]);

afterAll(() => rmSync(root, { recursive: true, force: true }));

function folderWithLog(): { folder: string; log: string } {
  const folder = mkdtempSync(join(root, 'data-'));
  mkdirSync(join(folder, 'wal'));
  writeFileSync(join(folder, 'wal', 'log'), PREALLOCATED);
  writeFileSync(join(folder, 'lock'), '');
  return { folder, log: join(folder, 'wal', 'log') };
}

test.each([1, 2, 3])('truncate and corrupt hit the used part of a preallocated file, with seed %i', (seed) => {
  const cut = folderWithLog();
  const description = damageFolder(cut.folder, 'truncate', createPrng(seed));
  const { length } = readFileSync(cut.log);
  expect(length).toBeLessThan(100);
  expect(description).toBe(`${join('wal', 'log')} cut from 100 to ${length} bytes`);

  const flipped = folderWithLog();
  damageFolder(flipped.folder, 'corrupt', createPrng(seed));
  const changes = [...readFileSync(flipped.log).subarray(0, 100)].map((byte) => byte ^ 'r'.charCodeAt(0));
  expect(changes.filter((bits) => bits !== 0).map((bits) => Number.isInteger(Math.log2(bits)))).toEqual([true]);
});

test('wipe empties the folder', () => {
  const { folder } = folderWithLog();
  expect(damageFolder(folder, 'wipe', createPrng(1))).toBe('2 files deleted');
  expect(readdirSync(folder)).toEqual([]);
});

test.each(DAMAGE_KINDS)('%s does not follow links out of the folder', (kind) => {
  const outside = folderWithLog();
  const folder = mkdtempSync(join(root, 'links-'));
  symlinkSync(outside.folder, join(folder, 'folder'));
  symlinkSync(outside.log, join(folder, 'symbolic'));
  linkSync(outside.log, join(folder, 'hard'));
  expect(damageFolder(folder, kind, createPrng(1))).toBeUndefined();
  expect(readFileSync(outside.log).equals(PREALLOCATED)).toBe(true);
});
