/**
 * The Desktop bundle runs on Node 24. These tests search the shipped code for the names that the current Node has and
 * Node 24.0.0 lacks. They do not see a new option of an old function; `npm run e2e` runs the bundle on Node 24.
 */
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { builtProgram } from './testdata/built-program.ts';

type Api = ReadonlyMap<string, readonly string[]>;

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const parseApi = (json: string): Api =>
  new Map(Object.entries<string>(JSON.parse(json)).map(([owner, names]) => [owner, names.split(' ')]));

const old = parseApi(readFileSync(pathOf('testdata/node-24-api.json'), 'utf8'));
const current = parseApi(
  execFileSync(process.execPath, ['--no-warnings', pathOf('testdata/node-api.mjs')], { encoding: 'utf8' }),
);
const sources = readFiles(pathOf('../..'), '{src,tools}/**/*.ts');
const shipped = readFiles(await builtProgram(), 'lib/*.mjs');

function readFiles(cwd: string, pattern: string): Map<string, string> {
  const paths = globSync(pattern, { cwd, exclude: ['**/testdata/**', '**/*.test.ts', '**/browser/**'] });
  return new Map(paths.map((path) => [path, readFileSync(join(cwd, path), 'utf8')]));
}

/** A new method counts only if no old class has one of its name. */
function newGlobalsPattern(): RegExp {
  const oldNames = new Set([...old.values()].flat());
  const patterns = [...current].flatMap(([owner, names]) => {
    const added = owner.startsWith('node:') ? [] : names.filter((name) => old.get(owner)?.includes(name) === false);
    if (owner === 'globalThis') return added.map((name) => `(?<![\\w.])${name}(?=\\.\\w|\\()`);
    if (!owner.endsWith('.prototype')) return added.map((name) => `\\b${owner}\\.${name}\\b`);
    return added.filter((name) => !oldNames.has(name)).map((name) => `(?<=\\.)${name}(?=\\()`);
  });
  return new RegExp(patterns.join('|'), 'g');
}

/** The build turns most imports into `require` calls, so the sources are searched too. */
test('the shipped code imports only what Node 24 exports', () => {
  const imports = [...sources.values(), ...shipped.values()].flatMap((code) =>
    [
      ...code.matchAll(/\bimport\s*(?:\w+,?\s*)?(?:\{([^}]*)\}|\*\s*as \w+)?\s*from\s*["'](?:node:)?([\w/]+)["']/g),
    ].flatMap(([, list = '', module = '']) =>
      list.split(',').map((each) => ({ module: `node:${module}`, name: each.trim().split(' ')[0] ?? '' })),
    ),
  );
  expect(imports).toContainEqual({ module: 'node:fs', name: 'readFileSync' });
  const isIn = (api: Api, { module, name }: (typeof imports)[number]): boolean =>
    api.get(module)?.some((exported) => name === '' || name === exported) === true;
  expect(imports.filter((each) => isIn(current, each) && !isIn(old, each))).toEqual([]);
});

test('our own code uses a newer global or method only where Node 24 does not reach it', () => {
  const pattern = newGlobalsPattern();
  const uses = [...sources].flatMap(([path, code]) =>
    [...new Set(code.match(pattern))].map((name) => `${path}: ${name}`),
  );
  // A sandbox creates only the globals that the running Node has.
  expect(uses.sort()).toEqual([
    'src/runtime/sandboxes/javascript/builtins/clocks.ts: Temporal',
    'src/runtime/sandboxes/javascript/user-module.ts: Temporal',
  ]);
});

test('the bundled packages use no newer global or method, except after a feature test or as their own name', () => {
  const pattern = newGlobalsPattern();
  const names = new Set([...shipped.values()].flatMap((code) => code.match(pattern) ?? []));
  expect([...names].sort()).toEqual([
    // smol-toml, only without its default `useLegacyDate`.
    'Temporal',
    // jose, after a feature test.
    'Uint8Array.fromBase64',
    'getPublicKey',
    // Methods of bson. jose tests for `toBase64`.
    'setFromHex',
    'toBase64',
    'toHex',
  ]);
});
