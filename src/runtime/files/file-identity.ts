import { realpathSync, statSync } from 'node:fs';

/**
 * Returns a key that all names of a file share, or undefined if there is no such file. NTFS ids exceed 2^53, so as
 * numbers those of neighboring files are equal. Some network file systems report 0 for every file.
 */
export function fileIdentity(path: string, stat = statSync): string | undefined {
  const stats = stat(path, { bigint: true, throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  if (stats.ino !== 0n) return `${stats.dev} ${stats.ino}`;
  return stats.isSymbolicLink() ? path : realpathSync(path);
}
