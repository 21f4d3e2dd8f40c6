/** Validates the directories of `--files` and `--run`, for both `quorate serve` and `quorate setup`. */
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
    expected: `an existing directory with ${contents}`,
    nextStep: path.startsWith('~')
      ? 'Only a shell expands "~"; use an absolute path.'
      : `Create the directory, specify another (e.g. ${flag} .), or omit ${flag}.`,
  });
}

function problemWith(path: string): string | undefined {
  try {
    return statSync(path).isDirectory() ? undefined : 'the path is not a directory';
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' || code === 'ENOTDIR'
      ? 'the directory does not exist'
      : `the directory cannot be read (${code})`;
  }
}
