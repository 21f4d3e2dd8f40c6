import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { createProject, writeFiles } from '../../src/runtime/sweeps/testdata/project.ts';
import { readChanges, testsOfChanges } from './changed-folders.ts';
import { readHistory } from './history.ts';

const long = (...stems: string[]) => stems.map((stem) => `${stem}.long.test.ts`);
const TESTS = long(
  'tools/a/far/z',
  'tools/a/x',
  'tools/a/y',
  'tools/b/x',
  'tools/all',
  'src/engines/e/x',
  'src/engines/f/x',
);

test.each([
  [[['tools/a/y.ts']], ['tools/a/y', 'tools/a/x', 'tools/a/far/z']],
  [[['tools/a/y.ts', 'tools/b/testdata/in.log']], ['tools/a/y', 'tools/b/x', 'tools/a/x', 'tools/a/far/z']],
  [
    [['tools/a/x.ts'], ['tools/b/x.ts']],
    ['tools/a/x', 'tools/a/y', 'tools/a/far/z', 'tools/b/x'],
  ],
  [[['src/engines/e/deep/code.c']], ['src/engines/e/x']],
  [[['tools/index.ts']], ['tools/all']],
  [[['README.md']], []],
])('the changes %j select %j', (changes, expected) => {
  expect(testsOfChanges(changes, TESTS)).toEqual(long(...expected));
});

test('a branch is one change, and so is each commit of a clean main; the history follows renames', () => {
  const root = createProject();
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], { cwd: root });
  const commit = (name: string) => {
    writeFiles(root, { [name]: 'old' });
    git('add', '.');
    git('commit', '-qm', name);
  };
  git('init', '-q');
  commit('a');
  commit('b');
  expect(readChanges(root)).toEqual([['b'], ['a']]);
  git('update-ref', 'refs/remotes/origin/main', 'HEAD');
  commit('c');
  commit('d');
  writeFiles(root, { a: 'new', e: '' });
  expect(readChanges(root)).toEqual([['a', 'e', 'd', 'c']]);
  commit('f');
  git('mv', 'f', 'g');
  git('commit', '-qm', 'rename');
  expect(readHistory(root).slice(0, 2)).toEqual([['g'], ['a', 'e', 'g']]);
});

test('a test that changed with a file follows its own test, in whatever folder', () => {
  const history = [['tools/a/y.ts', ...long('tools/b/x')], long('tools/all')];
  expect(testsOfChanges([['tools/a/y.ts']], TESTS, history)).toEqual(
    long('tools/a/y', 'tools/b/x', 'tools/a/x', 'tools/a/far/z'),
  );
});
