/** The folders to search for server programs: first the system folders (Debian), then `/opt/NAME/bin` (conda-forge). */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { findExecutable } from '../../src/runtime/files/find-program.ts';

const ENVIRONMENTS = '/opt';

export const PROGRAM_FOLDERS: readonly string[] = [
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
  ...(existsSync(ENVIRONMENTS) ? readdirSync(ENVIRONMENTS).map((name) => join(ENVIRONMENTS, name, 'bin')) : []),
];

/** Returns the path of a program. `others` are additional folders to search. */
export function findProgram(program: string, others: readonly string[] = []): string | undefined {
  return findExecutable([...PROGRAM_FOLDERS, ...others], program);
}
