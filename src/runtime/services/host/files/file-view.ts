/**
 * A private copy-on-write view of the whole file system, like an overlay mount. Changed entries live below `root`, at
 * their absolute path, and whiteouts hide real ones. An undo log makes a rollback cost only as much as the changes.
 *
 * A *path* is canonical, as the processes know it. Its *location* is the real or private entry that it denotes.
 */
import {
  existsSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  renameSync,
  rmSync,
  type Stats,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { copyEntry, failCall, isSpecial, isWithin, statOf } from './entries.ts';
import { SavedFile } from './saved-file.ts';
import { WatchedNames } from './watched-names.ts';

const LINKS_MAX = 40;

export interface Entry {
  readonly path: string;
  readonly location: string;
  /** Undefined if the entry does not exist in the view. */
  readonly stats: Stats | undefined;
}

export interface ResolvedEntry extends Entry {
  /** Whether the kernel would resolve the name to the same location. */
  readonly isDirect: boolean;
}

export class FileView {
  readonly folder: string;
  readonly root: string;
  readonly names: WatchedNames;
  /** A whiteout hides a real entry and everything below it. */
  readonly whiteouts = new Set<string>();
  /** The private files that have only what the test appended. */
  readonly tails = new Set<string>();
  private readonly undoLog: (() => void)[] = [];
  /** The files whose content has been saved since the last mark, by inode. */
  private readonly saved = new Map<number, SavedFile>();
  /** The inodes that have been created since the last mark. */
  private readonly fresh = new Set<number>();
  /** The files that the last rollback reverted. Their copies are still valid, which spares a large file a copy per schedule. */
  private readonly reverted = new Map<number, SavedFile>();
  private spareCount = 0;

  constructor(folder: string) {
    this.folder = folder;
    this.root = join(folder, 'root');
    this.names = new WatchedNames(join(folder, 'names'));
    mkdirSync(this.root);
  }

  /** Resolves an absolute name as path_resolution(7) describes. `thread` gives /proc/self its meaning. */
  resolve(name: string, follows: boolean, thread: number): ResolvedEntry {
    const pending = this.pathOf(name).split('/').filter(Boolean);
    let [entry, isDirect, links] = [this.lookUp('/'), !isWithin(this.root, name), 0];
    for (let part = pending.shift(); part !== undefined; part = pending.shift()) {
      if (!entry.stats?.isDirectory()) failCall(entry.stats ? 'ENOTDIR' : 'ENOENT');
      const isSelf = entry.path === '/proc' && (part === 'self' || part === 'thread-self');
      const next = this.lookUp(join(entry.path, isSelf ? String(thread) : part));
      isDirect &&= next.location === next.path;
      const target = next.stats?.isSymbolicLink() && (follows || pending.length > 0) ? linkTarget(next) : undefined;
      if (target === undefined) entry = next;
      else {
        if (++links > LINKS_MAX) failCall('ELOOP');
        isDirect &&= !isWithin(this.root, target);
        if (target.startsWith('/')) entry = this.lookUp('/');
        pending.unshift(...this.pathOf(target).split('/').filter(Boolean));
      }
    }
    if (name.endsWith('/') && entry.stats?.isFile()) failCall('ENOTDIR');
    return { ...entry, isDirect };
  }

  /** A real folder stays its own location, even if it has private entries. Sockets and pipes are always real. */
  lookUp(path: string): Entry {
    const location = this.root + path;
    const stats = statOf(location);
    if (stats?.isDirectory() === false) return { path, location, stats };
    const real = statOf(path);
    const isReal = isSpecial(real) || (!this.isHidden(path) && (stats === undefined || real?.isDirectory()));
    return isReal ? { path, location: path, stats: real } : { path, location, stats };
  }

  /** Unlike `lookUp`, it accepts a path whose parents may have been replaced by links. */
  isFolder(path: string): boolean {
    return path === '/' || (this.isFolder(dirname(path)) && this.lookUp(path).stats?.isDirectory() === true);
  }

  pathOf(location: string): string {
    return isWithin(this.root, location) ? location.slice(this.root.length) || '/' : location;
  }

  list({ path, location }: Entry): Entry[] {
    const folders = [...new Set([location, this.root + path])].filter((folder) => existsSync(folder));
    const names = new Set(folders.flatMap((folder) => readdirSync(folder)));
    return [...names]
      .sort()
      .map((name) => this.lookUp(join(path, name)))
      .filter(({ stats }) => stats);
  }

  /** The entry and everything below it, parents first. */
  tree(entry: Entry): Entry[] {
    return [entry, ...(entry.stats?.isDirectory() ? this.list(entry).flatMap((each) => this.tree(each)) : [])];
  }

  /** The folder for the private entries of an existing folder. It changes nothing in the view, so it is never undone. */
  privateFolder(path: string): string {
    mkdirSync(this.root + path, { recursive: true });
    return this.root + path;
  }

  /** `make` creates the private entry at the location, which must be free. */
  create(path: string, make: (location: string) => void): string {
    const location = this.root + path;
    this.privateFolder(dirname(path));
    make(location);
    this.undoLog.push(() => rmSync(location, { recursive: true, force: true }));
    const stats = lstatSync(location);
    if (stats.nlink === 1) this.fresh.add(stats.ino);
    this.names.add(path, stats.isSymbolicLink());
    return location;
  }

  /** Makes the path and its parents folders. */
  createFolders(path: string): void {
    if (this.isFolder(path)) return;
    this.createFolders(dirname(path));
    this.remove(path);
    this.create(path, mkdirSync);
  }

  copyUp({ path, location }: Entry): string {
    return location === path ? this.create(path, (copy) => copyEntry(path, copy)) : location;
  }

  /** Spares the copy of a large log. */
  createTail(path: string): string {
    this.tails.add(path);
    return this.create(path, (location) => writeFileSync(location, ''));
  }

  /** Call it before a private file changes. */
  saveContent(location: string): SavedFile {
    const { ino } = lstatSync(location);
    const known = this.saved.get(ino);
    if (known !== undefined) return known;
    const reusable = this.reverted.get(ino);
    const isReusable = reusable?.isCurrentAt(location) && this.reverted.delete(ino);
    const file = reusable && isReusable ? reusable : new SavedFile(location, this.sparePath());
    file.needsRevert = !this.fresh.has(ino);
    this.saved.set(ino, file);
    this.undoLog.push(() => {
      file.revert();
      this.reverted.get(ino)?.discard();
      this.reverted.set(ino, file);
    });
    return file;
  }

  remove(path: string): void {
    this.privateFolder(dirname(path));
    if (statOf(this.root + path)) this.moveLocation(this.root + path, this.sparePath());
    const real = statOf(path);
    if (real === undefined || this.isHidden(path)) return;
    this.names.add(path, real.isSymbolicLink());
    this.whiteouts.add(path);
    this.undoLog.push(() => this.whiteouts.delete(path));
  }

  /** Renames a tree, and replaces the destination. */
  move(from: Entry, to: string): void {
    for (const entry of this.tree(from)) {
      if (entry.stats?.isDirectory()) this.privateFolder(entry.path);
      else if (!isSpecial(entry.stats)) this.copyUp(entry);
      this.names.add(entry.path);
      this.names.add(entry === from ? to : entry.path, entry.stats?.isSymbolicLink());
    }
    // A concurrent reader must find the old or the new file, so the destination is replaced in one step.
    const replaced = this.root + to;
    if (statOf(replaced)?.isFile()) {
      const spare = this.sparePath();
      linkSync(replaced, spare);
      this.undoLog.push(() => renameSync(spare, replaced));
    } else this.remove(to);
    this.moveLocation(this.root + from.path, replaced);
    this.remove(from.path);
  }

  /** Returns the position to which `rollBack` can return. Writes through open descriptors need `saveContent`. */
  mark(): number {
    this.fresh.clear();
    this.saved.clear();
    return this.undoLog.length;
  }

  rollBack(mark: number): void {
    for (const file of this.reverted.values()) file.discard();
    this.reverted.clear();
    for (; this.undoLog.length > mark; this.undoLog.pop()) this.undoLog.at(-1)?.();
    this.mark();
  }

  /** An unused path on the file system of the private entries. */
  sparePath(): string {
    return join(this.folder, String(this.spareCount++));
  }

  private moveLocation(from: string, to: string): void {
    renameSync(from, to);
    this.undoLog.push(() => renameSync(to, from));
  }

  private isHidden(path: string): boolean {
    if (this.whiteouts.size === 0) return false;
    for (let each = path; each !== '/'; each = dirname(each)) if (this.whiteouts.has(each)) return true;
    return false;
  }
}

/** Only the kernel can follow a link in /proc to a pipe, a socket or a deleted file. */
function linkTarget({ path, location }: Entry): string | undefined {
  const target = readlinkSync(location);
  return /^\/proc\/\d/.test(path) && !(target.startsWith('/') && existsSync(target)) ? undefined : target;
}
