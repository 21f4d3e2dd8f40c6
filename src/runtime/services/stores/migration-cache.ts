/** Keeps the images of migrated stores between runs, within limits on their age and total size. */

import { existsSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Inputs } from '../../../kernel/services/project-state.ts';
import { publishFolder, writableCache } from '../../files/user-cache.ts';
import { areUnchanged, withDigests } from '../inputs/traced-files.ts';
import type { VariableDigests } from '../inputs/variables.ts';
import { syncFolder } from './data-folder.ts';
import type { Migrated } from './migration.ts';

const AGE_MS_MAX = 12 * 3_600_000;
const BYTES_MAX = 2 * 1024 ** 3;
/** A branch with a new migration must not evict the image of its base. */
const ENTRIES_PER_KEY = 4;
const MANIFEST = 'manifest.json';
/** The GitHub Action does not upload the folder for images that contain a secret. */
const FOLDERS = { shared: 'migrations', secret: 'private-migrations' };

export interface Image {
  /** Has one entry per store, and the files that the migration wrote. */
  readonly folder: string;
  /** The end of the migration. Each deployment starts at this time of day, so that seeded times do not age. */
  readonly wallMs: number;
  /** Equal for the images of several services that one run created. */
  readonly batch?: string | undefined;
  /** The files that its migration used. Absent if they are unknown. */
  readonly inputs?: Inputs | undefined;
  /** The environment of its commands. */
  readonly variables?: VariableDigests | undefined;
}

interface Manifest extends Omit<Image, 'folder'> {
  readonly bytes: number;
  readonly inputs: Inputs;
}

/** Copies an image with unchanged inputs to `folder`, because another run may evict the entry. */
export function loadImage(key: string, folder: string, isUsable: (image: Image) => boolean): Image | undefined {
  for (const entry of entriesOf(key))
    try {
      const { bytes, ...manifest } = readManifest(entry);
      const image = { ...manifest, folder };
      if (isExpired(image.wallMs) || !areUnchanged(image.inputs) || !isUsable(image)) continue;
      syncFolder(join(entry, 'image'), folder);
      if (sizeOf(folder) !== bytes) return undefined;
      utimesSync(entry, new Date(), new Date());
      return image;
    } catch {
      // The entry is damaged, and the next migration supersedes it.
      return undefined;
    }
  return undefined;
}

export function saveImage(key: string, { folder, ...image }: Image, { inputs, hasSecret }: Migrated): void {
  const [root, bytes] = [writableCache(process.env), sizeOf(folder)];
  if (root === undefined || bytes > BYTES_MAX / 2) return;
  const cache = join(root, hasSecret ? FOLDERS.secret : FOLDERS.shared);
  publishFolder(join(cache, `${image.wallMs}-${key}`), (draft) => {
    for (const entry of entriesOf(key).slice(ENTRIES_PER_KEY - 1)) rmSync(entry, { recursive: true, force: true });
    evict(cache, BYTES_MAX - bytes);
    syncFolder(folder, join(draft, 'image'));
    const manifest: Manifest = { ...image, bytes, inputs: withDigests(inputs) };
    writeFileSync(join(draft, MANIFEST), JSON.stringify(manifest));
  });
}

/** The most recently used entry is first. */
function entriesOf(key: string): string[] {
  const root = writableCache(process.env);
  const caches = root === undefined ? [] : Object.values(FOLDERS).map((name) => join(root, name));
  return caches
    .filter(existsSync)
    .flatMap((cache) => readdirSync(cache).flatMap((name) => (name.endsWith(key) ? join(cache, name) : [])))
    .sort((a, b) => modifiedMs(b) - modifiedMs(a));
}

function modifiedMs(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

/** Removes expired entries, and the oldest ones beyond `bytesMax`. */
function evict(cache: string, bytesMax: number): void {
  const entries = readdirSync(cache).map((name) => {
    try {
      return { name, ...readManifest(join(cache, name)) };
    } catch {
      // A draft has no manifest yet.
      return { name, bytes: 0, wallMs: modifiedMs(join(cache, name)) };
    }
  });
  let total = 0;
  for (const { name, bytes, wallMs } of entries.sort((a, b) => b.wallMs - a.wallMs)) {
    if (!isExpired(wallMs) && total + bytes <= bytesMax) total += bytes;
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
