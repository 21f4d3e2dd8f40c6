import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import { confinedTo, findModule, findProgram, findSource } from './find-program.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-find-'));
afterAll(() => rmSync(folder, { recursive: true }));

// The layout of a Kubernetes ConfigMap mount, next to a folder whose name starts with the mount's.
const mount = join(folder, 'mount');
for (const each of ['mount/..2026_01_01', 'mount-other']) {
  mkdirSync(join(folder, each), { recursive: true });
  writeFileSync(join(folder, each, 'node.mjs'), '', { mode: 0o755 });
}
symlinkSync('..2026_01_01', join(mount, '..data'));
symlinkSync('..data/node.mjs', join(mount, 'node.mjs'));
symlinkSync('../mount-other/node.mjs', join(mount, 'outside.mjs'));

test.each([
  ['./node.mjs', true],
  ['..data/node.mjs', true],
  ['../mount-other/node.mjs', false],
  ['./outside.mjs', false],
])('in a confined ConfigMap mount, %s is allowed: %s', (name, isAllowed) => {
  const scope = confinedTo(mount);
  const finders = [
    () => findProgram([name], scope),
    () => findSource([name], scope),
    () => findModule('invariants', name, scope),
  ];
  for (const find of finders) {
    expect(attempt<unknown>(find)).toMatchObject(
      isAllowed ? { ok: true } : { failure: { code: 'program/not_allowed' } },
    );
  }
});
