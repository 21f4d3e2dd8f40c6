/** Routes the file calls of a testbed to its private view, apart from the paths that the test may really change. */
import { constants, existsSync, mkdirSync, mkdtempSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Escape, FileCaches } from '../../../../kernel/services/testbed.ts';
import { repositoryOf } from '../../../files/source-tree.ts';
import { homeDirectory } from '../../../files/user-account.ts';
import { resolveUserPath } from '../../../files/user-path.ts';
import { wildcardPattern } from '../isolation/paths.ts';
import type { IsolationSetup } from '../isolation/setup.ts';
import type { Caller, Decision, Launch, SystemCall } from '../isolation/supervisor-channel.ts';
import type { ThreadMonitor } from '../thread-monitor.ts';
import { canonicalPath, failCall, isSqliteDatabase, isWithin, statOf } from './entries.ts';
import { type CallRules, FileCall } from './file-call.ts';
import { FileStore } from './file-store.ts';
import { type Entry, FileView, type ResolvedEntry } from './file-view.ts';
import { applyLayer, saveLayer } from './layers.ts';
import { Listings } from './listings.ts';
import { canWrite } from './open-files.ts';
import { ToolchainFiles } from './toolchain-files.ts';

const { O_APPEND, O_CREAT, O_EXCL, O_NOFOLLOW } = constants;
const DATABASE_NAME = /\.(?:db3?|sqlite3?)$/i;
const JOURNAL = /(?:-journal|-wal|-shm|\.wal)$/;
const PSEUDO_FILE = /^\/(?:dev\/(?!shm(?:\/|$))|sys\/|proc\/)/;
/** Each of these variables names a file in a folder that quorate shares with its libraries in the process. */
const HOOK_VARIABLES = ['VIRTUAL_CLOCK', 'VIRTUAL_WALL_CLOCK', 'SOURCE_TRACE_LOG', 'FUNCTION_TRACE_LOG'];

/** Generated names differ in each schedule, so the candidates for a cache need a limit. */
const CANDIDATES_MAX = 5_000;
const ESCAPES_PER_FOLDER_MAX = 4;

const openPolicies = new Set<FilePolicy>();

/** Whether a running test has changed the file, or an entry of the folder, in a way that quorate's own process cannot see. */
export function hasPrivateVersion(name: string): boolean {
  const path = canonicalPath(resolve(name));
  return [...openPolicies].some(({ view }) => view.lookUp(path).location !== path || existsSync(view.root + path));
}

export class FilePolicy implements FileCaches {
  readonly view: FileView;
  readonly store: FileStore;

  /** The existing files that the processes have overwritten, renamed or deleted in the view. */
  readonly preserved = new Set<string>();
  /** The real files in `writable_paths` that the processes have changed. */
  readonly written = new Set<string>();
  hasSharedSession = false;
  private readonly recorded = new Map<string, Escape>();
  /** The shared files that have had one content in all schedules. Each is an escape until it is in `caches`. */
  private readonly candidates = new Map<string, Escape & { readonly digest: string }>();
  private readonly caches: IsolationSetup['caches'];
  private readonly listings: Listings;
  private readonly project: string;
  private readonly writable: readonly RegExp[];
  private readonly created: Set<string>;
  private readonly substitutes = new Map<string, string>();
  private readonly reserved = new Map<string, (process: string) => void>();
  private readonly storeFolders: string[] = [];
  private readonly temporaryFolders = new Set<string>();
  private readonly environments = new WeakMap<
    Launch,
    { readonly toolchain: ToolchainFiles; readonly hooks: readonly string[] }
  >();
  /** The paths that migrations have changed. */
  private readonly migrated = new Set<string>();
  /** In a trial, the files that were opened for reading and writing. */
  private readonly opened: Set<string> | undefined;

