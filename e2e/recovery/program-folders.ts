/**
 * Where the servers' programs are: Debian's packages put them into the system's folders, conda-forge's into an
 * environment of their own, `/opt/NAME/bin`. The system's come first.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { programIn } from '../../src/runtime/runs/find-program.ts';

const ENVIRONMENTS = '/opt';

export const PROGRAM_FOLDERS: readonly string[] = [
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
  ...(existsSync(ENVIRONMENTS) ? readdirSync(ENVIRONMENTS).map((name) => join(ENVIRONMENTS, name, 'bin')) : []),
];

/** The path of a program. Some packages keep theirs in `others`. */
export function findProgram(program: string, others: readonly string[] = []): string | undefined {
  return programIn([...PROGRAM_FOLDERS, ...others], program);
}
