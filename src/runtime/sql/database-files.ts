/**
 * Provides the database that a query reads, in a temporary folder that only the user can open. The name of the folder has
 * the id of its process, so that a later process removes what a crash left behind.
 */
import {
  closeSync,
  lstatSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CallCache } from '../../kernel/call-services.ts';
import { FailureError, fail } from '../../kernel/failure.ts';

const FOLDER_NAME = /^quorate-sql-(\d+)-/;
const BLOCK_BYTES = 2 ** 20;

export interface StoredDatabase {
  readonly cache: CallCache;
  readonly key: string;
  /** A database of another version is replaced. */
  readonly version: string;
}

/** Calls `use` with the path of a copy of the stored database. If there is none, `build` writes it. */
export async function withDatabase<Result>(
  stored: StoredDatabase | undefined,
  build: (path: string) => Promise<void>,
  use: (path: string) => Promise<Result>,
): Promise<Result> {
  removeAbandoned();
  const folder = withDiskErrors(() => mkdtempSync(join(tmpdir(), `quorate-sql-${process.pid}-`)));
  const path = join(folder, 'records.db');
  try {
    if (stored === undefined || !restore(stored, path)) {
      withDiskErrors(() => writeFileSync(path, '', { mode: 0o600 }));
      await build(path).catch((error: unknown) =>
        withDiskErrors(() => {
          throw error;
        }),
      );
      stored?.cache.write(stored.key, [stored.version, statSync(path).size], blocksFrom(path));
    }
    return await use(path);
  } finally {
    remove(folder);
  }
}

function restore({ cache, key, version }: StoredDatabase, path: string): boolean {
  const entry = cache.read(key);
  const [storedVersion, bytes = 0] = (entry?.value ?? []) as [string?, number?];
  return storedVersion === version && entry?.fill(blocksInto(path, bytes)) === true;
}

function* blocksFrom(path: string): Generator<Uint8Array> {
  const [file, block] = [openSync(path, 'r'), Buffer.alloc(BLOCK_BYTES)];
  try {
    for (let length = readSync(file, block); length > 0; length = readSync(file, block))
      yield block.subarray(0, length);
  } finally {
    closeSync(file);
  }
}

function* blocksInto(path: string, bytes: number): Generator<Uint8Array> {
  const buffer = Buffer.alloc(BLOCK_BYTES);
  for (let at = 0; at < bytes; at += BLOCK_BYTES) {
    const block = buffer.subarray(0, bytes - at);
    yield block;
    writeFileSync(path, block, { flag: 'a', mode: 0o600 });
  }
}

/** Removes only the user's own folders, because the temporary directory is shared. */
function removeAbandoned(): void {
  succeeds(() => {
    for (const name of readdirSync(tmpdir())) {
      const [pid, path] = [FOLDER_NAME.exec(name)?.[1], join(tmpdir(), name)];
      const stats = pid === undefined ? undefined : lstatSync(path, { throwIfNoEntry: false });
      const isOwn = stats?.isDirectory() === true && stats.uid === (process.getuid?.() ?? stats.uid);
      if (isOwn && !succeeds(() => process.kill(Number(pid), 0))) remove(path);
    }
  });
}

function remove(folder: string): void {
  succeeds(() => rmSync(folder, { recursive: true, force: true }));
}

function succeeds(action: () => unknown): boolean {
  try {
    action();
    return true;
  } catch {
    return false;
  }
}

function withDiskErrors<Result>(action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    const isDisk = error instanceof Error && ('syscall' in error || /disk|unable to open/.test(error.message));
    if (!isDisk || error instanceof FailureError) throw error;
    return fail('run/store_unavailable', {
      message: `the table cannot be written: ${error.message}`,
      received: tmpdir(),
      expected: 'a writable temporary directory with free space',
      nextStep: 'Free some space, or set TMPDIR to another directory.',
    });
  }
}
