import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { codeFingerprint } from './code-fingerprint.ts';

test.each([
  ['app/src/main.py', true],
  ['app/.env', true],
  ['app/node_modules/pg/index.js', true],
  ['linked/library.js', true],
  ['node_modules/pg/index.js', true],
  ['app/server.log', false],
  ['app/src/__pycache__/main.pyc', false],
  ['app/report.html', false],
])('writing %s changes the fingerprint: %s', (name, isCode) => {
  const root = mkdtempSync(join(tmpdir(), 'fingerprint-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  write('app/src/main.py', 'a');
  symlinkSync('../linked', join(root, 'app/library'));
  symlinkSync('.', join(root, 'app/cycle'));
  const read = (): string | undefined => codeFingerprint(join(root, 'app'), (path) => path.endsWith('report.html'));
  const before = read();
  write(name, 'b');
  expect(read() !== before).toBe(isCode);
});
