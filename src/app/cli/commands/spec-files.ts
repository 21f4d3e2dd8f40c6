/** The files of `quorate spec`. Symbolic links are followed: the user may read whatever the system allows. */
import { existsSync, lstatSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

export interface SpecificationFiles {
  /** The module to check. Its configuration and the modules that it imports are looked for beside this path. */
  readonly path: string;
  /** Folders and files that the check may read. */
  readonly readable: readonly string[];
}

export function specificationFiles(module: string, config: string | undefined): SpecificationFiles {
  const target = targetOf(module);
  // A link without a configuration of its own stands for its target, with the files beside the target.
  const isAlias = target !== module && !hasConfiguration(module) && hasConfiguration(target);
  const path = isAlias ? target : module;
  const folder = dirname(path);
  const named = config === undefined ? [path] : [path, config];
  return { path, readable: [...named.map(dirname), ...[...named, ...linksIn(folder)].map(targetOf)] };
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
function orElse<Result>(fallback: Result, look: () => Result): Result {
  try {
    return look();
  } catch {
    return fallback;
  }
}
