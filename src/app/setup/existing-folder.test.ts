import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import { existingFolder } from './existing-folder.ts';

const FILE = fileURLToPath(import.meta.url);

test.each([
  [`${FILE}.missing`, 'the folder does not exist', 'Create the folder'],
  [`${FILE}/below`, 'the folder does not exist', 'Create the folder'],
  [FILE, 'this is not a folder', 'leave out --files'],
  ['~/logs', 'the folder does not exist', 'absolute path'],
  ['x'.repeat(5_000), 'the folder cannot be read (ENAMETOOLONG)', 'leave out --files'],
])('case %# is rejected with its reason', (path, message, nextStep) => {
  expect(attempt(() => existingFolder(path))).toMatchObject({
    failure: { code: 'input/invalid', message, nextStep: expect.stringContaining(nextStep) },
  });
});
