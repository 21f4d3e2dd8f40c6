/**
 * Finds the file of a command, and says what is wrong with it before anything is started.
 */
import { accessSync, constants, realpathSync, statSync } from 'node:fs';
import { delimiter, join, relative, resolve, sep } from 'node:path';
import { fail } from '../../kernel/failure.ts';

export interface ProgramPlace {
  /** Where relative names and the programs themselves start. */
  readonly directory: string;
  /** Only files in that folder may be started. */
  readonly isConfined: boolean;
  /** Folders with the system's commands, as in PATH. */
  readonly path: string;
  /** The time after which the caller expects an answer; absent on the command line. */
  readonly timeLimitMs?: number;
}

/** A server gives up on a call after 50 s. */
const SERVER_TIME_LIMIT_MS = 45_000;

/** Only what is in the folder may be started. */
export function confinedTo(directory: string): ProgramPlace {
  return { directory, isConfined: true, path: '', timeLimitMs: SERVER_TIME_LIMIT_MS };
}

/** The command with the whole path of its file. */
export function findProgram([name = '', ...args]: readonly string[], place: ProgramPlace): readonly string[] {
  const withNul = [name, ...args].find((word) => word.includes('\0'));
  if (withNul !== undefined) failOnNul(withNul);
  const own = resolve(place.directory, name);
  if (isFile(own)) {
    if (place.isConfined && !isInside(realpathSync(own), realpathSync(place.directory))) failOnPlace(name);
    if (!isExecutable(own)) failOnMode(name);
    return [own, ...args];
  }
  if (place.isConfined) return failOnPlace(name);
  const folders = name.includes(sep) ? [] : place.path.split(delimiter);
  const found = programIn(folders, name);
  return found === undefined ? failOnName(name) : [found, ...args];
}

/** The path of a program that lies in one of the folders. */
export function programIn(folders: readonly string[], name: string): string | undefined {
  const files = folders.filter((folder) => folder !== '').map((folder) => join(folder, name));
  return files.find((file) => isFile(file) && isExecutable(file));
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    // Besides a missing file: a path through a file, a name that is too long, a loop of links.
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

const NAME_SHOWN_MAX = 200;

function received(name: string): string {
  return JSON.stringify(name.slice(0, NAME_SHOWN_MAX));
}

function failOnNul(word: string): never {
  return fail('input/invalid', {
    message: 'a command cannot contain the character NUL',
    path: 'program',
    received: received(word),
    expected: 'words without \\u0000',
    nextStep: 'Remove the character, e.g. ["./node.py","--verbose"].',
  });
}

function failOnPlace(name: string): never {
  return fail('program/not_allowed', {
    message: 'only programs in the folder that the operator named may be started',
    path: 'program',
    received: received(name),
    expected: 'a file in that folder that can be executed, e.g. "./node.py"',
    nextStep: 'Put a start script into that folder, or name the file there.',
  });
}

function failOnMode(name: string): never {
  return fail('program/not_started', {
    message: 'the file is not executable',
    path: 'program',
    received: received(name),
    nextStep: `chmod +x it, with a first line such as #!/usr/bin/env python3. Or name the interpreter: python3 ${name.slice(0, NAME_SHOWN_MAX)}`,
  });
}

function failOnName(name: string): never {
  const words = name.slice(0, NAME_SHOWN_MAX).trim().split(/\s+/);
  return fail('program/not_started', {
    message: 'there is no such program',
    path: 'program',
    received: received(name),
    expected: 'a file, or a command in PATH',
    nextStep:
      words.length > 1
        ? `Its options are words of their own: ${JSON.stringify(words)}, or quorate test -- ${words.join(' ')}`
        : 'Name the file from here, e.g. quorate test ./node.py',
  });
}
