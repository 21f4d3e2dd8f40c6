/**
 * Finds the Linux system that runs the tests of a folder. Only the operator chooses it: with a variable of this process,
 * or with `quorate container up`, which registers its container in the state directory.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { splitShellWords } from '../../kernel/shell-words.ts';
import type { Environment } from '../../runtime/store/state-directory.ts';
import { settingValue } from '../setup/extension-settings.ts';
import { type Mount, parseMount, realPath } from './paths.ts';

export interface Target {
  /** The words before a command that run it on Linux, e.g. `ssh HOST`. */
  readonly prefix: readonly string[];
  readonly mount?: Mount | undefined;
  /** Whether `quorate container up` manages it. */
  readonly isContainer: boolean;
  /** The folder that such a container mounts. */
  readonly root?: string;
}

/** Returns undefined if the tests run locally. */
export function findTarget(folder: string, environment: Environment, stateDirectory: string): Target | undefined {
  const command = settingValue(environment.QUORATE_LINUX);
  if (command === 'off') return undefined;
  if (command === '') return findContainer(folder, stateDirectory);
  // A backslash is a path separator on Windows, not an escape.
  const prefix = splitShellWords(process.platform === 'win32' ? command.replaceAll('\\', '/') : command);
  return { prefix, mount: parseMount(settingValue(environment.QUORATE_LINUX_MOUNT)), isContainer: false };
}

function findContainer(folder: string, stateDirectory: string): Target | undefined {
  const root = containerRoot(folder, stateDirectory);
  if (root === undefined) return undefined;
  const docker = readFileSync(containerFile(root, stateDirectory), 'utf8');
  return { prefix: [docker, 'exec', '--interactive', containerName(root)], isContainer: true, root };
}

/** The project of the registered container that contains `folder`. */
export function containerRoot(folder: string, stateDirectory: string): string | undefined {
  return ancestorsOf(folder).find((root) => existsSync(containerFile(root, stateDirectory)));
}

/** The file holds the path of `docker`, which the PATH of a desktop application may lack. */
export function containerFile(root: string, stateDirectory: string): string {
  return join(stateDirectory, 'containers', containerName(root));
}

export function containerName(root: string): string {
  return `quorate-${createHash('sha256').update(root).digest('hex').slice(0, 12)}`;
}

/** The real path of `folder`, followed by its parents. */
export function ancestorsOf(folder: string): string[] {
  const real = realPath(folder);
  return dirname(real) === real ? [real] : [real, ...ancestorsOf(dirname(real))];
}
