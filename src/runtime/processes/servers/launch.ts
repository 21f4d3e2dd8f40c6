/** Builds the process for a command of a server test: its executable, namespaces, user and environment. */
import { chmodSync, chownSync, readdirSync, statSync } from 'node:fs';
import { delimiter, dirname, join, resolve, sep } from 'node:path';
import type { LaunchOptions } from '../../../kernel/server-services.ts';
import { findProgram, isDirectory, isFile, type ProgramScope } from '../../files/find-program.ts';
import type { ProcessSpec } from '../start-process.ts';
import { findSystemProgram } from './namespaces.ts';

const NOBODY = 65_534;

/** The commands of a recipe are part of quorate, so they are not confined. */
export function prepareLaunch(
  [name = '', ...args]: readonly string[],
  options: LaunchOptions,
  scope: ProgramScope,
  isRecipe: boolean,
): ProcessSpec {
  const { directory = scope.directory, enter, wrapper = [], nonRootFolders } = options;
  const path = searchPath(options, directory, scope);
  const local = resolve(directory, name);
  const program =
    scope.isConfined && !isRecipe
      ? findProgram([isFile(local) || directory !== scope.directory ? local : name, ...args], scope)
      : findProgram([name, ...args], { directory, path, isConfined: false });
  const launch = {
    command: [...wrapper, ...program],
    directory,
    env: { PATH: path, ...options.env },
    ...(options.input !== undefined && { input: options.input }),
    signals: 'tree',
    // nsenter and the wrapper each fork once.
    wrappers: Number(enter !== undefined) + Number(wrapper.length > 0),
  } as const;
  const [uid = 0, gid = 0] = [process.getuid?.(), process.getgid?.()];
  const dropsRoot = uid === 0 && nonRootFolders !== undefined;
  if (enter === undefined) {
    if (!dropsRoot) return launch;
    for (const folder of nonRootFolders) handOver(folder);
    return { ...launch, id: NOBODY };
  }
  // Every user is root in the outer user namespace. A nested one restores the caller's ids, or hides root.
  const ids = dropsRoot ? [NOBODY, NOBODY] : [uid, gid];
  const user =
    ids[0] === 0 ? [] : [findSystemProgram('unshare') ?? '', '--user', `--map-user=${ids[0]}`, `--map-group=${ids[1]}`];
  // Entering a mount namespace resets the working directory.
  const changeDirectory = ['/bin/sh', '-c', 'cd "$0" && exec "$@"', resolve(directory)];
  return { ...launch, signals: 'descendants', command: [...enter, ...user, ...changeDirectory, ...launch.command] };
}

/** The folder of Node.js comes last, so that the clients of recipes can rely on it. */
function searchPath({ path = [] }: LaunchOptions, directory: string, scope: ProgramScope): string {
  const added = path.flatMap((pattern) => matchFolders(resolve(directory, pattern)));
  const inherited = scope.isConfined ? (process.env.PATH ?? '') : scope.path;
  return [inherited, ...added, dirname(process.execPath)].filter((folder) => folder !== '').join(delimiter);
}

/** Expands each `*` segment of an absolute path, with the highest version first. */
function matchFolders(pattern: string): string[] {
  return pattern
    .split(sep)
    .reduce<string[]>(
      (folders, segment) =>
        folders
          .flatMap((folder) => (segment === '*' ? entriesOf(folder) : [join(folder, segment)]))
          .filter(isDirectory),
      [sep],
    );
}

function entriesOf(folder: string): string[] {
  try {
    const names = readdirSync(folder).sort((a, b) => b.localeCompare(a, 'en', { numeric: true }));
    return names.map((name) => join(folder, name));
  } catch {
    // The folder is not readable.
    return [];
  }
}

/** Gives a temporary folder and its files to the user nobody. */
function handOver(folder: string): void {
  chmodSync(dirname(folder), 0o711);
  // Once a server has run, the folder may hold its symbolic links, which must not be followed.
  if (statSync(folder).uid === NOBODY) return;
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  for (const path of [...names.map((name) => join(folder, name)), folder]) chownSync(path, NOBODY, NOBODY);
}
