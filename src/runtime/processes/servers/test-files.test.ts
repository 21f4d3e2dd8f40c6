/** The files and programs that a confined call may use. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { confinedTo } from '../../files/find-program.ts';
import { prepareLaunch } from './launch.ts';
import { createTestFiles } from './test-files.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-test-files-'));
const allowed = join(root, 'allowed');
const directory = join(allowed, 'kv');
mkdirSync(directory, { recursive: true });
writeFileSync(join(directory, 'quorate.yaml'), 'server: ./kv\n');
writeFileSync(join(directory, 'kv'), '#!/bin/sh\n', { mode: 0o755 });
writeFileSync(join(directory, 'broken.yaml'), 'nodes: 3\nserver: {host} x\n');
writeFileSync(join(root, 'outside'), 'a: 1\n', { mode: 0o755 });
symlinkSync(join(root, 'outside'), join(directory, 'link'));
afterAll(() => rmSync(root, { recursive: true }));

const scope = confinedTo(allowed, ['redis']);

test('reads a test file in the allowed folder, and reports the line of a syntax error', async () => {
  const files = createTestFiles(scope);
  expect(await files.readTestFile({ file: 'kv' })).toMatchObject({ directory, document: { server: './kv' } });
  await expect(files.readTestFile({ file: 'kv/broken.yaml' })).rejects.toThrow('not valid YAML: line 2');
});

test.each(['../../outside', 'link', join(root, 'outside')])('%s is neither read nor started', (path) => {
  const files = createTestFiles(scope);
  expect(() => files.readTestFile({ file: join('kv', path) })).toThrow('program/not_allowed');
  expect(() => files.readTemplate(directory, path)).toThrow('program/not_allowed');
  expect(() => prepareLaunch([path], { directory }, scope, false)).toThrow('program/not_allowed');
});

test("a test file starts programs beside it, and none from PATH or from the file's own path", () => {
  expect(prepareLaunch(['./kv'], { directory }, scope, false).command).toEqual([join(directory, 'kv')]);
  for (const name of ['sh', 'outside'])
    expect(() => prepareLaunch([name], { directory, path: [root] }, scope, false)).toThrow('program/not_allowed');
});

test('only the recipes that the operator allowed are read and trusted', async () => {
  const files = createTestFiles(scope);
  expect(() => files.readTestFile({ store: 'etcd' })).toThrow('the operator has not allowed this recipe');
  expect(() => files.readTestFile({ store: '../server' })).toThrow('there is no recipe');
  const recipe = await files.readTestFile({ store: 'redis' });
  expect([files.isRecipe(recipe.directory), files.isRecipe(directory)]).toEqual([true, false]);
});

test('path finds the highest version first', () => {
  for (const version of ['9', '15']) {
    mkdirSync(join(root, 'lib', version, 'bin'), { recursive: true });
    writeFileSync(join(root, 'lib', version, 'bin/db'), '', { mode: 0o755 });
  }
  const open = { directory, isConfined: false, path: '' };
  expect(prepareLaunch(['db'], { path: [`${root}/lib/*/bin`] }, open, false).command).toEqual([
    `${root}/lib/15/bin/db`,
  ]);
});
