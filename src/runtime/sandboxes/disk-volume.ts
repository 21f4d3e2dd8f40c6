/**
 * The state of a simulated disk: a tree of files over the machine's own, and a journal of unsynced directory changes.
 *
 * As in ext4 and XFS, directory changes become durable in order. Syncing a file or directory commits the journal up to
 * the last change that involves it, which includes the creation of a new file and of its parents.
 */
import type { Prng } from '../../kernel/prng.ts';
import { NotSimulatable } from '../../kernel/sandbox.ts';
import { DiskError, SIMULATED_TMPDIR } from '../../kernel/simulated-disk.ts';
import { FileContent } from './disk-file.ts';
import { hostContent, hostEntry, hostNames } from './host-files.ts';

/** The total size of the files that a node may write. Beyond it, writes fail with `ENOSPC`. */
export const DISK_BYTES_MAX = 32 * 1024 ** 2;
/** Like a kernel, the disk writes changes back on its own once too many are pending. */
const UNDO_BYTES_MAX = 8 * 1024 ** 2;
const JOURNAL_LENGTH_MAX = 4096;
/** The probability that a power failure keeps some of the unsynced directory changes. */
const PREFIX_PROBABILITY = 0.5;

export const NULL_DEVICE = '/dev/null';

export type Inode = File | Directory;

export class Directory {
  /** The sequence number of the last journal entry that involves this inode. */
  lastChange = 0;
  /** The names that were looked up or changed. Undefined marks a name that does not exist. */
  readonly entries = new Map<string, Inode | undefined>();
  /** The real directory that provides all other names. The root is the empty string. */
  readonly hostPath: string | undefined;

  constructor(hostPath?: string) {
    this.hostPath = hostPath;
  }
}

export class File {
  lastChange = 0;
  /** The number of the first mount that wrote the current content. */
  firstWriter = Number.POSITIVE_INFINITY;
  /** The bytes that count toward the size limit. */
  chargedBytes = 0;
  /** Whether the file's removal is durable. It may still be open. */
  isReleased = false;
  readonly hostPath: string | undefined;
  private loaded: FileContent | undefined;

  constructor(hostPath?: string) {
    this.hostPath = hostPath;
  }

  get size(): number {
    return this.loaded?.size ?? (this.hostPath === undefined ? 0 : (hostEntry(this.hostPath)?.size ?? 0));
  }

  get content(): FileContent {
    this.loaded ??= new FileContent(this.hostPath === undefined ? undefined : loadOriginal(this.hostPath));
    return this.loaded;
  }
}

function loadOriginal(path: string): Uint8Array {
  const entry = hostEntry(path);
  if (entry?.kind === 'special') throw new NotSimulatable(`it opens ${path}, which is not a regular file`);
  if ((entry?.size ?? 0) > DISK_BYTES_MAX) {
    throw new NotSimulatable(`it opens ${path}, which is larger than ${DISK_BYTES_MAX / 1024 ** 2} MiB`);
  }
  return hostContent(path);
}

/** A name in a directory, and the inode that it referred to when it was looked up. */
export interface Link {
  readonly parent: Directory;
  readonly name: string;
  readonly inode: Inode | undefined;
}

/** A creation has only `to`, a removal only `from`, and a rename both. */
interface JournalEntry {
  readonly sequence: number;
  readonly from: Link | undefined;
  readonly to: Link | undefined;
}

export class Volume {
  private readonly root: Directory;
  private readonly hidden: readonly string[];
  private readonly dirty = new Set<File>();
  private journal: JournalEntry[] = [];
  private sequence = 0;
  private usedBytes = 0;
  private undoBytes = 0;

  constructor(hidden: readonly string[]) {
    this.hidden = hidden;
    this.root = new Directory(hidden.includes('/') ? undefined : '');
    this.provide(SIMULATED_TMPDIR, new Directory());
    this.provide(NULL_DEVICE, new File());
  }

  /** Fails if the parent is not a directory. The root has the empty name. */
  resolve(path: string): Link {
    let parent = this.root;
    let start = 1;
    for (let end = path.indexOf('/', start); end !== -1; end = path.indexOf('/', start)) {
      const next = this.child(parent, path.slice(start, end));
      if (!(next instanceof Directory)) throw new DiskError(next === undefined ? 'ENOENT' : 'ENOTDIR');
      parent = next;
      start = end + 1;
    }
    const name = path.slice(start);
    return { parent, name, inode: name === '' ? parent : this.child(parent, name) };
  }

  list(directory: Directory): string[] {
    const originals = directory.hostPath === undefined ? [] : hostNames(directory.hostPath || '/');
    const names = new Set([...originals, ...directory.entries.keys()]);
    return [...names].filter((name) => this.child(directory, name) !== undefined).sort();
  }

