/** Detects changes to a whole folder, for callers that have no trace of the files in use. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

/** Logs and caches, which running the code changes. */
export const BYPRODUCT = /^(?:\.git|\.quorate|__pycache__|\.(?:\w+_)?cache|nohup\.out)$|\.(?:log|pid)$/;
const PACKAGE_FOLDER = /^(?:node_modules|site-packages|vendor)$/;
export const MARKDOWN = /\.md$/;
const CONTENT_BYTES_MAX = 1_000_000;
const FILES_MAX = 300_000;

/**
 * Hashes the files under `directory`, following links. Large files and installed packages count by their metadata, and
 * a node_modules folder further up by its own. Returns undefined if there are too many files. If a file was modified
 * after `asOfMs`, its content at that time is unknown, and the result matches no other.
 */
export function codeFingerprint(
  directory: string,
  isIgnored?: (path: string) => boolean,
  asOfMs: number = Infinity,
): string | undefined {
  const hash = createHash('sha256');
  const visited = new Set<string>();
  let files = 0;
  const visit = (path: string, isPackage: boolean): void => {
    if (++files > FILES_MAX || isIgnored?.(path)) return;
    try {
      const stats = statSync(path);
      if (stats.isFile()) {
        if (stats.mtimeMs > asOfMs && stats.mtimeMs <= Date.now() + 1) hash.update(String(asOfMs));
        hash.update(`${relative(directory, path)}\0${stats.size}\0`);
        hash.update(isPackage || stats.size > CONTENT_BYTES_MAX ? String(stats.mtimeMs) : readFileSync(path));
      }
      if (!stats.isDirectory()) return;
      const real = realpathSync.native(path);
      if (visited.has(real)) return;
      visited.add(real);
      for (const name of readdirSync(path).sort())
        if (!BYPRODUCT.test(name)) visit(join(path, name), isPackage || PACKAGE_FOLDER.test(name));
    } catch {
      // The code cannot read the file either.
    }
  };
  visit(directory, false);
  for (let folder = directory; folder !== dirname(folder); folder = dirname(folder)) {
    const packages = join(dirname(folder), 'node_modules');
    if (existsSync(packages)) hash.update(String(statSync(packages).mtimeMs));
  }
  return files > FILES_MAX ? undefined : hash.digest('hex');
}