  constructor(
    { spec: { directory, isolation, isTrial }, created, caches, folder }: IsolationSetup,
    monitor: ThreadMonitor,
  ) {
    this.project = realpathSync(directory);
    this.writable = (isolation?.writablePaths ?? []).map((path) =>
      wildcardPattern(path.startsWith('$TMPDIR') ? path : canonicalPath(resolveUserPath(this.project, path))),
    );
    this.opened = isTrial && new Set();
    this.created = created;
    this.caches = caches;
    this.view = new FileView(mkdtempSync(`${folder}-view-`));
    this.listings = new Listings(this.view);
    this.store = new FileStore(this.view, monitor, (path) => this.displayName(path));
    openPolicies.add(this);
  }

  /** An embedded store redirects `path` into `folder`, so a process that still opens it has bypassed the store. */
  reserve(path: string, folder: string, onBypass: (process: string) => void): void {
    this.reserved.set(canonicalPath(path), onBypass);
    this.addStoreFolder(folder);
    for (const name of [path, canonicalPath(path)]) this.view.names.add(name);
  }

  /** Keeps one of quorate's folders out of the view, so that the files of a store's client or a compiler are real. */
  addStoreFolder(folder: string): string {
    this.storeFolders.push(realpathSync(folder));
    return folder;
  }

  isStoreFile(path: string): boolean {
    return this.storeFolders.some((folder) => isWithin(folder, path));
  }

  /** A process that reads or appends to any file with this base name gets `path` instead. */
  substitute(name: string, path: string): void {
    this.substitutes.set(name, path);
    this.view.names.add(name);
  }

  decide({ operation, thread, number, first, second }: SystemCall, caller: Caller): Decision {
    const [name, other] = [first.toString(), second.toString()];
    const { toolchain, hooks } = this.environmentOf(caller.launch);
    if (other === '' && (this.isStoreFile(dirname(name)) || hooks.includes(dirname(name)))) return 'proceed';
    const call = new FileCall(this.view, this.rulesFor(caller));
    const entry = (path = name): ResolvedEntry => this.view.resolve(path, false, thread);
    const target = (): ResolvedEntry => this.view.resolve(name, !(number & O_NOFOLLOW) || name.endsWith('/'), thread);
    // A name that is not UTF-8 cannot be looked up, so it may be any file.
    if (`${name}${operation === 'list' ? '' : other}`.includes('\ufffd')) return this.refuse(name, caller);
    switch (operation) {
      case 'open': {
        const file = number & O_CREAT && number & O_EXCL ? entry() : target();
        return this.intercept(name, file, number, caller) ?? call.open(file, number);
      }
      case 'list':
        this.rulesFor(caller).onAccess(entry(), 'list');
        return this.listings.read(entry(), number, second.readUInt32LE());
      case 'execute':
        this.store.onExecute(caller.launch);
        return call.read(target(), 'read');
      case 'set-times':
        // Go marks each cache entry that it uses, which is not worth a copy.
        return toolchain.isCompilerCache(name) ? 'skip' : call.setAttribute(target(), 'write');
      case 'set-attribute':
        return call.setAttribute(target(), 'append');
      case 'truncate':
      case 'watch':
      case 'mknod':
        return call[operation](target());
      case 'mkdir':
        return call.mkdir(entry(), number);
      case 'symlink':
        return call.symlink(entry(), other);
      case 'link':
        return call.link(target(), entry(other));
      case 'unlink':
      case 'rmdir':
        return call.remove(entry(), operation === 'rmdir');
      case 'rename':
        return call.rename(entry(), entry(other), number);
      default:
        return call.read(target(), 'examine');
    }
  }

  /** The private files of the migrations so far. Undefined if one is in a temporary folder, whose name is the testbed's own. */
  migrationOutputs(ignored: RegExp): string[] | undefined {
    const paths = [...this.migrated].filter((path) => !ignored.test(path));
    const files = paths.map((path) => this.view.lookUp(path)).filter(({ stats }) => stats?.isFile());
    return files.some(({ path }) => this.isTemporary(path)) ? undefined : files.map(({ location }) => location);
  }

