/** Compares disk images, and writes them to folders. */
import {
  chmodSync,
  closeSync,
  ftruncateSync,
  lchownSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import type { DiskImage, ImageEntry } from '../../../kernel/disk-model/disk-image.ts';
import { type Inode, PAGE_BYTES } from '../../../kernel/disk-model/file-history.ts';

const ZEROS = new Uint8Array(PAGE_BYTES);

export function differingPaths(a: DiskImage, b: DiskImage): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((path) => !isSame(a.get(path), b.get(path)));
}

function isSame(a: ImageEntry | undefined, b: ImageEntry | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  if (a.size !== b.size || a.inode.type !== b.inode.type || a.inode.target !== b.inode.target) return false;
  return [...new Set([...a.pages.keys(), ...b.pages.keys()])].every((index) => {
    const [first = ZEROS, second = ZEROS] = [a.pages.get(index), b.pages.get(index)];
    return first === second || Buffer.compare(first, second) === 0;
  });
}

export function restoreFolder(folder: string, image: DiskImage): void {
  // A recovery may have removed the folder, or replaced it with a link.
  if (lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
    rmSync(folder, { force: true });
    mkdirSync(folder, { mode: 0o700 });
  }
  replacePaths(folder, image, readdirSync(folder), [...image.keys()]);
}

/** A file is replaced and never overwritten, because it may be a link to one of the user's files. */
export function replacePaths(
  folder: string,
  image: DiskImage,
  removed: readonly string[],
  added: readonly string[],
): void {
  const { uid, gid } = lstatSync(folder);
  for (const path of removed) rmSync(join(folder, path), { recursive: true, force: true, maxRetries: 3 });
  const missing = new Set(added);
  const written = new Map<Inode, string>();
  for (const [name, { inode }] of image) if (!missing.has(name)) written.set(inode, join(folder, name));
  for (const [name, entry] of image) {
    if (!missing.has(name)) continue;
    const { inode } = entry;
    const path = join(folder, name);
    const twin = written.get(inode);
    if (inode.type === 'directory') mkdirSync(path, { mode: inode.permissions | 0o700 });
    else if (inode.type === 'symlink') symlinkSync(inode.target, path);
    else if (twin === undefined) writeFile(path, entry);
    else linkSync(twin, path);
    written.set(inode, path);
    if (uid !== process.getuid?.()) lchownSync(path, uid, gid);
  }
}

function writeFile(path: string, { inode, size, pages }: ImageEntry): void {
  const fd = openSync(path, 'wx');
  try {
    for (const [index, page] of pages) writeSync(fd, page, 0, PAGE_BYTES, index * PAGE_BYTES);
    ftruncateSync(fd, size);
  } finally {
    closeSync(fd);
  }
  chmodSync(path, inode.permissions);
}
