/** Resolves a command to an executable, and reports problems before anything is started. */

import { accessSync, constants, realpathSync, type Stats, statSync } from 'node:fs';
import { delimiter, join, sep } from 'node:path';
import { fail } from '../../kernel/failure.ts';
import { joinShellWords, shellQuote } from '../../kernel/shell-words.ts';
import { isInside } from './is-inside.ts';
import { resolveUserPath } from './user-path.ts';

export interface ProgramScope {
  /** Base for relative paths, and the working directory of the programs. */
  readonly directory: string;
  /** Whether only files inside `directory` may be started. */
  readonly isConfined: boolean;
  /** Search path for system commands, in PATH format. */
  readonly path: string;
  /** The recipes that a confined call may run. */
  readonly stores?: readonly string[] | undefined;
  readonly simulator?: SimulatorSettings;
}

export interface SimulatorSettings {
  /** URL of the module that simulator threads run. Required in a bundle. */
  readonly script?: string;
  /** By default, a request gets as many threads as it asks for. */
  readonly threadsMax?: number | undefined;
  /** Overrides the CPU time after which a step counts as hung. */
  readonly stepCpuMaxMs?: number;
}

/** A scope that allows only programs inside `directory`, and the recipes in `stores`. */
export function confinedTo(directory: string, stores?: readonly string[]): ProgramScope {
  return { directory, stores, isConfined: true, path: '' };
}

/** Returns the command with its executable resolved to a full path. */
export function findProgram([name = '', ...args]: readonly string[], scope: ProgramScope): readonly string[] {
  const path = locate([name, ...args], scope, isFile);
  if (!isExecutable(path)) failNotExecutable(name);
  return [path, ...args];
}

/** Like `findProgram`, but for simulation: the first word need not be executable, and may be a directory. */
export function findSource([name = '', ...args]: readonly string[], scope: ProgramScope): readonly string[] {
  // A directory named `go` or `node` must not shadow the command.
  const acceptsDirectory = name !== '' && (scope.isConfined || findCommand(name, scope) === undefined);
  return [locate([name, ...args], scope, (path) => isFile(path) || (acceptsDirectory && isDirectory(path))), ...args];
}

const MODULE_NOUNS = {
  invariants: 'invariant file',
  workload: 'workload file',
  check: 'check module',
  stub: 'stub module',
} as const;

/** Returns the full path of the module that an argument names. It is code, so it is confined like a program. */
export function findModule(argument: keyof typeof MODULE_NOUNS, name: string, scope: ProgramScope): string {
  const path = resolveUserPath(scope.directory, name);
  if (isFile(path) && isAllowed(path, scope)) return path;
  const details = { path: argument, received: received(name) };
  if (scope.isConfined) {
    return fail('program/not_allowed', {
      ...details,
      message: `the ${MODULE_NOUNS[argument]} must exist in the directory that the operator allowed`,
      expected: `a JavaScript or TypeScript file in that directory, e.g. "./${argument}.ts"`,
      nextStep: 'Put the file next to the program.',
    });
  }
  return fail('file/unreadable', {
    ...details,
    message: `there is no such ${MODULE_NOUNS[argument]}`,
    expected: 'a JavaScript or TypeScript file',
    nextStep: `Use a path relative to the current directory, e.g. ./${argument}.ts`,
  });
}

function locate(command: readonly string[], scope: ProgramScope, isLocal: (path: string) => boolean): string {
  const [name = ''] = command;
  const withNul = command.find((word) => word.includes('\0'));
  if (withNul !== undefined) failOnNul(withNul);
  const localPath = resolveUserPath(scope.directory, name);
  if (isLocal(localPath)) return isAllowed(localPath, scope) ? localPath : failOutsideScope(name);
  if (scope.isConfined) return failOutsideScope(name);
  return findCommand(name, scope) ?? failNotFound(name);
}

function findCommand(name: string, scope: ProgramScope): string | undefined {
  return findExecutable(name.includes(sep) ? [] : scope.path.split(delimiter), name);
}

/** `path` must exist. */
export function isAllowed(path: string, scope: Pick<ProgramScope, 'directory' | 'isConfined'>): boolean {
  return !scope.isConfined || isInside(realpathSync(scope.directory), realpathSync(path));
}

/** Returns the path of the first executable with this name in `folders`. On Windows, the name may lack its extension. */
export function findExecutable(
  folders: readonly string[],
  name: string,
  platform = process.platform,
): string | undefined {
  const extensions = platform === 'win32' ? ['.com', '.exe', '.bat', '.cmd', ''] : [''];
  const files = folders
    .filter((folder) => folder !== '')
    .flatMap((folder) => extensions.map((extension) => join(folder, name + extension)));
  return files.find((file) => isFile(file) && isExecutable(file));
}

export function isFile(path: string): boolean {
  return statusOf(path)?.isFile() === true;
}

export function isDirectory(path: string): boolean {
  return statusOf(path)?.isDirectory() === true;
}

function statusOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    // Also covers ENOTDIR, ENAMETOOLONG and ELOOP.
    return undefined;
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
    nextStep: `Run chmod +x and add a shebang such as #!/usr/bin/env python3, or specify the interpreter: python3 ${shellQuote(name.slice(0, REPORTED_NAME_LENGTH_MAX))}`,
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
        ? `Pass each argument separately: ${JSON.stringify(words)}, or quorate test -- ${joinShellWords(words)}`
        : 'Use a path relative to the current directory, e.g. quorate test ./node.py',
  });
}
