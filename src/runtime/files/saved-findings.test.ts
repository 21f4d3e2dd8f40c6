import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProject } from '../sweeps/testdata/project.ts';
import { saveFindings } from './saved-findings.ts';

test('only findings of the project are written or removed', () => {
  const root = createProject({ 'shop/app.js': '' });
  const files = {
    'quorate-findings/a.yaml': '',
    'quorate-findings/../b.js': '',
    '../quorate-findings/c.yaml': '',
    'app.js': null,
  };
  expect(saveFindings(join(root, 'shop'), files)).toEqual([]);
  expect(readdirSync(root, { recursive: true, encoding: 'utf8' }).sort()).toEqual([
    'shop',
    'shop/app.js',
    'shop/quorate-findings',
    'shop/quorate-findings/a.yaml',
  ]);
});

test('a failed write gives its cause', () => {
  const folder = createProject({ 'quorate-findings': '' });
  expect(saveFindings(folder, { 'quorate-findings/a.yaml': '' })).toEqual([expect.stringContaining('not a directory')]);
});
