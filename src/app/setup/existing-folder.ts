/**
 * The folders of `--files` and `--run`, which `quorate serve` reads and `quorate setup` writes down.
 */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { fail } from '../../kernel/failure.ts';

export function existingFolder(path: string, flag = '--files'): string {
  const problem = problemWith(path);
  if (problem === undefined) return resolve(path);
  const contents = flag === '--run' ? 'the programs to test' : 'your logs, histories or specifications';
  return fail('input/invalid', {
    message: problem,
    path: flag,
    received: JSON.stringify(path.slice(0, 200)),
    expected: `an existing folder with ${contents}`,
    nextStep: path.startsWith('~')
      ? 'Only a shell expands "~": give the absolute path.'
      : `Create the folder, name another one (e.g. ${flag} .), or leave out ${flag}.`,
  });
}

function problemWith(path: string): string | undefined {
  try {
    return statSync(path).isDirectory() ? undefined : 'this is not a folder';
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' || code === 'ENOTDIR'
      ? 'the folder does not exist'
      : `the folder cannot be read (${code})`;
  }
}
