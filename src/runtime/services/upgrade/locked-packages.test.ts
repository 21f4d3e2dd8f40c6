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

test.each([
  ['node_modules/vitest', true],
  ['node_modules/zod', false],
])('beside a production package, an update of %s keeps the packages: %s', (path, expected) => {
  const packages = {
    ...JSON.parse(LOCK).packages,
    '': { dependencies: { zod: '4' } },
    'node_modules/zod': { version: '4.0.0' },
  };
  const after = { ...packages, [path]: { ...packages[path], version: '99.0.0' } };
  expect(keepsPackages('package-lock.json', JSON.stringify({ packages }), JSON.stringify({ packages: after }))).toBe(
    expected,
  );
});

test.each([
  [{ scripts: { lint: 'eslint .' }, devDependencies: { eslint: '9' } }, true],
  [{ dependencies: { pg: '8', zod: '4' } }, true],
  [{ dependencies: { pg: '9' } }, false],
  [{ overrides: { 'pg-pool': '3' } }, false],
])('a manifest with %j keeps the packages: %s', (change, expected) => {
  const before = { dependencies: { pg: '8' }, devDependencies: { eslint: '8' } };
  expect(keepsPackages('package.json', JSON.stringify(before), JSON.stringify({ ...before, ...change }))).toBe(
    expected,
  );
});

test.each([
  ['uv.lock', 'iniconfig', true],
  ['uv.lock', 'packaging', false],
  ['poetry.lock', 'iniconfig', true],
  ['poetry.lock', 'packaging', false],
])('%s after an update of %s keeps the packages: %s', (name, updated, expected) => {
  // The project needs gunicorn, and pytest for development. Both need packaging.
  const before = readFileSync(new URL(`testdata/${name}.txt`, import.meta.url), 'utf8');
  const after = before.replace(`name = "${updated}"\nversion = "`, '$&9');
  expect(after).not.toBe(before);
  expect(keepsPackages(name, before, after)).toBe(expected);
});
