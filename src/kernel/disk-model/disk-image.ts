/** Builds the files of a crash state. Whole pages are shared with the recording, and holes take no memory. */
import { murmurHash3 } from '../fingerprint.ts';
import type { CrashState } from './crash-state.ts';
import { type Change, type FileHistory, type Inode, PAGE_BYTES, setEntry } from './file-history.ts';

export interface ImageEntry {
  readonly inode: Inode;
  readonly size: number;
  /** Pages by index, with zeros beyond `size`. */
  readonly pages: ReadonlyMap<number, Uint8Array>;
}

/** The entries by relative path. A directory precedes its children. */
export type DiskImage = ReadonlyMap<string, ImageEntry>;

export function imageOf({ root }: FileHistory, { point, lost }: CrashState): DiskImage {
  const dropped = new Set(lost);
  const keptOf = ({ changes }: Inode): Change[] => changes.filter((each) => each.call < point && !dropped.has(each));
  const image = new Map<string, ImageEntry>();
  const directories = new Map([[root, '']]);
  for (const [directory, prefix] of directories) {
    const entries = new Map<string, Inode>();
    for (const change of keptOf(directory)) {
      if (change.kind === 'entries')
        for (const each of change.entries) if (each.parent === directory) setEntry(entries, each);
    }
    for (const [name, inode] of entries) {
      image.set(prefix + name, { inode, ...contentOf(inode.type === 'file' ? keptOf(inode) : []) });
      if (inode.type === 'directory' && !directories.has(inode)) directories.set(inode, `${prefix}${name}/`);
    }
  }
  return image;
}

function contentOf(changes: readonly Change[]): Omit<ImageEntry, 'inode'> {
  const pages = new Map<number, Uint8Array>();
  const copies = new Set<Uint8Array>();
  let size = 0;
  const writable = (index: number): Uint8Array => {
    const page = pages.get(index);
    if (page !== undefined && copies.has(page)) return page;
    const copy = page === undefined ? new Uint8Array(PAGE_BYTES) : new Uint8Array(page);
    copies.add(copy);
    pages.set(index, copy);
    return copy;
  };
  const clip = (): void => {
    for (const index of pages.keys()) {
      if (index * PAGE_BYTES >= size) pages.delete(index);
      else if ((index + 1) * PAGE_BYTES > size) writable(index).fill(0, size % PAGE_BYTES);
    }
  };
  for (const change of changes) {
    if (change.kind === 'size') {
      size = change.grows ? Math.max(size, change.size) : Math.min(size, change.size);
      if (!change.grows) clip();
    } else if (change.kind === 'data') {
      const { offset, bytes } = change;
      const index = Math.floor(offset / PAGE_BYTES);
      if (bytes.length === PAGE_BYTES) pages.set(index, bytes);
      else writable(index).set(bytes, offset % PAGE_BYTES);
      if (change.grows) size = Math.max(size, offset + bytes.length);
    }
  }
  clip();
  return { size, pages };
}

const pageHashes = new WeakMap<Uint8Array, string>();

/** Images with the same names and contents have the same fingerprint. */
export function fingerprintOf(image: DiskImage): string {
  const zeros = murmurHash3(new Uint8Array(PAGE_BYTES));
  const lines = [...image].map(([path, { inode, size, pages }]) => {
    const hashes = [...pages].flatMap(([index, page]) => {
      const hash = pageHashes.get(page) ?? murmurHash3(page);
      pageHashes.set(page, hash);
      return hash === zeros ? [] : `${index}:${hash}`;
    });
    return JSON.stringify([path, inode.type, inode.target, size, hashes.sort()]);
  });
  return murmurHash3(new TextEncoder().encode(lines.sort().join('\n')));
}
