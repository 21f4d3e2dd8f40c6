/** Protects the files that existed before the test: a write goes to a private copy, and a removal is refused. */
import { randomUUID } from 'node:crypto';
import {
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdtempSync,
  realpathSync,
  type Stats,
  truncateSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Escape } from '../../../../kernel/testbed.ts';
import { type Access, FileState } from './file-state.ts';
import { classifyFile, type FileKind, wildcardPattern } from './paths.ts';
import type { IsolationSetup } from './setup.ts';
import type { Caller, Decision, Launch, SystemCall } from './supervisor-channel.ts';

const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY } = constants;
const RENAME_NOREPLACE = 1;
const COPY_BYTES_MAX = 1024 ** 3;
/** The supervisor's own prefixes for relative paths are excluded. */
const PSEUDO_FILE = /^\/(?:dev\/(?!shm\/)|sys\/|proc\/(?!\d+\/(?:cwd|fd\/\d+)\/))/;
/** A journal beside the user's database would be applied to it later, so it shares the database's treatment. */
const SIDE_FILE = /(?:-journal|-wal|-shm|\.wal)$/;
const CACHE_VARIABLES = [
  'GOCACHE',
  'GOMODCACHE',
  'XDG_CACHE_HOME',
  'CARGO_HOME',
  'CARGO_TARGET_DIR',
  'GRADLE_USER_HOME',
  'UV_CACHE_DIR',
  'NODE_COMPILE_CACHE',
  'npm_config_cache',
];

export class FilePolicy {
  readonly state = new FileState();
  /** The supervisor reports a read only if this folder has an entry with the file's base name. */
  readonly watchedNames: string;
  private readonly copyFolder: string;
  private readonly copies = new Map<string, string>();
  private readonly substitutes = new Map<string, string>();
  readonly escapes = new Map<string, Escape>();
  private readonly project: string;
  private readonly writable: readonly RegExp[];
  private readonly created: Set<string>;
  private readonly reserved = new Map<string, (process: string) => void>();
  private readonly storeFolders: string[] = [];

  constructor({ spec: { directory, isolation }, created, folder }: IsolationSetup) {
    this.project = realpathSync(directory);
    this.writable = (isolation?.writablePaths ?? []).map((path) =>
      wildcardPattern(path.startsWith('$TMPDIR') ? path : realPathIfExists(resolve(this.project, path))),
    );
    this.watchedNames = mkdtempSync(`${folder}-watched-`);
    this.copyFolder = mkdtempSync(`${folder}-copies-`);
    this.created = created.add(dirname(this.copyFolder));
  }

  /** An embedded store redirects `path` into `folder`, so a process that still opens it has bypassed the store. */
  reserve(path: string, folder: string, onBypass: (process: string) => void): void {
    this.reserved.set(realPathIfExists(path), onBypass);
    this.storeFolders.push(folder);
    this.watch(path);
  }

  isStoreFile(path: string): boolean {
    return this.storeFolders.some((folder) => isInside(path, folder));
  }

  decide({ operation, number, first, second }: SystemCall, caller: Caller): Decision {
    const [name, destination] = [first.toString(), second.toString()];
    if (operation === 'sqlite-write') return this.onSqliteWrite(realPathIfExists(name), caller);
    if (PSEUDO_FILE.test(name)) return 'proceed';
    const entry = entryOf(name);
    if (destination === '' && this.isStoreFile(entry)) return 'proceed';
    // A name that is not UTF-8 cannot be looked up, so it may be any file.
    if (`${entry}${destination}`.includes('\ufffd')) return this.refuse(entry, caller);
    if (operation === 'open') return this.open(entry, number, caller);
    // A hard link shares the content of its source, and so its protection.
    if (operation === 'link') return this.existedBefore(entry) ? 'proceed' : this.create(entryOf(destination));
    if (operation === 'unlink') return this.unlink(entry, caller);
    if (operation === 'rename') return this.rename(entry, entryOf(destination), number, caller);
    if (operation === 'truncate')
      return onCopy(this.open(entry, O_WRONLY, caller), (copy) => truncateSync(copy, number));
    return this.create(entry);
  }