  saveMigrated(folder: string): void {
    saveLayer(
      this.view,
      [...this.migrated].filter((path) => !this.isTemporary(path)),
      folder,
    );
    this.migrated.clear();
  }

  loadMigrated(folder: string): void {
    applyLayer(this.view, folder);
  }

  /** Call it at the end of a schedule. */
  recordSharedFiles(): void {
    const { candidates, store } = this;
    for (const { path, writer, peer, isSession } of store.sharedFiles()) {
      this.hasSharedSession ||= isSession;
      if (isSession || this.isListed(path)) continue;
      const shared = this.escapeOf({ kind: 'shared-file', process: writer, peer }, path);
      const digest = candidates.size < CANDIDATES_MAX ? store.created.constantDigest(path) : undefined;
      const known = candidates.get(path);
      if (digest === undefined || (known && known.digest !== digest)) this.record(shared);
      else if (!known) candidates.set(path, { ...shared, digest });
    }
  }

  escapes(): Escape[] {
    const unverified = [...this.candidates.values()].find(({ target, digest }) => this.caches.get(target) !== digest);
    return [...this.recorded.values(), ...(unverified ? [unverified] : [])];
  }

  /** SQLite leaves a database empty until its first write, so only the name identifies such a file. */
  databaseFiles(): string[] {
    return [...(this.opened ?? [])]
      .filter((path) => !this.isTemporary(path))
      .map((path) => this.view.lookUp(path))
      .filter(({ path, location, stats }) =>
        stats?.size === 0 ? DATABASE_NAME.test(path) : isSqliteDatabase(location),
      )
      .sort((a, b) => (b.stats?.size ?? 0) - (a.stats?.size ?? 0))
      .map(({ path }) => this.displayName(path));
  }

  hasCandidates(): boolean {
    return this.recorded.size === 0 && this.candidates.size > 0;
  }

  async verify(isUnaffected: () => Promise<boolean>): Promise<void> {
    const { created } = this.store;
    created.evicts = (path) => this.candidates.has(path);
    try {
      if (!(await isUnaffected())) return;
    } finally {
      created.evicts = undefined;
    }
    for (const [path, { target, digest }] of this.candidates)
      if (created.wasRegenerated(path) && created.constantDigest(path) === digest) this.caches.set(target, digest);
  }

  close(): void {
    openPolicies.delete(this);
  }

  private intercept(name: string, entry: Entry, flags: number, { process }: Caller): Decision | undefined {
    if (this.reserved.has(entry.path)) {
      this.reserved.get(entry.path)?.(process);
      return { error: 'EROFS' };
    }
    const location = this.substitutes.get(basename(name));
    const isUnchanged = entry.stats?.isFile() && entry.location === entry.path;
    return location !== undefined && isUnchanged && (flags & O_APPEND || !canWrite(flags)) ? { location } : undefined;
  }

  private rulesFor(caller: Caller): CallRules {
    const { launch } = caller;
    const { store } = this;
    const { toolchain } = this.environmentOf(launch);
    const isState = (path: string): boolean => !toolchain.has(path) && !this.isDeclared(path);
    const notePreserved = ({ path }: Entry): void => {
      if (isState(path) && statOf(path)?.isFile()) this.preserved.add(this.displayName(path));
    };
    return {
      isInPlace: (entry) => this.isInPlace(entry, launch),
      requireRealFolder: (path) => void mkdirSync(path, { recursive: true }),
      onAccess: (entry, access) => {
        if (access === 'write') notePreserved(entry);
        if (isState(entry.path)) store.onAccess(entry.path, launch, access);
      },
      onChange: (entry) => {
        const { path } = entry;
        if (store.isMigrating && isState(path)) this.migrated.add(path);
        store.onChange(entry, launch, isState(path));
      },
      onOpen: (entry, flags, file) => {
        if (flags & constants.O_TRUNC) notePreserved(entry);
        if (flags & constants.O_RDWR && isState(entry.path)) this.opened?.add(entry.path);
        if (isState(entry.path)) store.onOpen(entry, launch, flags, file);
      },
      onRename: (from, to) => store.onRename(from, to),
      refuse: (path) => this.refuse(path, caller),
    };
  }

