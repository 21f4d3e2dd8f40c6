import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { neverRan } from '../../../kernel/code-coverage.ts';
import { directoryWith, launchOf, load, run } from './testdata/run-python.ts';

const STORE = `"""A store."""
from __future__ import annotations
class Store:
    def get(self, key):
        """Returns a value."""
        for each in range(3):
            if each == key:
                break
            elif each > 5:
                print("large")
        else:
            return None
        try:
            return key
        except KeyError:
            print("missing")
        finally:
            print(__doc__, self.get.__doc__)
        return 0
    async def compact(self):
        def inner():
            return 1
    def abstract(self): ...
`;

test("the statements that ran in a killed process are those that Python's trace module counts", async () => {
  const main =
    '#!/usr/bin/env python3\nimport json, sys, store\nprint(store.Store().get(1), flush=True)\nsys.stdin.read()';
  const directory = directoryWith({ 'main.py': main, 'store.py': STORE });
  const sandbox = await load(launchOf([join(directory, 'main.py')], directory));
  expect(run(sandbox)).toEqual({ stdout: ['A store. Returns a value.', '1'], stderr: [], steps: 1 });
  const files = sandbox.takeCoverage?.() ?? [];
  expect(files.map(({ path }) => path)).toEqual([join(directory, 'main.py'), join(directory, 'store.py')]);
  expect(neverRan(files).map(({ name, line }) => `${name}:${line}`)).toEqual([
    'Store.compact:20',
    'except KeyError in Store.get:15',
  ]);

  execFileSync('python3', ['-m', 'trace', '--count', '-C', 'counts', join(directory, 'main.py')], {
    cwd: directory,
    input: '',
  });
  const counts = readFileSync(join(directory, 'counts/store.cover'), 'utf8').split('\n');
  const expected = counts.flatMap((text, index) => (index >= 2 && /^ *\d+:/.test(text) ? index + 1 : []));
  const lines = files[1]?.sites.flatMap((site, index) => (files[1]?.ran[index] === 1 ? site.lines : []));
  expect(new Set(lines)).toEqual(new Set(expected));
  expect(sandbox.takeCoverage?.()).toEqual([]);
});