  /** A process that reads or appends to any file with this base name gets `path` instead. */
  substitute(name: string, path: string): void {
    this.substitutes.set(name, path);
    this.watch(name);
  }

  recordUncontrolledState(): void {
    // A new executable is recognizable only after it has been written.
    for (const { path, writer } of this.state.uncontrolled())
      if (this.kindOf(path, writer) !== 'disposable') this.record('file-state', path, writer);
  }

  private create(path: string): Decision {
    if (statOf(path) === undefined) this.created.add(path);
    return 'proceed';
  }

  private open(entry: string, flags: number, caller: Caller): Decision {
    const path = realPathIfExists(entry);
    if (this.reserved.has(path)) {
      this.reserved.get(path)?.(caller.process);
      return { error: 'EROFS' };
    }
    const stats = statOf(path);
    if (stats === undefined ? !(flags & O_CREAT || this.copies.has(path)) : !stats.isFile()) return 'proceed';
    const substitute = this.substitutes.get(basename(entry));
    if (
      substitute !== undefined &&
      !this.copies.has(path) &&
      (flags & O_APPEND || !(flags & (O_WRONLY | O_RDWR | O_TRUNC)))
    )
      return { openInstead: substitute };
    const isRejected = stats !== undefined && flags & O_CREAT && flags & O_EXCL;
    if (isRejected || (stats !== undefined && !(flags & (O_WRONLY | O_RDWR | O_TRUNC)))) {
      this.state.onUse(path, caller);
      const copy = this.copies.get(path);
      return copy === undefined || isRejected ? 'proceed' : { openInstead: copy };
    }
    if (entry !== path) this.watch(entry);
    return this.write(path, accessOf(flags), caller);
  }

  private write(path: string, access: Access, caller: Caller): Decision {
    const stats = statOf(path);
    const kind = this.kindOf(path, caller);
    const isRebuild = kind === 'code' && !this.state.isInSchedules && !this.copies.has(path);
    const needsCopy = kind !== 'disposable' && kind !== 'log' && !isRebuild && this.existedBefore(path);
    if (needsCopy && stats !== undefined && (!stats.isFile() || stats.size > COPY_BYTES_MAX))
      return this.refuse(path, caller);
    if (!needsCopy && stats === undefined) this.created.add(path);
    if (kind === 'disposable') return 'proceed';
    const location = needsCopy ? this.copyOf(path) : path;
    const isScratch =
      this.state.isInSchedules &&
      !SIDE_FILE.test(path) &&
      !needsCopy &&
      !isInside(path, this.project) &&
      ['/tmp', '/dev/shm', dirname(this.copyFolder)].some((folder) => isInside(path, folder));
    this.watch(path);
    if (SIDE_FILE.test(path)) this.state.onJournal(path.replace(SIDE_FILE, ''));
    // SQLite's readers write to its shared memory file too.
    if (!path.endsWith('-shm'))
      this.state.onWrite(path, location, kind === 'log' ? 'append' : access, caller, isScratch);
    return needsCopy ? { openInstead: location } : 'proceed';
  }

  private unlink(path: string, caller: Caller): Decision {
    if (SIDE_FILE.test(path) && this.existedBefore(path))
      return onCopy(this.write(path, 'replace', caller), truncateSync);
    const stats = statOf(path);
    // An empty folder, a socket and a pipe hold no data.
    if (!stats?.isFile() && !stats?.isSymbolicLink()) return 'proceed';
    return this.remove(path, caller);
  }

  private remove(path: string, caller: Caller): Decision {
    const kind = this.kindOf(path, caller);
    // The old content is the baseline, so that a clean build at each restart is no change.
    if (kind === 'build-data') this.state.onWrite(path, path, 'replace', caller, false);
    if (kind !== 'data' && kind !== 'code') {
      this.copies.delete(path);
      return 'proceed';
    }
    return this.existedBefore(path) ? this.refuse(path, caller) : this.write(path, 'replace', caller);
  }

