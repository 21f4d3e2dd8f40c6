/** Damages the data folder of a stopped server: cuts the tail of a file, flips a bit, or deletes everything. */
import { closeSync, ftruncateSync, lstatSync, openSync, readdirSync, readSync, rmSync, writeSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { DamageKind } from '../../../kernel/disks.ts';
import { plural } from '../../../kernel/format.ts';
import type { Prng } from '../../../kernel/prng.ts';

/** The target is one of the most recently modified files, because those hold the data of the workload. */
const CANDIDATES_MAX = 3;
const CHUNK_BYTES = 1 << 20;

interface DataFile {
  readonly path: string;
  readonly size: number;
  readonly modifiedMs: number;
}

export function damageFolder(folder: string, kind: DamageKind, rng: Prng): string | undefined {
  const files = listFiles(folder);
  if (kind === 'wipe') {
    for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true, force: true });
    return files.length === 0 ? undefined : `${plural(files.length, 'file')} deleted`;
  }
  const candidates: { readonly path: string; readonly used: number }[] = [];
  for (const file of files.sort((a, b) => b.modifiedMs - a.modifiedMs)) {
    const used = usedLength(file);
    if (used > 0) candidates.push({ path: file.path, used });
    if (candidates.length === CANDIDATES_MAX) break;
  }
  const target = candidates.length === 0 ? undefined : candidates[rng.nextInt(candidates.length)];
  if (target === undefined) return undefined;
  const { path, used } = target;
  // The second half holds the recent records, and damage to a header would only prevent the start.
  const offset = used - 1 - Math.floor((rng.nextFloat() * used) / 2);
  return withFile(path, (fd) => {
    if (kind === 'truncate') {
      ftruncateSync(fd, offset);
      return `${relative(folder, path)} cut from ${used} to ${offset} bytes`;
    }
    const byte = Buffer.alloc(1);
    readSync(fd, byte, 0, 1, offset);
    writeSync(fd, Buffer.of(byte.readUInt8() ^ (1 << rng.nextInt(8))), 0, 1, offset);
    return `a bit flipped at byte ${offset} of ${relative(folder, path)}`;
  });
}

/** Symbolic and hard links are skipped, because they may lead to the user's files outside the folder. */
function listFiles(folder: string): DataFile[] {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    const status = lstatSync(path);
    if (status.isDirectory()) return listFiles(path);
    const isWritable = (status.mode & 0o600) === 0o600;
    const isOwn = status.isFile() && status.nlink === 1;
    return isOwn && isWritable ? [{ path, size: status.size, modifiedMs: status.mtimeMs }] : [];
  });
}

/** The length without trailing zeros, so that the unused part of a preallocated log is not the target. */
function usedLength({ path, size }: DataFile): number {
  const chunk = Buffer.alloc(CHUNK_BYTES);
  const zeros = Buffer.alloc(CHUNK_BYTES);
  return withFile(path, (fd) => {
    for (let end = size; end > 0; end -= CHUNK_BYTES) {
      const start = Math.max(0, end - CHUNK_BYTES);
      const data = chunk.subarray(0, readSync(fd, chunk, 0, end - start, start));
      if (!data.equals(zeros.subarray(0, data.length))) return start + data.findLastIndex((byte) => byte !== 0) + 1;
    }
    return 0;
  });
}

function withFile<Result>(path: string, use: (fd: number) => Result): Result {
  const fd = openSync(path, 'r+');
  try {
    return use(fd);
  } finally {
    closeSync(fd);
  }
}
