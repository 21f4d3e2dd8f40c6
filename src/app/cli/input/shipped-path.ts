/**
 * Examples and evaluation cases ship with the package. The help refers to them by their path in a checkout, e.g.
 * `docs/examples/etcd`, and these paths resolve from any working directory.
 */
import { existsSync } from 'node:fs';
import { dirname, join, normalize, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const SHIPPED = ['docs/examples', 'evals/cases'].map(normalize);

/** Returns `path` unchanged unless it exists only inside the package. */
export function shippedPath(path: string): string {
  const name = normalize(path);
  if (!SHIPPED.some((folder) => name === folder || name.startsWith(folder + sep)) || existsSync(path)) return path;
  const shipped = join(packageFolder(), name);
  return existsSync(shipped) ? shipped : path;
}

/** Searches upward, because the source and the bundle are at different depths. */
function packageFolder(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(folder, 'package.json')) && dirname(folder) !== folder) folder = dirname(folder);
  return folder;
}
