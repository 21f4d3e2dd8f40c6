import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createProject } from '../../sweeps/testdata/project.ts';
import { outlineOf } from './python-outline.ts';
import { areSharedWith, areUnchanged, FileTrace, signaturesOf } from './traced-files.ts';

test('a recording or a saved finding does not invalidate a migration that listed the project', () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-project-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const trace = new FileTrace({ command: ['migrate'], directory, env: { PATH: '/usr/bin' } });
  trace.onFile(directory, false, true);
  const { inputs } = trace.finish('/elsewhere/tmp')!;
  mkdirSync(join(directory, 'quorate-findings'));
  for (const name of ['quorate-recording.har', 'quorate-scenario-1a.yaml']) writeFileSync(join(directory, name), '');
  expect(areUnchanged(inputs)).toBe(true);
  writeFileSync(join(directory, '0002.sql'), '');
  expect(areUnchanged(inputs)).toBe(false);
});

test.runIf(process.platform === 'linux')('the control socket of a server invalidates nothing', async () => {
  const path = join(createProject(), 'ctl');
  const inputs = signaturesOf([path]);
  const server = createServer().listen(path);
  await once(server, 'listening');
  expect.soft(areUnchanged(inputs)).toBe(true);
  await once(server.close(), 'close');
  writeFileSync(path, '');
  expect(areUnchanged(inputs)).toBe(false);
});

const FILES = { 'models.py': 'N = 1\ndef view():\n  pass\n', 'seed.sql': '', 'views.py': '' };

test.each([
  ['views.py', 'other', true],
  ['models.py', 'N = 1\ndef view():\n  return 1\n', true],
  ['models.py', 'N = 2\ndef view():\n  pass\n', false],
  ['seed.sql', 'other', false],
  ['removed.sql', '', false],
  ['NOTES.md', '', true],
])('whether a revision with another %s shares the migration', (name, text, isShared) => {
  const [newRoot, root] = [createProject(FILES), createProject({ ...FILES, [name]: text })];
  const outline = outlineOf(join(newRoot, 'models.py'), [{ name: 'view', from: 2, to: 3, body: [3, 2] }]);
  const inputs = [
    [`${newRoot}/`, ''],
    [join(newRoot, 'seed.sql'), ''],
    [join(newRoot, 'models.py'), '', outline],
  ] as const;
  expect(areSharedWith(inputs, { directory: root, root, newRoot, changedFiles: [name] })).toBe(isShared);
});
