/**
 * Keeps values between calls, such as the index of a large log, in private files that all processes share without locks.
 *
 * A write goes to a draft that is then renamed, and every part of an entry has a checksum. An entry that is damaged,
 * expired or from another build is a miss, and a failed write is ignored.
 */

import { createHash, randomUUID } from 'node:crypto';
import {
  closeSync,
  fstatSync,
  futimesSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { CacheEntry, CallCache } from '../../kernel/call-services.ts';
import { createChecksum } from '../files/file-prefix.ts';
import { cacheDirectory } from './state-directory.ts';

export const CACHE_LIMITS = { bytesMax: 2 * 1024 ** 3, idleMs: 24 * 3_600_000 };
/** A draft of this age belongs to a process that was killed. */
const DRAFT_IDLE_MS = 10 * 60_000;
const OWN_NAME = /^[\da-f]{64}$|^[\da-f-]{36}\.draft$/;
/** A call may write thousands of entries, so it lists the folder only after this share of the limit. */
const WRITTEN_SHARE = 1 / 32;

/** `bundle-program.ts` replaces this text with a hash of the code. The source may change between two processes. */
export const BUILD_ID = 'id-of-the-quorate-build';
const BUILD = import.meta.url.endsWith('.ts') ? `${process.pid} ${performance.timeOrigin}` : BUILD_ID;

/** An entry has its bulk data, then its value with the checksum of that data, and then this trailer about the value. */
const TRAILER = { checksumBytes: 24, bytes: 28 };

export interface FileCache extends CallCache {
  readonly directory: string;
}

/** Returns undefined if the user has turned the cache off. */
export function userCache(runDirectory: string): FileCache | undefined {
  return process.env.QUORATE_LOG_CACHE === 'off' ? undefined : createCallCache(cacheDirectory(runDirectory));
}

export function createCallCache(directory: string, limits = CACHE_LIMITS): FileCache {
  const pathOf = (key: string): string => join(directory, createHash('sha256').update(`${BUILD} ${key}`).digest('hex'));
  let writtenBytes = Number.POSITIVE_INFINITY;
  const makeRoom = (): void => {
    if (writtenBytes < WRITTEN_SHARE * limits.bytesMax) return;
    writtenBytes = 0;
    evict(directory, limits);
  };
  return {
    directory,
    has: (key) => orUndefined(() => statSync(pathOf(key))) !== undefined,
    read: (key) => {
      makeRoom();
      return withFile(pathOf(key), 'r', (file) => readEntry(file, pathOf(key), limits.idleMs));
    },
    write: (key, value, bulk) => {
      const draft = join(directory, `${randomUUID()}.draft`);
      orUndefined(() => mkdirSync(directory, { recursive: true, mode: 0o700 }));
      const bytes = withFile(draft, 'wx', (file) => writeEntry(file, value, bulk, limits.bytesMax / 2));
      if (bytes !== undefined) orUndefined(() => renameSync(draft, pathOf(key)));
      orUndefined(() => rmSync(draft, { force: true }));
      writtenBytes += bytes ?? 0;
      makeRoom();
    },
  };
}

function writeEntry(file: number, value: unknown, bulk: Iterable<Uint8Array>, bytesMax: number): number | undefined {
  const checksum = createChecksum();
  let bytes = 0;
  for (const block of bulk) {
    bytes += block.length;
    if (bytes > bytesMax) return undefined;
    checksum.add(block);
    writeFileSync(file, block);
  }
  const head = serialize([value, checksum.end()]);
  const trailer = Buffer.alloc(TRAILER.bytes, checksumOf(head));
  trailer.writeUInt32LE(head.length, TRAILER.checksumBytes);
  writeFileSync(file, Buffer.concat([head, trailer]));
  return bytes + head.length;
}

function readEntry(file: number, path: string, idleMs: number): CacheEntry | undefined {
  const { size, mtimeMs } = fstatSync(file);
  if (Date.now() - mtimeMs > idleMs) return undefined;
  const trailer = readAt(file, size - TRAILER.bytes, TRAILER.bytes);
  const length = Math.min(trailer.readUInt32LE(TRAILER.checksumBytes), size - TRAILER.bytes);
  const head = readAt(file, size - TRAILER.bytes - length, length);
  if (checksumOf(head) !== trailer.toString('latin1', 0, TRAILER.checksumBytes)) return undefined;
  futimesSync(file, new Date(), new Date());
  const [value, expected] = deserialize(head) as [unknown, string];
  // Another process may replace the entry in between, which the checksum shows.
  const readBulk = (bulk: number, blocks: Iterable<Uint8Array>): string => {
    const checksum = createChecksum();
    for (const block of blocks) checksum.add(block.subarray(0, readSync(bulk, block)));
    return checksum.end();
  };
  return { value, fill: (blocks) => withFile(path, 'r', (bulk) => readBulk(bulk, blocks)) === expected };
}

function readAt(file: number, position: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  readSync(file, bytes, 0, length, position);
  return bytes;
}

function checksumOf(bytes: Uint8Array): string {
  const checksum = createChecksum();
  checksum.add(bytes);
  return checksum.end();
}

/** Removes the expired entries, and then the least recently used ones, until the next writes fit too. */
export function evict(directory: string, { bytesMax, idleMs } = CACHE_LIMITS): void {
  const files = (orUndefined(() => readdirSync(directory)) ?? [])
    .filter((name) => OWN_NAME.test(name))
    .flatMap((name) => {
      const stats = orUndefined(() => statSync(join(directory, name)));
      return stats === undefined ? [] : [{ name, bytes: stats.size, ageMs: Date.now() - stats.mtimeMs }];
    });
  let total = 0;
  for (const { name, bytes, ageMs } of files.sort((a, b) => a.ageMs - b.ageMs)) {
    const isExpired = ageMs > (name.endsWith('.draft') ? DRAFT_IDLE_MS : idleMs);
    if (!isExpired) total += bytes;
    if (isExpired || total > (1 - WRITTEN_SHARE) * bytesMax) orUndefined(() => rmSync(join(directory, name)));
  }
}

function withFile<Result>(path: string, flags: string, use: (file: number) => Result): Result | undefined {
  return orUndefined(() => {
    const file = openSync(path, flags, 0o600);
    try {
      return use(file);
    } finally {
      closeSync(file);
    }
  });
}

/** Ignores the errors that Node.js reports with a code: those of the disk, and those of a damaged length. */
function orUndefined<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    if (error instanceof Error && typeof (error as NodeJS.ErrnoException).code === 'string') return undefined;
    throw error;
  }
}
