import { join } from 'node:path';
import { expect, test } from 'vitest';
import { NO_PROGRAMS } from '../programs/no-programs.ts';
import { createProject, writeFiles } from '../sweeps/testdata/project.ts';
import { currentDigest, InputRecorder, type InputSources } from './input-files.ts';
import { createTextFiles } from './text-files.ts';

const FILES = {
  'app/package.json': '{}',
  'app/bin/node.ts': '',
  'app/lib/log.ts': '',
  'app/node_modules/library/index.js': '',
  'app/result.json': '',
  'checks/invariants.ts': '',
  'other/node.py': '',
};

async function recordInputs(sources: InputSources, command: readonly string[], invariants?: string) {
  const recorder = new InputRecorder(sources);
  const opening = recorder.watch(NO_PROGRAMS).openSimulator({ toolName: 'test', command, invariants });
  await opening.catch(() => {});
  return recorder.inputs();
}

test.each([
  ['app/bin/node.ts', true],
  ['app/lib/log.ts', true],
  ['app/lib/new.ts', true],
  ['app/package.json', true],
  ['checks/invariants.ts', true],
  ['checks/helper.ts', true],
  ['app/node_modules/library/index.js', false],
  ['app/result.json', false],
  ['other/node.py', false],
])('whether writing %s changes the inputs of a simulation: %s', async (name, isChanged) => {
  const sources = { files: createTextFiles([]), programsDirectory: createProject(FILES) };
  const inputs = await recordInputs(sources, ['tsx', 'app/bin/node.ts'], 'checks/invariants.ts');
  writeFiles(sources.programsDirectory, { [name]: 'edited' });
  expect(inputs.some((input) => currentDigest(input, sources) !== input.digest)).toBe(isChanged);
});

test('a confined call reveals no digest of a file outside its directory', async () => {
  const programsDirectory = join(createProject(FILES), 'app');
  const sources = { files: createTextFiles([]), programsDirectory, isConfined: true };
  const inputs = await recordInputs(sources, ['../other/node.py', '../checks/invariants.ts', '../other']);
  expect(inputs).toEqual([{ kind: 'program', path: '../other/node.py', digest: 'no file' }]);
});
