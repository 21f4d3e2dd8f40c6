/** Applies one file system call to the private view, with the errors that the kernel would return. */
import {
  accessSync,
  chmodSync,
  constants,
  linkSync,
  lstatSync,
  mkdirSync,
  renameSync,
  rmdirSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { fileIdentity } from '../../../files/file-identity.ts';
import type { Decision } from '../isolation/supervisor-channel.ts';
import { copyEntry, failCall, isSpecial, isWithin, OWNER_ACCESS, statOf } from './entries.ts';
import type { Entry, FileView, ResolvedEntry } from './file-view.ts';
import { canWrite, onlyAppends } from './open-files.ts';
import type { SavedFile } from './saved-file.ts';
import type { Access } from './sharing.ts';

const { O_CREAT, O_EXCL, O_TRUNC, O_WRONLY, W_OK } = constants;
const RENAME_NOREPLACE = 1;
const COPY_BYTES_MAX = 1024 ** 3;
const LOG_COPY_BYTES_MAX = 16 * 1024 ** 2;

/** The policy for the process that makes the call. */
export interface CallRules {
  /** Whether a change to the entry bypasses the view. */
  isInPlace(entry: Entry): boolean;
  /** Creates a real folder for an entry that cannot be private. */
  requireRealFolder(path: string): void;
  onAccess(entry: Entry, access: Access): void;
  /** The entry is about to be created, changed or removed in the view. */
  onChange(entry: Entry): void;
  onOpen(entry: Entry, flags: number, file: SavedFile): void;
  onRename(from: string, to: string): void;
  refuse(path: string): never;
}

export class FileCall {
  private readonly view: FileView;
  private readonly rules: CallRules;

  constructor(view: FileView, rules: CallRules) {
    this.view = view;
    this.rules = rules;
  }

  read(entry: ResolvedEntry, access: Access): Decision {
    this.rules.onAccess(entry, access);
    return entry.stats === undefined ? { error: 'ENOENT' } : passOn(entry);
  }

  open(entry: ResolvedEntry, flags: number): Decision {
    const { stats } = entry;
    if (stats && flags & O_CREAT && flags & O_EXCL) this.requireAbsent(entry);
    const isLog = onlyAppends(flags) && (flags & O_WRONLY) !== 0;
    if (!isLog && !(flags & O_TRUNC) && entry.location !== entry.path && this.view.tails.has(entry.path))
      this.rules.refuse(entry.path);
    const mayChange = stats ? stats.isFile() && (canWrite(flags) || flags & O_TRUNC) : flags & O_CREAT;
    if (!mayChange) return this.read(entry, 'read');
    const isInPlace = this.rules.isInPlace(entry);
    if (isInPlace && (stats || entry.isDirect)) return passOn(entry);
    if (stats) accessSync(entry.location, W_OK);
    const location = this.prepareWrite(entry, isLog);
    if (!isInPlace) {
      const file = this.view.saveContent(location);
      file.isAppendOnly &&= onlyAppends(flags);
      this.rules.onOpen(entry, flags, file);
    }
    return { location, isNew: stats === undefined };
  }

  truncate(entry: ResolvedEntry): Decision {
    return this.open(entry, O_WRONLY | O_TRUNC);
  }

  /** Only a regular file has private attributes. For other entries, the call succeeds without an effect. */
  setAttribute(entry: ResolvedEntry, access: Access): Decision {
    const { stats = failCall('ENOENT') } = entry;
    if (isSpecial(stats) || this.rules.isInPlace(entry)) return passOn(entry);
    if (!stats.isFile()) return 'skip';
    const location = this.copyUp(entry);
    this.view.saveContent(location);
    this.rules.onAccess(entry, access);
    return { location };
  }

  /** Only the private folder has the events of the test. */
  watch(entry: ResolvedEntry): Decision {
    if (!entry.stats?.isDirectory() || this.rules.isInPlace(entry)) return this.read(entry, 'examine');
    return { location: this.view.privateFolder(entry.path) };
  }

  mkdir(entry: Entry, mode: number): Decision {
    this.create(entry, (location) => {
      mkdirSync(location);
      chmodSync(location, mode | OWNER_ACCESS);
    });
    return 'skip';
  }

  mknod(entry: ResolvedEntry): Decision {
    if (entry.stats !== undefined) return passOn(entry);
    this.rules.requireRealFolder(dirname(entry.path));
    return entry.isDirect ? 'proceed' : { location: entry.path };
  }

  symlink(entry: Entry, target: string): Decision {
    this.create(entry, (location) => symlinkSync(target, location));
    this.rules.onAccess(entry, 'write');
    return 'skip';
  }

  /** A link between a private and a real entry would let a write cross over, so it becomes a copy. */
  link(from: Entry, to: Entry): Decision {
    if (from.stats === undefined) failCall('ENOENT');
    if (from.stats.isDirectory() || isSpecial(from.stats)) failCall('EPERM');
    const isInPlace = this.rules.isInPlace(from);
    const make = isInPlace === this.rules.isInPlace(to) ? linkSync : copyEntry;
    const source = isInPlace ? from.location : this.copyUp(from);
    this.create(to, (location) => make(source, location));
    this.rules.onAccess(from, 'read');
    this.rules.onAccess(to, 'write');
    return 'skip';
  }

  remove(entry: Entry, isFolder: boolean): Decision {
    this.requireRemovable(entry, isFolder);
    if (isSpecial(entry.stats) || this.rules.isInPlace(entry)) (isFolder ? rmdirSync : unlinkSync)(entry.path);
    else {
      this.onWrite(entry);
      this.view.remove(entry.path);
    }
    return 'skip';
  }

  rename(from: Entry, to: Entry, flags: number): Decision {
    const { view, rules } = this;
    rules.onAccess(from, 'examine');
    const { stats = failCall('ENOENT') } = from;
    if (flags & ~RENAME_NOREPLACE) failCall('EINVAL');
    if (flags & RENAME_NOREPLACE) this.requireAbsent(to);
    if (to.stats && fileIdentity(from.location, lstatSync) === fileIdentity(to.location, lstatSync)) return 'skip';
    if (isWithin(from.path, to.path)) failCall('EINVAL');
    if (to.stats) this.requireRemovable(to, stats.isDirectory());
    for (const entry of [from, to]) this.requireWritableParent(entry);
    if (isSpecial(stats)) return statOf(to.path)?.isFile() ? rules.refuse(to.path) : 'proceed';
    const [isFromInPlace, isToInPlace] = [rules.isInPlace(from), rules.isInPlace(to)];
    if (isToInPlace) rules.requireRealFolder(dirname(to.path));
    if (isFromInPlace && isToInPlace) {
      renameSync(from.path, to.path);
      return 'skip';
    }
    const tree = view.tree(from);
    this.requireCopyable(from.path, tree);
    const destinationOf = ({ path }: Entry): string => to.path + path.slice(from.path.length);
    for (const entry of tree) {
      if (!isFromInPlace) this.onWrite(entry);
      if (!isToInPlace) this.onWrite(entry === from ? to : { ...to, path: destinationOf(entry), stats: undefined });
    }
    if (!isFromInPlace && !isToInPlace) {
      rules.onRename(from.path, to.path);
      view.move(from, to.path);
      return 'skip';
    }
    if (to.stats) this.remove(to, stats.isDirectory());
    for (const entry of tree.filter((each) => !isSpecial(each.stats))) {
      if (isToInPlace) copyEntry(entry.location, destinationOf(entry));
      else view.create(destinationOf(entry), (location) => copyEntry(entry.location, location));
    }
    if (isFromInPlace) rmSync(from.path, { recursive: true });
    else view.remove(from.path);
    return 'skip';
  }

  private prepareWrite(entry: Entry, isLog: boolean): string {
    const { path, location, stats } = entry;
    if (stats === undefined) return this.create(entry, (file) => writeFileSync(file, '', { flag: 'wx' }));
    return isLog && location === path && stats.size > LOG_COPY_BYTES_MAX
      ? this.view.createTail(path)
      : this.copyUp(entry);
  }

  private create(entry: Entry, make: (location: string) => void): string {
    this.requireAbsent(entry);
    this.requireWritableParent(entry);
    if (this.rules.isInPlace(entry)) {
      this.rules.requireRealFolder(dirname(entry.path));
      make(entry.path);
      return entry.path;
    }
    this.rules.onChange(entry);
    return this.view.create(entry.path, make);
  }

  private copyUp(entry: Entry): string {
    this.requireCopyable(entry.path, [entry]);
    this.rules.onChange(entry);
    return this.view.copyUp(entry);
  }

  private onWrite(entry: Entry): void {
    this.rules.onChange(entry);
    this.rules.onAccess(entry, 'write');
  }

  private requireAbsent(entry: Entry): void {
    this.rules.onAccess(entry, 'examine');
    if (entry.stats !== undefined) failCall('EEXIST');
  }

  private requireRemovable(entry: Entry, isFolder: boolean): void {
    this.rules.onAccess(entry, 'examine');
    if (entry.stats === undefined) failCall('ENOENT');
    if (entry.stats.isDirectory() !== isFolder) failCall(isFolder ? 'ENOTDIR' : 'EISDIR');
    if (isFolder && this.view.list(entry).length > 0) failCall('ENOTEMPTY');
    this.requireWritableParent(entry);
  }

  private requireWritableParent({ path }: Entry): void {
    accessSync(this.view.lookUp(dirname(path)).location, W_OK);
  }

  private requireCopyable(path: string, entries: readonly Entry[]): void {
    const bytes = entries.reduce((sum, each) => sum + (each.location === each.path ? (each.stats?.size ?? 0) : 0), 0);
    if (bytes > COPY_BYTES_MAX) this.rules.refuse(path);
  }
}

function passOn({ isDirect, location }: ResolvedEntry): Decision {
  return isDirect ? 'proceed' : { location };
}
