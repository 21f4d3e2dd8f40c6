/**
 * Per-user settings directories for each operating system. The machine description is injected, so that paths for one
 * system can be computed on another.
 */
import { readdirSync } from 'node:fs';
import { posix, win32 } from 'node:path';

export interface Machine {
  readonly platform: NodeJS.Platform;
  readonly home: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

export interface Folders {
  readonly platform: NodeJS.Platform;
  readonly home: string;
  /** `%APPDATA%`, `~/Library/Application Support`, or `$XDG_CONFIG_HOME`, which is `~/.config` by default. */
  readonly applicationData: string;
  /** The virtualized `%APPDATA%` of a Windows Store or MSIX application, if a package with this prefix is installed. */
  readonly packagedData: (prefix: string) => string | undefined;
  /** Returns an environment variable if it contains an absolute path. */
  readonly variable: (name: string) => string | undefined;
}

export type ListFolder = (path: string) => readonly string[];

export function foldersOf({ platform, home, environment }: Machine, list: ListFolder = namesIn): Folders {
  const paths = pathsOf(platform);
  const variable = (name: string): string | undefined => {
    const value = environment[name] ?? '';
    return paths.isAbsolute(value) ? value : undefined;
  };
  const packages = paths.join(variable('LOCALAPPDATA') ?? paths.join(home, 'AppData', 'Local'), 'Packages');
  const applicationData = {
    win32: () => variable('APPDATA') ?? paths.join(home, 'AppData', 'Roaming'),
    darwin: () => paths.join(home, 'Library', 'Application Support'),
    other: () => variable('XDG_CONFIG_HOME') ?? paths.join(home, '.config'),
  }[platform === 'win32' || platform === 'darwin' ? platform : 'other'];
  return {
    platform,
    home,
    applicationData: applicationData(),
    packagedData: (prefix) => {
      const name = platform === 'win32' ? list(packages).find((each) => each.startsWith(prefix)) : undefined;
      return name === undefined ? undefined : paths.join(packages, name, 'LocalCache', 'Roaming');
    },
    variable,
  };
}

export function pathsOf(platform: NodeJS.Platform): typeof posix {
  return platform === 'win32' ? win32 : posix;
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
