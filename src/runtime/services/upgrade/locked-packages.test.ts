import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { keepsPackages } from './locked-packages.ts';

const LOCK = readFileSync(new URL('../../../../package-lock.json', import.meta.url), 'utf8');

test.each([
  ['a release', '', { version: '99.0.0' }, true],
  ['a further package', 'node_modules/further', { version: '1.0.0' }, true],
  ['an update', 'node_modules/zod', { version: '99.0.0' }, false],
  ['a removal', 'node_modules/zod', undefined, false],
  ['a nested copy, which replaces the shared one', 'node_modules/tsx/node_modules/zod', { version: '1.0.0' }, false],
])('the old packages after %s', (_, path, entry, expected) => {
  const after = JSON.stringify({ packages: { ...JSON.parse(LOCK).packages, [path]: entry } });
  expect(keepsPackages('api/package-lock.json', LOCK, after)).toBe(expected);
});
