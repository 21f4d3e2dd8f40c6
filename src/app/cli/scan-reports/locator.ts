/** Converts source lines, which are relative to the test file, to paths in its repository. */
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { isDirectory } from '../../../runtime/files/find-program.ts';
import { readText } from '../../../runtime/services/host/isolation/paths.ts';

export interface SourceLine {
  readonly path: string;
  readonly line: number;
}

export interface Locator {
  readonly testFile: SourceLine;
  /** Parses `file:line`. Returns undefined for a file outside the repository. */
  readonly locate: (source: string) => SourceLine | undefined;
  /** The code at `file:line`, or an empty text if the file is outside the repository. */
  readonly codeAt: (source: string) => string;
}

/** `file` is a test file or its folder. Outside a repository, paths are relative to the working directory. */
export function createLocator(file: string): Locator {
  const testFile = isDirectory(file) ? resolve(file, 'quorate.yaml') : resolve(file);
  const folder = dirname(testFile);
  const root = findRepository(folder) ?? resolve();
  const pathOf = (name: string): string => relative(root, resolve(folder, name)).replaceAll(sep, '/');
  const locate: Locator['locate'] = (source) => {
    const [, name, line] = /^(.+):([1-9]\d*)$/s.exec(source) ?? [];
    if (name === undefined) return undefined;
    const path = pathOf(name);
    return path.startsWith('../') ? undefined : { path, line: Number(line) };
  };
  const codeAt: Locator['codeAt'] = (source) => {
    const found = locate(source);
    return (found && readText(join(root, found.path)).split('\n')[found.line - 1]?.trim()) ?? '';
  };
  return { testFile: { path: pathOf(testFile), line: 1 }, locate, codeAt };
}

function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder;
  return folder === dirname(folder) ? undefined : findRepository(dirname(folder));
}