  private isInPlace({ path, location, stats }: Entry, launch: Launch): boolean {
    if (location !== path) return false;
    const { toolchain, hooks } = this.environmentOf(launch);
    // A call asks this before each change.
    if (this.isDeclared(path)) this.written.add(path);
    const isOurs = [this.view.folder, ...hooks, ...this.storeFolders].some((folder) => isWithin(folder, path));
    if (isOurs || PSEUDO_FILE.test(path) || this.isDeclared(path)) return true;
    if (this.isTemporary(path) && toolchain.has(path)) return true;
    if (!toolchain.isCompilerCache(path)) return false;
    if (stats === undefined && existsSync(dirname(path))) this.created.add(path);
    return this.created.has(path) && !stats?.isDirectory();
  }

  /** A temporary file is discarded anyway, so it is still reset. A scheduler would otherwise remember the previous schedule. */
  private isDeclared(path: string): boolean {
    return this.isListed(path) && !this.isTemporary(path);
  }

  private isListed(path: string): boolean {
    if (this.writable.length === 0) return false;
    // A journal must be where its database is.
    const names = [path, this.portablePath(path)].flatMap((name) => [name, name.replace(JOURNAL, '')]);
    return this.writable.some((pattern) => names.some((name) => pattern.test(name)));
  }

  private isTemporary(path: string): boolean {
    return isWithin(dirname(this.view.folder), path);
  }

  private environmentOf(launch: Launch): NonNullable<ReturnType<FilePolicy['environments']['get']>> {
    const { env } = launch;
    const known = this.environments.get(launch);
    if (known !== undefined) return known;
    if (env.TMPDIR) this.temporaryFolders.add(canonicalPath(resolve(this.project, env.TMPDIR)));
    const hooks = HOOK_VARIABLES.flatMap((name) => env[name] || []).map((path) => canonicalPath(dirname(path)));
    const environment = { toolchain: new ToolchainFiles(env, this.project), hooks };
    this.environments.set(launch, environment);
    return environment;
  }

  private refuse(path: string, { process }: Caller): never {
    this.record(this.escapeOf({ kind: 'protected-file', process }, path));
    return failCall('EROFS');
  }

  private escapeOf(access: Pick<Escape, 'kind' | 'process' | 'peer'>, path: string): Escape {
    const target = this.displayName(path);
    return { ...access, target, allowance: `writable_paths: [${JSON.stringify(target)}]` };
  }

  /** A few files stand for their folder, because generated names differ in each schedule. */
  private record(access: Escape): void {
    const { kind, target } = access;
    const siblings = [...this.recorded.values()].filter(
      (each) => each.kind === kind && dirname(each.target) === dirname(target),
    );
    const key = `${kind} ${target.replace(JOURNAL, '')}`;
    if (siblings.length < ESCAPES_PER_FOLDER_MAX && !this.recorded.has(key)) this.recorded.set(key, access);
  }

  /** A test file may get this name, so it must also apply in another checkout and home folder. */
  private displayName(path: string): string {
    const { project } = this;
    if (isWithin(project, path)) return relative(project, path);
    if (this.isTemporary(path)) return this.portablePath(path);
    const [repository = project, home] = [repositoryOf(project), canonicalPath(homeDirectory())];
    if (isWithin(repository, path) && !isWithin(repository, home)) return relative(project, path);
    return home !== '/' && isWithin(home, path) ? join('~', relative(home, path)) : this.portablePath(path);
  }

  /** The temporary folder has another name in each run. */
  private portablePath(path: string): string {
    const folder = [...this.temporaryFolders].find((each) => isWithin(each, path));
    return folder === undefined ? path : join('$TMPDIR', relative(folder, path));
  }
}
