/** Resolves a command to an executable, and reports problems before anything is started. */
import { accessSync, constants, realpathSync, statSync } from 'node:fs';
import { delimiter, join, relative, resolve, sep } from 'node:path';
import { fail } from '../../kernel/failure.ts';

export interface ProgramScope {
  /** Base for relative paths, and the working directory of the programs. */
  readonly directory: string;
  /** Whether only files inside `directory` may be started. */
  readonly isConfined: boolean;
  /** Search path for system commands, in PATH format. */
  readonly path: string;
  /** The caller's timeout; absent on the command line. */
  readonly timeLimitMs?: number;
}

/** The server times out a call after 50 s. */
const SERVER_TIME_LIMIT_MS = 45_000;

/** A scope that allows only programs inside `directory`. */
export function confinedTo(directory: string): ProgramScope {
  return { directory, isConfined: true, path: '', timeLimitMs: SERVER_TIME_LIMIT_MS };
}

/** Returns the command with its executable resolved to a full path. */
export function findProgram([name = '', ...args]: readonly string[], scope: ProgramScope): readonly string[] {
  const withNul = [name, ...args].find((word) => word.includes('\0'));
  if (withNul !== undefined) failOnNul(withNul);
  const localPath = resolve(scope.directory, name);
  if (isFile(localPath)) {
    if (scope.isConfined && !isInside(realpathSync(localPath), realpathSync(scope.directory))) failOutsideScope(name);
    if (!isExecutable(localPath)) failNotExecutable(name);
    return [localPath, ...args];
  }
  if (scope.isConfined) return failOutsideScope(name);
  const folders = name.includes(sep) ? [] : scope.path.split(delimiter);
  const found = findExecutable(folders, name);
  return found === undefined ? failNotFound(name) : [found, ...args];
}

/** Returns the path of the first executable with this name in `folders`. */
export function findExecutable(folders: readonly string[], name: string): string | undefined {
  const files = folders.filter((folder) => folder !== '').map((folder) => join(folder, name));
  return files.find((file) => isFile(file) && isExecutable(file));
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    // Also covers ENOTDIR, ENAMETOOLONG and ELOOP.
    return false;
  }
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function isInside(path: string, folder: string): boolean {
  return !relative(folder, path).startsWith('..');
}

const REPORTED_NAME_LENGTH_MAX = 200;

function received(name: string): string {
  return JSON.stringify(name.slice(0, REPORTED_NAME_LENGTH_MAX));
}

function failOnNul(word: string): never {
  return fail('input/invalid', {
    message: 'a command cannot contain a NUL character',
    path: 'program',
    received: received(word),
    expected: 'arguments without \\u0000',
    nextStep: 'Remove the character, e.g. ["./node.py","--verbose"].',
  });
}

function failOutsideScope(name: string): never {
  return fail('program/not_allowed', {
    message: 'only programs in the directory that the operator allowed may be started',
    path: 'program',
    received: received(name),
    expected: 'an executable file in that directory, e.g. "./node.py"',
    nextStep: 'Specify a file in that directory, or add a wrapper script there.',
  });
}

function failNotExecutable(name: string): never {
  return fail('program/not_started', {
    message: 'the file is not executable',
    path: 'program',
    received: received(name),
    nextStep: `Run chmod +x and add a shebang such as #!/usr/bin/env python3, or specify the interpreter: python3 ${name.slice(0, REPORTED_NAME_LENGTH_MAX)}`,
  });
}

function failNotFound(name: string): never {
  const words = name.slice(0, REPORTED_NAME_LENGTH_MAX).trim().split(/\s+/);
  return fail('program/not_started', {
    message: 'there is no such program',
    path: 'program',
    received: received(name),
    expected: 'a file, or a command in PATH',
    nextStep:
      words.length > 1
        ? `Pass each argument separately: ${JSON.stringify(words)}, or quorate test -- ${words.join(' ')}`
        : 'Use a path relative to the current directory, e.g. quorate test ./node.py',
  });
}
