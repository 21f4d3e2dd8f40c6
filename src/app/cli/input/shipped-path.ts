/**
 * Examples and evaluation cases come with the program. The help names them as they lie in a checkout, e.g.
 * `docs/examples/etcd`, and they are found by these names from any folder.
 */
import { existsSync } from 'node:fs';
import { dirname, join, normalize, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const SHIPPED = ['docs/examples', 'evals/cases'].map(normalize);

/** The path itself, unless only the program's own folder has such a file. */
export function shippedPath(path: string): string {
  const name = normalize(path);
  if (!SHIPPED.some((folder) => name === folder || name.startsWith(folder + sep)) || existsSync(path)) return path;
  const shipped = join(packageFolder(), name);
  return existsSync(shipped) ? shipped : path;
}

/** The program runs from its source as well as from the built file, which lie at different depths. */
function packageFolder(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(folder, 'package.json')) && dirname(folder) !== folder) folder = dirname(folder);
  return folder;
}
