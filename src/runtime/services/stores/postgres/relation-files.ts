/** Saves and restores the files of one table, index or sequence. */
import {
  closeSync,
  existsSync,
  ftruncateSync,
  openSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeSync,
} from 'node:fs';
import { copyFile } from '../data-folder.ts';
import { PAGE_BYTES } from './wal.ts';

/** The log does not name every page that changes in these small files, so they are always copied. */
const AUXILIARY_FORKS = ['_fsm', '_vm', '_init'];
const FORKS = ['', ...AUXILIARY_FORKS];
/** A modification time that differs from those of `syncFolder` and of any write. */
const SAVED_SECONDS = 2;
const CHUNK_BYTES = 8 * PAGE_BYTES;

export function copyRelation(from: string, to: string, owner: number | undefined, forks = FORKS): void {
  for (const fork of forks) if (existsSync(from + fork)) copyFile(from + fork, to + fork, owner);
}

/** Renames the file `from` to `to`, and overwrites its changed `blocks` with those of `saved`. */
export function patchRelation(
  saved: string,
  from: string,
  to: string,
  blocks: Iterable<number>,
  owner: number | undefined,
): void {
  renameSync(from, to);
  for (const fork of AUXILIARY_FORKS) rmSync(from + fork, { force: true });
  copyRelation(saved, to, owner, AUXILIARY_FORKS);
  withFiles(saved, to, (source, target) => {
    const page = Buffer.alloc(PAGE_BYTES);
    ftruncateSync(target, statSync(saved).size);
    for (const block of blocks)
      writeSync(target, page, 0, readSync(source, page, 0, PAGE_BYTES, block * PAGE_BYTES), block * PAGE_BYTES);
  });
}

/** Frees the space of a file to which the server may still write. */
export function emptyRelation(path: string): void {
  for (const fork of FORKS) if (existsSync(path + fork)) truncateSync(path + fork);
}

export function hasSameBytes(first: string, second: string): boolean {
  return withFiles(first, second, (a, b) => {
    const [left, right] = [Buffer.alloc(CHUNK_BYTES), Buffer.alloc(CHUNK_BYTES)];
    for (;;) {
      const length = readSync(a, left);
      if (length !== readSync(b, right) || !left.equals(right)) return false;
      if (length === 0) return true;
    }
  });
}

export function markAsSaved(path: string): void {
  utimesSync(path, SAVED_SECONDS, SAVED_SECONDS);
}

export function isWrittenSinceSaved(path: string): boolean {
  return statSync(path).mtimeMs > 1_000 * SAVED_SECONDS;
}

function withFiles<Result>(
  readable: string,
  writable: string,
  use: (readable: number, writable: number) => Result,
): Result {
  const files = [openSync(readable, 'r'), openSync(writable, 'r+')] as const;
  try {
    return use(...files);
  } finally {
    for (const file of files) closeSync(file);
  }
}
