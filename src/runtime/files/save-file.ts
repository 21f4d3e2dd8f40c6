/**
 * Writes files for the user. As root, in a container or under sudo, a new entry gets the owner of its directory, who
 * could otherwise neither edit nor commit it.
 */
import { existsSync, lchownSync, mkdirSync, statSync, type WriteFileOptions, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { trySyscall } from './file-failures.ts';

/**
 * Creates the missing directories of `name`. A new file is as private as `folder`, because servers reject a key file
 * that others can read. A script is executable.
 */
export function saveInFolder(folder: string, name: string, content: string | Uint8Array): void {
  const path = join(folder, name);
  createParents(path);
  const isScript = typeof content === 'string' && content.startsWith('#!');
  saveFile(path, content, { mode: (isScript ? 0o777 : 0o666) & (statSync(folder).mode | 0o700) });
}

function createParents(path: string): void {
  const parent = dirname(path);
  if (parent === path || existsSync(parent)) return;
  createParents(parent);
  // Another shard may create the directory concurrently.
  if (mkdirSync(parent, { recursive: true }) !== undefined) inheritOwner(parent);
}

/** An existing file keeps its owner and mode. */
export function saveFile(path: string, content: string | Uint8Array, options?: WriteFileOptions): void {
  const isNew = !existsSync(path);
  writeFileSync(path, content, options);
  if (isNew) inheritOwner(path);
}

/** Gives a new entry to the owner of its directory. Some mounts and user namespaces refuse that, which is no error. */
export function inheritOwner(path: string): void {
  if (process.getuid?.() !== 0) return;
  trySyscall(() => {
    const { uid, gid } = statSync(dirname(path));
    if (uid !== 0) lchownSync(path, uid, gid);
  });
}
