/**
 * Resolves the files for `quorate spec`. Symbolic links are followed, since a CLI user may read whatever the OS allows.
 */
import { existsSync, lstatSync, readdirSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { isDirectory } from '../../../runtime/files/find-program.ts';

export interface SpecificationFiles {
  /** The module to check. Its configuration and imported modules are looked up in the same directory. */
  readonly path: string;
  /** Folders and files that the check may read. */
  readonly readable: readonly string[];
}

export function specificationFiles(module: string, config: string | undefined): SpecificationFiles {
  const target = targetOf(module);
  // A link without its own configuration is an alias for its target, so the target's directory is used.
  const isAlias = target !== module && !hasConfiguration(module) && hasConfiguration(target);
  const path = isAlias ? target : module;
  const folder = dirname(path);
  const specifiedPaths = config === undefined ? [path] : [path, config];
  return { path, readable: [...specifiedPaths.map(dirname), ...[...specifiedPaths, ...linksIn(folder)].map(targetOf)] };
}

/** The paths that a check may read for one input. They include its folder, so that a missing file is reported as such. */
export function readablePaths(path: string): readonly string[] {
  return [existsSync(path) ? realpathSync(path) : dirname(path)];
}

/** A value that names a file becomes an absolute path, because the specification reads relative to its own folder. */
export function environmentOf(entries: readonly (readonly [name: string, value: string])[]): {
  readonly env: Readonly<Record<string, string>>;
  readonly paths: readonly string[];
} {
  const files = entries.filter(([, value]) => /[./\\]/.test(value) && existsSync(value));
  const resolved = files.map(([name, value]) => [name, resolve(value)] as const);
  return { env: Object.fromEntries([...entries, ...resolved]), paths: resolved.map(([, path]) => path) };
}

/** The absolute paths in a list such as `lib:../shared`. */
export function splitFolders(list: string): string[] {
  return list.split(delimiter).flatMap((folder) => (folder === '' ? [] : resolve(folder)));
}

/** The options that the environment gives to every JVM, and then those that launcher scripts add. */
export function javaOptions(environment: Readonly<Record<string, string | undefined>>): string[] {
  const text = `${environment.JAVA_TOOL_OPTIONS ?? ''} ${environment.JDK_JAVA_OPTIONS ?? ''} ${environment.JAVA_OPTS ?? ''}`;
  return (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((option) => option.replace(/["']/g, ''));
}

/** The folders of the last -DTLA-Library. As in TLC, an entry that is not a folder is skipped. */
export function libraryFolders(options: readonly string[]): string[] {
  const prefix = '-DTLA-Library=';
  return splitFolders(options.findLast((option) => option.startsWith(prefix))?.slice(prefix.length) ?? '').filter(
    isDirectory,
  );
}

function hasConfiguration(module: string): boolean {
  return orElse(false, () => lstatSync(module.replace(/(?:\.tla)?$/i, '.cfg')) !== undefined);
}

function targetOf(path: string): string {
  return existsSync(path) ? realpathSync(path) : path;
}

function linksIn(folder: string): string[] {
  return orElse([], () => readdirSync(folder, { withFileTypes: true }))
    .filter((entry) => entry.isSymbolicLink() && /\.(?:tla|cfg)$/.test(entry.name))
    .map(({ name }) => join(folder, name));
}

/** The tool reports an unreadable path when it opens the file. */
function orElse<Result>(fallback: Result, read: () => Result): Result {
  try {
    return read();
  } catch {
    return fallback;
  }
}