  private rename(from: string, to: string, flags: number, caller: Caller): Decision {
    if (statOf(from) === undefined || (flags & RENAME_NOREPLACE && statOf(to) !== undefined)) return 'proceed';
    const removal = this.remove(from, caller);
    if (removal !== 'proceed') return removal;
    return onCopy(this.write(to, 'replace', caller), (copy) => {
      copyFileSync(from, copy);
      unlinkSync(from);
    });
  }

  /** SQLite notices that a copy is not the file at its path and rejects the write, so the copy would never change. */
  private onSqliteWrite(location: string, caller: Caller): Decision {
    for (const [path, copy] of this.copies) if (copy === location) this.record('protected-file', path, caller);
    return 'proceed';
  }

  private kindOf(path: string, { launch }: Caller): FileKind {
    const { env } = launch;
    const main = path.replace(SIDE_FILE, '');
    const caches = CACHE_VARIABLES.flatMap((name) => env[name] || []).filter(
      (folder) => !isInside(this.project, folder),
    );
    const isDeclared = this.writable.some((pattern) => pattern.test(portablePath(main, launch)) || pattern.test(path));
    // The clock library shares its files with quorate.
    const isOurs = env.VIRTUAL_CLOCK !== undefined && isInside(path, realPathIfExists(dirname(env.VIRTUAL_CLOCK)));
    return isDeclared || isOurs || caches.some((folder) => isInside(path, folder))
      ? 'disposable'
      : classifyFile(main, this.project);
  }

  private existedBefore(path: string): boolean {
    if (SIDE_FILE.test(path) && this.existedBefore(path.replace(SIDE_FILE, ''))) return true;
    for (let each = path; each !== '/'; each = dirname(each)) if (this.created.has(each)) return false;
    return statOf(path) !== undefined;
  }

  private copyOf(path: string): string {
    const known = this.copies.get(path);
    if (known !== undefined) return known;
    const copy = join(this.copyFolder, randomUUID());
    if (existsSync(path)) copyFileSync(path, copy, constants.COPYFILE_FICLONE);
    else writeFileSync(copy, '');
    this.copies.set(path, copy);
    return copy;
  }

  private watch(path: string): void {
    writeFileSync(join(this.watchedNames, basename(path)), '');
  }

  private refuse(path: string, caller: Caller): Decision {
    this.record('protected-file', path, caller);
    return { error: 'EROFS' };
  }

  private record(kind: Escape['kind'], path: string, { process, launch }: Caller): void {
    const main = path.replace(SIDE_FILE, '');
    const target = isInside(main, this.project) ? relative(this.project, main) : portablePath(main, launch);
    const allowance = `writable_paths: [${JSON.stringify(target)}]`;
    if (!this.escapes.has(main)) this.escapes.set(main, { kind, process, target, allowance });
  }
}

/** Emulates a call on the private copy, if the decision has one. */
function onCopy(decision: Decision, emulate: (copy: string) => void): Decision {
  if (typeof decision === 'string' || !('openInstead' in decision)) return decision;
  emulate(decision.openInstead);
  return 'skip';
}

function accessOf(flags: number): Access {
  if (flags & O_RDWR) return 'update';
  return flags & O_APPEND ? 'append' : 'replace';
}

/** Resolves every symbolic link but the last component. */
function entryOf(name: string): string {
  return join(realpathSync.native(dirname(name)), basename(name));
}

function realPathIfExists(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return path;
  }
}

/** The temporary folder has another name in each run. */
function portablePath(path: string, { env: { TMPDIR } }: Launch): string {
  return TMPDIR && isInside(path, TMPDIR) ? join('$TMPDIR', relative(TMPDIR, path)) : path;
}

function statOf(path: string): Stats | undefined {
  return lstatSync(path, { throwIfNoEntry: false });
}

function isInside(path: string, folder: string): boolean {
  return path.startsWith(join(folder, '/'));
}
