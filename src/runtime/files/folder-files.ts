/**
 * Lists a directory recursively, sorted by name, without duplicates or hidden files.
 *
 * Symlinks to directories are not followed. A symlink to a file is included only if the target is allowed and not
 * already listed, because programs often keep a `current.log` symlink to their newest log.
 */
import { type Dirent, readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileIdentity } from './file-identity.ts';

/** `isAllowed` receives a symlink's target. The default allows everything, as is appropriate on the command line. */
export function listFiles(folder: string, isAllowed: (path: string) => boolean = () => true): readonly string[] {
  const files = new Map<string, string>();
  const links: string[] = [];
  const visit = (directory: string): void => {
    for (const entry of readdirSync(directory, { withFileTypes: true }).sort(byName)) {
      const path = join(directory, entry.name);
      if (entry.name.startsWith('.')) continue;
      if (entry.isDirectory()) visit(path);
      else if (entry.isSymbolicLink()) links.push(path);
      else if (entry.isFile()) addOnce(files, path);
    }
  };
  visit(folder);
  for (const link of links) {
    const isFile = statSync(link, { throwIfNoEntry: false })?.isFile() === true;
    if (isFile && isAllowed(realpathSync(link))) addOnce(files, link);
  }
  return [...files.values()].sort();
}

/** A file may have several names. */
function addOnce(files: Map<string, string>, path: string): void {
  const identity = fileIdentity(path);
  if (identity !== undefined && !files.has(identity)) files.set(identity, path);
}

function byName(a: Dirent, b: Dirent): number {
  return a.name < b.name ? -1 : 1;
}
