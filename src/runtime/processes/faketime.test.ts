import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { faketimeEnvironment } from './faketime.ts';

test('finds the library relative to PATH, including in a multiarch directory', () => {
  const root = mkdtempSync(join(tmpdir(), 'clock-'));
  const folder = join(root, 'lib', 'x86_64-linux-gnu', 'faketime');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'libfaketime.so.1'), '');
  const { LD_PRELOAD: library, FAKETIME: clock } = faketimeEnvironment(4, join(root, 'bin'));
  expect(library).toMatch(/faketime\/libfaketime\.so\.1$/);
  expect(clock).toBe('+0 x4');
  rmSync(root, { recursive: true });
});
