/** Reads a file that a service's test file refers to, such as an upload. */
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { isAllowed, isFile, type ProgramScope } from '../files/find-program.ts';
import { ownInputs } from '../files/own-inputs.ts';

const FILE_BYTES_MAX = 100_000_000;

export function readInputFile(directory: string, name: string, field: string, scope: ProgramScope): Uint8Array {
  const path = resolve(scope.directory, directory, name);
  const details = {
    path: `field ${field}`,
    received: renderReceived(name),
    expected: `a file of at most ${FILE_BYTES_MAX / 1e6} MB`,
    nextStep: `Give its path relative to ${directory}.`,
  };
  if (scope.isConfined && !(isFile(path) && isAllowed(path, scope)))
    fail('program/not_allowed', {
      ...details,
      message: 'the file must exist in the directory that the operator allowed',
    });
  const failUnreadable = (reason: string): never =>
    fail('file/unreadable', { ...details, message: `the file ${reason}` });
  if (!isFile(path)) return failUnreadable('does not exist');
  if (statSync(path).size > FILE_BYTES_MAX) return failUnreadable('is too large');
  ownInputs.add(path);
  try {
    return readFileSync(path);
  } catch (error) {
    return failUnreadable(`cannot be read (${(error as NodeJS.ErrnoException).code})`);
  }
}