  /** Atomically removes the name `from` and points the name `to` at `inode`. */
  relink(inode: Inode, from: Link | undefined, to: Link | undefined): void {
    if (this.journal.length >= JOURNAL_LENGTH_MAX) this.commit(this.sequence - JOURNAL_LENGTH_MAX / 2);
    const sequence = ++this.sequence;
    this.journal.push({ sequence, from, to });
    inode.lastChange = sequence;
    if (from !== undefined) {
      from.parent.entries.set(from.name, undefined);
      from.parent.lastChange = sequence;
    }
    if (to !== undefined) {
      to.parent.entries.set(to.name, inode);
      to.parent.lastChange = sequence;
    }
  }

  write(file: File, bytes: Uint8Array, position: number): void {
    const content = this.beginChange(file, Math.max(file.size, position + bytes.length));
    content.write(bytes, position);
    this.undoBytes += content.undoBytes;
  }

  truncate(file: File, size: number): void {
    const content = this.beginChange(file, size);
    content.truncate(size);
    this.undoBytes += content.undoBytes;
  }

  sync(inode: Inode): void {
    if (inode instanceof File && this.dirty.delete(inode)) {
      this.undoBytes -= inode.content.undoBytes;
      inode.content.sync();
    }
    this.commit(inode.lastChange);
  }

  /** Returns the number of lost writes, truncations, renames and removals. What remains is durable. */
  losePower(prng: Prng): number {
    const { length } = this.journal;
    const kept = length > 0 && prng.nextFloat() < PREFIX_PROBABILITY ? 1 + prng.nextInt(length) : 0;
    let lost = 0;
    for (const file of this.dirty) {
      lost += file.content.losePower(prng);
      this.charge(file, file.size);
    }
    this.dirty.clear();
    this.undoBytes = 0;
    for (const { from, to } of this.journal.splice(kept).reverse()) {
      if (from === undefined) this.release(to?.parent.entries.get(to.name));
      else lost += 1;
      to?.parent.entries.set(to.name, to.inode);
      from?.parent.entries.set(from.name, from.inode);
    }
    this.commit(this.sequence);
    return lost;
  }

  /** Reserves space, and takes the file's undo log out of `undoBytes`; the caller adds it back after the change. */
  private beginChange(file: File, size: number): FileContent {
    const { content } = file;
    if (size > file.chargedBytes && this.usedBytes + size - file.chargedBytes > DISK_BYTES_MAX) {
      // Removed files occupy space until their removal is committed.
      this.commit(this.sequence);
      if (this.usedBytes + size - file.chargedBytes > DISK_BYTES_MAX) throw new DiskError('ENOSPC');
    }
    if (this.undoBytes > UNDO_BYTES_MAX) for (const each of this.dirty) this.sync(each);
    this.charge(file, size);
    this.dirty.add(file);
    this.undoBytes -= content.undoBytes;
    return content;
  }

  private charge(file: File, size: number): void {
    if (file.isReleased) return;
    this.usedBytes += size - file.chargedBytes;
    file.chargedBytes = size;
  }

  private commit(sequence: number): void {
    const first = this.journal[0];
    if (first === undefined || first.sequence > sequence) return;
    const end = this.journal.findIndex((entry) => entry.sequence > sequence);
    for (const { from, to } of this.journal.splice(0, end === -1 ? this.journal.length : end)) {
      this.release(to === undefined ? from?.inode : to.inode);
    }
  }

  private release(inode: Inode | undefined): void {
    if (!(inode instanceof File)) return;
    this.charge(inode, 0);
    inode.isReleased = true;
    if (this.dirty.delete(inode)) {
      this.undoBytes -= inode.content.undoBytes;
      inode.content.sync();
    }
  }

  private child({ entries, hostPath }: Directory, name: string): Inode | undefined {
    const known = entries.get(name);
    if (known !== undefined || hostPath === undefined || entries.has(name)) return known;
    const original = this.original(`${hostPath}/${name}`);
    entries.set(name, original);
    return original;
  }

  private original(path: string): Inode | undefined {
    const entry = hostEntry(path);
    if (entry === undefined) return undefined;
    const isHidden = this.hidden.includes(path);
    if (entry.kind === 'directory') return new Directory(isHidden ? undefined : path);
    return isHidden ? undefined : new File(path);
  }

  /** Adds an inode that every disk has, and any missing parents. */
  private provide(path: string, inode: Inode): void {
    const names = path.split('/').slice(1);
    const last = names.pop() as string;
    let parent = this.root;
    for (const name of names) {
      const existing = this.child(parent, name);
      const next = existing instanceof Directory ? existing : new Directory();
      parent.entries.set(name, next);
      parent = next;
    }
    parent.entries.set(last, inode);
  }
}
