import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createProject, type Files, writeFiles } from '../sweeps/testdata/project.ts';
import { projectState } from './project-state.ts';

test.each<[string, Files, boolean]>([
  ['test/.env', {}, true],
  ['test/report.xml', {}, false],
  ['test/quorate-scenario-1a2b.yaml', {}, false],
  ['app.js', { 'package.json': '{}' }, false],
  ['app.js', { 'package.json': '{}', '.git/HEAD': '' }, true],
  ['app.js', { 'test/quorate.yaml': 'service: node ../app.js' }, true],
  ['app.js', { 'test/quorate.yaml': 'service: cd .. && npm start' }, true],
])('writing %s beside %j changes the code: %s', (name, files, isChanged) => {
  const root = createProject({ 'test/quorate.yaml': '', ...files });
  const read = (): string | undefined => projectState(join(root, 'test'), [join(root, 'test/report.xml')]).code();
  const before = read();
  writeFiles(root, { [name]: 'new' });
  expect(read() !== before).toBe(isChanged);
});

test('an edit between the start of a search and its first checkpoint counts as a change', () => {
  const root = createProject();
  const clock = vi.spyOn(Date, 'now').mockReturnValue(0);
  const started = projectState(root, []);
  clock.mockRestore();
  writeFiles(root, { 'app.js': 'new' });
  expect(started.code()).not.toBe(projectState(root, []).code());
});

test.each([
  ['FEATURE_FLAG', true],
  ['SSH_TTY', false],
])('setting %s changes the environment: %s', (name, isChanged) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const before = projectState('.', []).environment;
  vi.stubEnv(name, 'new');
  expect(projectState('.', []).environment !== before).toBe(isChanged);
});
