/**
 * Keeps each fetch in a private folder until it expires. The name of a folder has its key, its start and its expiry, so
 * that any process can remove it without reading the configuration.
 */

import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { MANIFEST_FILE } from '../../kernel/telemetry.ts';
import { trySyscall } from '../files/file-failures.ts';

const FETCHES_MAX = 16;
/** A call may still read a fetch that is this new, and still write one that has no manifest. */
const IN_USE_MS = { finished: 60_000, running: 10 * 60_000 };

interface Folder {
  readonly path: string;
  readonly key: string;
  readonly startMs: number;
  readonly expiresMs: number;
}

export function fetchDirectory(stateDirectory: string): string {
  return join(stateDirectory, 'fetches');
}

export function newFolder(directory: string, key: string, nowMs: number, keepMs: number): string {
  return join(directory, [key, nowMs, Math.round(nowMs + keepMs), randomBytes(4).toString('hex')].join('-'));
}

/** Removes the expired and the surplus folders, and returns the finished ones that remain, newest first. */
export function expireFetches(directory: string, nowMs: number): readonly Folder[] {
  const names = trySyscall(() => readdirSync(directory));
  const folders = ('code' in names ? [] : names)
    .flatMap((name) => {
      const [, key, start, expiry] = /^([\da-f]+)-(\d+)-(\d+)-[\da-f]{8}$/.exec(name) ?? [];
      return key === undefined
        ? []
        : [{ path: join(directory, name), key, startMs: Number(start), expiresMs: Number(expiry) }];
    })
    .sort((a, b) => b.startMs - a.startMs);
  const finished = folders.flatMap((folder) => {
    const manifest = trySyscall(() => statSync(join(folder.path, MANIFEST_FILE)));
    return 'code' in manifest ? [] : [{ folder, isNew: nowMs - manifest.mtimeMs < IN_USE_MS.finished }];
  });
  const kept = finished
    .filter(({ folder, isNew }, at) => folder.expiresMs > nowMs && (at < FETCHES_MAX || isNew))
    .map(({ folder }) => folder);
  const isRunning = (folder: Folder): boolean =>
    nowMs < Math.max(folder.expiresMs, folder.startMs + IN_USE_MS.running) &&
    !finished.some((each) => each.folder === folder);
  for (const folder of folders)
    if (!kept.includes(folder) && !isRunning(folder))
      trySyscall(() => rmSync(folder.path, { recursive: true, force: true }));
  return kept;
}
