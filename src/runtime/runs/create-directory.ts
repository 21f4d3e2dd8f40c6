/**
 * Creates a directory level by level. With `recursive`, `mkdir` never returns on a file system whose root answers
 * ENOENT, such as /proc (Node 20): it takes that for a missing parent, again and again. Here each level is created
 * once.
 */
import { mkdir, stat } from 'node:fs/promises';
import { dirname } from 'node:path';

/**
 * Creates every missing level, for this user only unless `mode` says otherwise. Rejects with the error of the file
 * system, which names the level.
 */
export async function createDirectory(path: string, mode = 0o700): Promise<void> {
  if (await isDirectory(path)) return;
  const parent = dirname(path);
  if (parent !== path) await createDirectory(parent, mode);
  try {
    await mkdir(path, { mode });
  } catch (error) {
    // Another process may have created it meanwhile.
    if (!(await isDirectory(path))) throw error;
  }
}

async function isDirectory(path: string): Promise<boolean> {
  try {
    return (await stat(path)).isDirectory();
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return false;
    throw error;
  }
}
