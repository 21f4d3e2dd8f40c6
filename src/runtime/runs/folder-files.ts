/**
 * The files in a folder and its subfolders, by name, each once. Hidden ones are left out.
 *
 * Links to folders are not followed. A link to a file counts only if nothing else here names that file, and if the file
 * may be read: programs keep a `current.log` that is a link to their newest log.
 */
import { type Dirent, readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** `isAllowed` gets the path that a link leads to; who types a command may read what the system lets them. */
export function filesIn(folder: string, isAllowed: (path: string) => boolean = () => true): readonly string[] {
  const files = new Map<string, string>();
  const links: string[] = [];
  const look = (inside: string): void => {
    for (const entry of readdirSync(inside, { withFileTypes: true }).sort(byName)) {
      const path = join(inside, entry.name);
      if (entry.name.startsWith('.')) continue;
      if (entry.isDirectory()) look(path);
      else if (entry.isSymbolicLink()) links.push(path);
      else if (entry.isFile()) addOnce(files, path);
    }
  };
  look(folder);
  for (const link of links) {
    const isFile = statSync(link, { throwIfNoEntry: false })?.isFile() === true;
    if (isFile && isAllowed(realpathSync(link))) addOnce(files, link);
  }
  return [...files.values()].sort();
}

/** By the file itself, which may have several names. */
function addOnce(files: Map<string, string>, path: string): void {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) return;
  const identity = `${found.dev} ${found.ino}`;
  if (!files.has(identity)) files.set(identity, path);
}

function byName(a: Dirent, b: Dirent): number {
  return a.name < b.name ? -1 : 1;
}
