/**
 * Stores files of one kind in a directory that several processes share without locks, with atomic writes and eviction
 * by age and size.
 *
 * Writes go to a temporary file that is then renamed, so readers never see a partial file. Every write evicts expired
 * files, then the oldest files until the total fits. The last writer sees all files, so the limit holds once writes
 * stop.
 */
import { randomUUID } from 'node:crypto';
import { readdir, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { FailureError, fail } from '../../kernel/failure.ts';
import { createDirectory } from '../files/create-directory.ts';

/** A temporary file this old was left by a dead process. */
const TEMPORARY_AGE_MAX_MS = 10 * 60 * 1000;

export interface FileKind {
  readonly directory: string;
  /** File extension, e.g. `.json`. Only matching files are counted and evicted. */
  readonly extension: string;
  /** Total size limit; the oldest files are evicted first. */
  readonly bytesMax: number;
  readonly ageMaxMs: number;
  readonly nowMs: () => number;
}

/** `name` excludes the extension. */
export async function storeFile(kind: FileKind, name: string, bytes: Uint8Array): Promise<void> {
  await createDirectory(kind.directory);
  await writeAtomically(kind, fileOf(kind, name), bytes);
  await evict(kind, `${name}${kind.extension}`);
}

export function fileOf({ directory, extension }: FileKind, name: string): string {
  return join(directory, `${name}${extension}`);
}

/**
 * The file size; undefined if the file is missing, expired or too large. Only writes delete files, so a briefly wrong
 * clock in a reader loses no data.
 */
export async function freshSize({ nowMs, ageMaxMs, bytesMax }: FileKind, file: string): Promise<number | undefined> {
  const stats = await ignoreNotFound(stat(file));
  if (stats === undefined) return undefined;
  return nowMs() - stats.mtimeMs <= ageMaxMs && stats.size <= bytesMax ? stats.size : undefined;
}

/** Undefined if the file does not exist, or another process has just removed it. */
export async function ignoreNotFound<T>(action: Promise<T>): Promise<T | undefined> {
  try {
    return await action;
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

const REASONS: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full (ENOSPC)',
  EDQUOT: 'the disk quota is exceeded (EDQUOT)',
  EROFS: 'the file system is read-only (EROFS)',
  EACCES: 'permission denied (EACCES)',
  ENOTDIR: 'a path component is not a directory (ENOTDIR)',
  EEXIST: 'a path component is not a directory (EEXIST)',
};

/** Converts file system errors to `run/store_unavailable`; failures and internal errors pass through. */
export async function withStoreErrors<T>(directory: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : undefined;
    if (error instanceof FailureError || code === undefined) throw error;
    const isFull = code === 'ENOSPC' || code === 'EDQUOT';
    return fail('run/store_unavailable', {
      message: `the run store cannot be used: ${REASONS[code] ?? code}`,
      received: directory,
      expected: isFull ? 'free disk space' : 'a directory that this process can create, read and write',
      nextStep: isFull
        ? 'Free some space, or set QUORATE_STATE_DIR to a directory on another disk.'
        : 'Set QUORATE_STATE_DIR to a writable directory.',
    });
  }
}

async function writeAtomically({ directory, nowMs }: FileKind, file: string, bytes: Uint8Array): Promise<void> {
  const temporary = join(directory, `${randomUUID()}.tmp`);
  try {
    await writeFile(temporary, bytes, { mode: 0o600 });
    const now = new Date(nowMs());
    await utimes(temporary, now, now);
    await rename(temporary, file);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
}

interface StoredFile {
  readonly name: string;
  readonly ageMs: number;
  readonly bytes: number;
}

/** Removes expired files, then the oldest files until the total fits. The file just written is never removed. */
async function evict(kind: FileKind, justWritten: string): Promise<void> {
  const files = await listFiles(kind);
  const remove = (file: StoredFile): Promise<void> => rm(join(kind.directory, file.name), { force: true });
  const expired = (file: StoredFile): boolean =>
    file.ageMs > (file.name.endsWith('.tmp') ? TEMPORARY_AGE_MAX_MS : kind.ageMaxMs);
  await Promise.all(files.filter((file) => expired(file) && file.name !== justWritten).map(remove));

  const stored = files.filter(
    (file) => file.name.endsWith(kind.extension) && !(expired(file) && file.name !== justWritten),
  );
  let bytes = stored.reduce((sum, file) => sum + file.bytes, 0);
  for (const file of stored.sort(byAgeThenName)) {
    if (bytes <= kind.bytesMax) return;
    if (file.name === justWritten) continue;
    await remove(file);
    bytes -= file.bytes;
  }
}

async function listFiles({ directory, extension, nowMs }: FileKind): Promise<StoredFile[]> {
  const names = (await readdir(directory)).filter((name) => name.endsWith(extension) || name.endsWith('.tmp'));
  const now = nowMs();
  const files = await Promise.all(
    names.map(async (name) => {
      const stats = await ignoreNotFound(stat(join(directory, name)));
      return stats === undefined ? [] : [{ name, ageMs: now - stats.mtimeMs, bytes: stats.size }];
    }),
  );
  return files.flat();
}

/** Oldest first, with ties broken by name so that all processes evict in the same order. */
function byAgeThenName(a: StoredFile, b: StoredFile): number {
  return b.ageMs - a.ageMs || (a.name < b.name ? -1 : 1);
}

function isNotFound(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ENOENT';
}
