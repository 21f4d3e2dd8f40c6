import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import { existingFolder } from './existing-folder.ts';

const FILE = fileURLToPath(import.meta.url);

test.each([
  [`${FILE}.missing`, 'the directory does not exist', 'Create the directory'],
  [`${FILE}/below`, 'the directory does not exist', 'Create the directory'],
  [FILE, 'the path is not a directory', 'omit --files'],
  ['~/logs', 'the directory does not exist', 'absolute path'],
  ['x'.repeat(5_000), 'the directory cannot be read (ENAMETOOLONG)', 'omit --files'],
])('case %# is rejected with its reason', (path, message, nextStep) => {
  expect(attempt(() => existingFolder(path))).toMatchObject({
    failure: { code: 'input/invalid', message, nextStep: expect.stringContaining(nextStep) },
  });
});
