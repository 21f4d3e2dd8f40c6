/** Keeps the images of migrated stores between runs, within limits on their age and total size. */
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { publishFolder, writableCache } from '../../files/user-cache.ts';
import { syncFolder } from './data-folder.ts';
import { areUnchanged, type Inputs } from './migration-inputs.ts';

const AGE_MS_MAX = 12 * 3_600_000;
const BYTES_MAX = 2 * 1024 ** 3;
const MANIFEST = 'manifest.json';

export interface Image {
  /** Has one entry per store, and the files that the migration wrote. */
  readonly folder: string;
  /** The end of the migration. Each deployment starts at this time of day, so that seeded times do not age. */
  readonly wallMs: number;
  /** Equal for the images of several services that one run created. */
  readonly batch?: string | undefined;
  /** The files that its migration used. Absent if they are unknown. */
  readonly inputs?: Inputs | undefined;
}

interface Manifest extends Omit<Image, 'folder'> {
  readonly bytes: number;
  readonly inputs: Inputs;
}

/** Copies the image to the empty `folder`, because another run may evict the entry. */
export function loadImage(key: string, folder: string): Image | undefined {
  const cache = cacheFolder();
  if (cache === undefined) return undefined;
  const entry = join(cache, key);
  try {
    const { wallMs, batch, bytes, inputs } = readManifest(entry);
    if (isExpired(wallMs) || !areUnchanged(inputs)) return undefined;
    syncFolder(join(entry, 'image'), folder);
    return readManifest(entry).wallMs === wallMs && sizeOf(folder) === bytes
      ? { folder, wallMs, batch, inputs }
      : undefined;
  } catch {
    // The entry is missing or damaged.
    return undefined;
  }
}

export function saveImage(key: string, { folder, wallMs, batch }: Image, inputs: Inputs): void {
  const [cache, bytes] = [cacheFolder(), sizeOf(folder)];
  if (cache === undefined || bytes > BYTES_MAX / 2) return;
  publishFolder(join(cache, key), (draft) => {
    evict(cache, key, BYTES_MAX - bytes);
    syncFolder(folder, join(draft, 'image'));
    writeFileSync(join(draft, MANIFEST), JSON.stringify({ wallMs, batch, bytes, inputs } satisfies Manifest));
  });
}

function cacheFolder(): string | undefined {
  const cache = writableCache(process.env);
  return cache && join(cache, 'migrations');
}

/** Removes the entry `key`, expired entries, and the oldest ones beyond `bytesMax`. */
function evict(cache: string, key: string, bytesMax: number): void {
  const entries = readdirSync(cache).map((name) => {
    try {
      return { name, ...readManifest(join(cache, name)) };
    } catch {
      // A draft has no manifest yet.
      return { name, bytes: 0, wallMs: statSync(join(cache, name), { throwIfNoEntry: false })?.mtimeMs ?? 0 };
    }
  });
  let total = 0;
  for (const { name, bytes, wallMs } of entries.sort((a, b) => b.wallMs - a.wallMs)) {
    if (name !== key && !isExpired(wallMs) && total + bytes <= bytesMax) total += bytes;
    else rmSync(join(cache, name), { recursive: true, force: true });
  }
}

function isExpired(wallMs: number): boolean {
  return !(Math.abs(Date.now() - wallMs) < AGE_MS_MAX);
}

function readManifest(entry: string): Manifest {
  return JSON.parse(readFileSync(join(entry, MANIFEST), 'utf8')) as Manifest;
}

function sizeOf(path: string): number {
  const stats = statSync(path);
  return stats.isDirectory() ? readdirSync(path).reduce((sum, name) => sum + sizeOf(join(path, name)), 0) : stats.size;
}
