/** Operations on one entry of the real file system. */
import {
  closeSync,
  constants,
  copyFileSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  openSync,
  readlinkSync,
  readSync,
  realpathSync,
  type Stats,
  symlinkSync,
} from 'node:fs';
import type { constants as system } from 'node:os';
import { basename, dirname, join } from 'node:path';

/** quorate must be able to reset and remove every private folder. */
export const OWNER_ACCESS = 0o700;

export function statOf(path: string): Stats | undefined {
  try {
    return lstatSync(path, { throwIfNoEntry: false });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOTDIR') return undefined;
    throw error;
  }
}

/** A socket, a pipe and a device hold no data. */
export function isSpecial(stats: Stats | undefined): boolean {
  return stats !== undefined && !stats.isFile() && !stats.isDirectory() && !stats.isSymbolicLink();
}

/** Copies a file, a link, or a folder without its content. */
export function copyEntry(from: string, to: string): void {
  const stats = lstatSync(from);
  if (stats.isDirectory()) mkdirSync(to, { mode: stats.mode | OWNER_ACCESS, recursive: true });
  else if (stats.isSymbolicLink()) symlinkSync(readlinkSync(from), to);
  else copyFileSync(from, to, constants.COPYFILE_FICLONE | constants.COPYFILE_EXCL);
  lutimesSync(to, stats.atimeMs / 1_000, stats.mtimeMs / 1_000);
}

export function isSqliteDatabase(path: string): boolean {
  if (!statOf(path)?.isFile()) return false;
  const [file, head] = [openSync(path, 'r'), Buffer.alloc(16)];
  readSync(file, head);
  closeSync(file);
  return head.toString('latin1') === 'SQLite format 3\0';
}

/** Resolves the part of the path that exists. */
export function canonicalPath(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return join(canonicalPath(dirname(path)), basename(path));
  }
}

/** Both paths must be canonical. A folder is within itself. */
export function isWithin(folder: string, path: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

/** The error becomes the result of the system call. */
export function failCall(code: keyof typeof system.errno): never {
  throw Object.assign(new Error(code), { code });
}
