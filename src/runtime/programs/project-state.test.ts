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
  const read = (): string | undefined =>
    projectState(join(root, 'test'), [join(root, 'test/report.xml')]).code('repository');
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
  const outside = join(createProject({ 'lib.js': 'new' }), 'lib.js');
  expect(started.findChanged(started.dependencies([outside])!)).toBe(outside);
  expect(started.code('project')).not.toBe(projectState(root, []).code('project'));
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

test('the scope of a repository includes a sibling package', () => {
  const root = createProject({ '.git/HEAD': '', 'api/package.json': '{}', 'lib/a.js': 'old' });
  const read = () => (['project', 'repository'] as const).map(projectState(join(root, 'api'), []).code);
  const [project, repository] = read();
  writeFiles(root, { 'lib/a.js': 'new' });
  expect(read()[0]).toBe(project);
  expect(read()[1]).not.toBe(repository);
});

test.each([
  ['lib/used.js', 'lib/used.js'],
  ['lib/override.js', 'lib/override.js'],
  ['plugins/b.js', 'plugins/'],
  ['lib/unused.js', undefined],
])('writing %s changes the dependency %s, also of an earlier call', (name, changed) => {
  const root = createProject({ 'api/quorate.yaml': '', 'lib/used.js': '', 'plugins/a.js': '' });
  const state = projectState(join(root, 'api'), []);
  const earlier = state.dependencies(['lib/used.js', 'lib/override.js', 'plugins/'].map((path) => join(root, path)));
  writeFiles(root, { [name]: 'new' });
  expect(state.findChanged(state.dependencies([], earlier)!)).toBe(changed && join(root, changed));
});
