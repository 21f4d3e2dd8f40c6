/** Snapshots and resets the private view like a store, and records which actor uses which file in a schedule. */

import { constants, copyFileSync, linkSync, lstatSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Revert } from '../../../../kernel/services/testbed.ts';
import { isFile } from '../../../files/find-program.ts';
import type { Launch } from '../isolation/supervisor-channel.ts';
import type { ThreadMonitor } from '../thread-monitor.ts';
import { BuildOutput } from './build-output.ts';
import { CreatedFiles } from './created-files.ts';
import { isSqliteDatabase, statOf } from './entries.ts';
import type { Entry, FileView } from './file-view.ts';
import { applyLayer, saveLayer } from './layers.ts';
import { canWrite, findOpenFiles, type OpenFile, onlyAppends } from './open-files.ts';
import { RequestActivity } from './request-activity.ts';
import { recordsReads, type SavedFile } from './saved-file.ts';
import { type Access, Sharing, type Use } from './sharing.ts';

const { O_APPEND, O_RDWR, O_TRUNC } = constants;
/** The undo log keeps replaced files until the next deployment. */
const RETAINED_CHANGES_MAX = 20_000;

export class FileStore {
  readonly created: CreatedFiles;
  readonly requests = new RequestActivity();
  /** The number of times that an actor has written a file, other than by appending. */
  writes = 0;
  private readonly view: FileView;
  private readonly monitor: ThreadMonitor;
  private readonly nameOf: (path: string) => string;
  private readonly recordsReads: boolean;
  private readonly sharing = new Sharing();
  /** Marks of the view: the start of each deployment, its first snapshot, and the start of each schedule. */
  private marks: { deployment?: number; first?: number; schedule?: number } = {};
  /** The first build while it is observed, and then the folder of its layer until that is applied. */
  private build: BuildOutput | string | undefined = new BuildOutput();
  /** The files that were open at the start of the schedule. */
  private held: readonly OpenFile[] = [];
  /** The owners that may have a private file open for writing, with the union of their flags. */
  private readonly writers = new Map<string, number>();
  private readonly toolchainPaths = new Set<string>();
  /** The services and workers, and the launches that have used the network, which ends their startup. */
  private readonly residents = new Set<string>();
  private readonly started = new WeakSet<Launch>();
  /** The residents that were not running at the last restore. */
  private stopped: readonly string[] = [];
  /** The residents that have been started since then. */
  private readonly restarted = new Set<string>();
  /** The entries that those have created, such as a servlet container's temporary folder, with their owners. */
  private readonly restartPaths = new Map<string, string>();
  /** The entries of the restarts that a snapshot includes. A return to an earlier snapshot may remove them. */
  private readonly earlierRestartPaths = new Map<string, string>();
  private readonly startupPaths = new Set<string>();
  /** The actors for which each process has worked in this schedule, the current one last. */
  private readonly served = new Map<string, readonly string[]>();
  private obstacle: string | undefined;

  constructor(view: FileView, monitor: ThreadMonitor, nameOf: (path: string) => string) {
    this.view = view;
    this.created = new CreatedFiles(view);
    this.monitor = monitor;
    this.nameOf = nameOf;
    this.recordsReads = recordsReads(view.sparePath());
  }

  get isMigrating(): boolean {
    return this.marks.deployment === undefined;
  }

  /** Returns to the state after the migration. No actor may be running. */
  recreate(): void {
    const { view } = this;
    view.rollBack(this.marks.deployment ?? view.mark());
    if (typeof this.build === 'string') {
      applyLayer(view, this.build);
      rmSync(this.build, { recursive: true });
      this.build = undefined;
    }
    this.marks = { deployment: view.mark() };
    this.obstacle = undefined;
    this.residents.clear();
    this.startupPaths.clear();
    this.earlierRestartPaths.clear();
    this.stopped = [];
  }

  snapshot(): void {
    const { view, build } = this;
    const owners = new Set([...this.residents, ...this.writers.keys()]);
    const held = [...owners].flatMap((owner) => this.openFilesOf(owner, '/'));
    if (build instanceof BuildOutput) {
      this.build = view.sparePath();
      saveLayer(
        view,
        build.paths(held.flatMap((file) => (canWrite(file.flags) ? view.pathOf(file.location) : []))),
        this.build,
      );
    }
    this.beginSchedule(held);
  }

  keepSnapshot(): Revert | undefined {
    const { schedule } = this.marks;
    if (schedule === undefined || this.openForWriting(() => true).some((file) => this.mayBeCached(file)))
      return undefined;
    return () => {
      this.marks.schedule = schedule;
      for (const [path, owner] of this.earlierRestartPaths) this.restartPaths.set(path, owner);
    };
  }

  /** Returns the reason if only a new deployment can reset the files. */
  restore(): string | undefined {
    const { schedule, first = 0 } = this.marks;
    if (schedule === undefined || this.obstacle !== undefined) return this.obstacle;
    if (schedule - first > RETAINED_CHANGES_MAX) return 'restarts have replaced many files';
    // A process that was restarted between two schedules needs the files of its own startup.
    if (this.stopped.some((actor) => this.restarted.has(actor))) {
      for (const [path, owner] of this.restartPaths) this.earlierRestartPaths.set(path, owner);
      this.snapshot();
      return undefined;
    }
    try {
      this.obstacle = this.rollBack(schedule);
    } catch (error) {
      // For example, the content of a running program cannot be reverted.
      this.obstacle = `a reset of the files failed (${(error as Error).message})`;
    }
    return this.obstacle;
  }

  onStart(actor: string): void {
    if (this.marks.schedule === undefined) this.residents.add(actor);
    else if (this.residents.has(actor)) this.restarted.add(actor);
  }

  onNetwork(launch: Launch): void {
    this.started.add(launch);
  }

  onExecute(launch: Launch): void {
    if (this.build instanceof BuildOutput && !this.started.has(launch)) this.build.onExecute(launch);
  }

  onStep(actor: string, process: string): void {
    if (this.marks.schedule !== undefined) this.created.onStep(actor);
    this.served.set(process, [...(this.served.get(process) ?? []).filter((each) => each !== actor), actor]);
  }

  onCookies(sent: readonly string[], received: readonly string[]): void {
    this.sharing.addCookies(sent, received);
  }

  onChange(entry: Entry, launch: Launch, isState: boolean): void {
    const { path } = entry;
    if (this.marks.schedule === undefined) this.startupPaths.add(path);
    else if (isState) this.created.onChange(entry);
    if (!isState) this.toolchainPaths.add(path);
    else if (entry.stats === undefined && this.restarted.has(launch.owner)) this.restartPaths.set(path, launch.owner);
    if (this.build instanceof BuildOutput && launch.isActor) this.build.onChange(path, launch);
  }

  onAccess(path: string, launch: Launch, use: Use): void {
    const { owner, isActor } = launch;
    if (!isActor || this.marks.schedule === undefined) return;
    // After a kill, a process repeats its build and rewrites its pid file.
    const isStartup = this.restarted.has(owner) && !this.started.has(launch);
    if (isStartup && (use === 'list' || this.startupPaths.has(path))) return;
    const isHousekeeping = use === 'write' && this.isSqliteFile(path, '-wal');
    this.writes += Number(use === 'write' && !isHousekeeping);
    const timerOf = this.requests.runsTimer(owner) ? owner : undefined;
    if (!isHousekeeping) this.addUse(path, this.served.get(owner)?.at(-1) ?? owner, use, timerOf);
  }

  onRename(from: string, to: string): void {
    this.sharing.logs.onRename(from, to);
  }

  onOpen({ path, stats }: Entry, launch: Launch, flags: number, file: SavedFile): void {
    this.writers.set(launch.owner, (this.writers.get(launch.owner) ?? 0) | flags);
    this.sharing.logs.onOpen(path, onlyAppends(flags));
    if (!onlyAppends(flags) && (stats === undefined || flags & O_TRUNC)) this.onAccess(path, launch, 'write');
    this.onAccess(path, launch, () => this.accessesOf(flags, file));
  }

  /** A process may have used an open file for any of the actors that it served. */
  sharedFiles(): ReturnType<Sharing['sharedFiles']> {
    if (this.marks.schedule === undefined) return [];
    const opened = this.openForWriting((owner) => (this.served.get(owner)?.length ?? 0) > 1 && this.mayMap(owner));
    for (const { owner, location, flags } of [...this.held, ...opened]) {
      const file = canWrite(flags) && statOf(location)?.isFile() ? this.view.saveContent(location) : undefined;
      // A file that stays open only for writing is a log, such as a redirected output.
      const use = file ? (): Access[] => this.accessesOf(flags & O_RDWR ? flags : flags | O_APPEND, file) : 'read';
      if (!this.residents.has(owner)) continue;
      const path = this.view.pathOf(location);
      // A timer may leave its file open.
      const timerOf = file && this.sharing.timerPaths.has(path) && !this.startupPaths.has(path) ? owner : undefined;
      for (const actor of this.served.get(owner) ?? [owner]) this.addUse(path, actor, use, timerOf);
    }
    return this.sharing.sharedFiles();
  }

  private rollBack(mark: number): string | undefined {
    const { view } = this;
    const open = this.openForWriting(() => true);
    const cached = open.find((file) => this.mayBeCached(file));
    if (cached !== undefined)
      return `${cached.owner} keeps the changed file ${this.nameOf(view.pathOf(cached.location))} open`;
    const spares = new Map(open.map(({ location }) => [location, view.sparePath()]));
    for (const [location, spare] of spares) {
      view.saveContent(location).needsRevert = true;
      linkSync(location, spare);
    }
    const exists = (path: string): boolean => view.lookUp(path).stats !== undefined;
    const needed = [...this.restartPaths].filter(([path]) => exists(path));
    view.rollBack(mark);
    for (const [location, spare] of spares) this.reattach(location, spare);
    const [, owner] = needed.find(([path, each]) => !exists(path) && this.monitor.processesOf(each).length > 0) ?? [];
    if (owner !== undefined) return `${owner} may need the files that it created after its restart`;
    this.beginSchedule([...this.held.filter(({ flags }) => !canWrite(flags)), ...open]);
    return undefined;
  }

  private beginSchedule(held: readonly OpenFile[]): void {
    const { view } = this;
    this.marks.schedule = view.mark();
    this.marks.first ??= this.marks.schedule;
    this.held = held.filter(({ location, flags }) => !canWrite(flags) || view.pathOf(location) !== location);
    for (const each of [this.sharing, this.created, this.served, this.writers, this.restarted, this.restartPaths])
      each.clear();
    this.requests.clear();
    for (const { owner, location, flags, isMapped } of this.held.filter((file) => canWrite(file.flags))) {
      const file = view.saveContent(location);
      file.isAppendOnly &&= onlyAppends(flags);
      file.isMapped ||= isMapped;
      this.writers.set(owner, (this.writers.get(owner) ?? 0) | flags);
    }
    this.stopped = [...this.residents].filter((actor) => this.monitor.processesOf(actor).length === 0);
  }

  /** A process may remember the content or its offset, so a reset could corrupt the file. */
  private mayBeCached({ location, flags }: OpenFile): boolean {
    const isLog = flags & O_APPEND || (!(flags & O_RDWR) && this.held.some((file) => file.location === location));
    return !isLog && this.view.saveContent(location).hasOtherContent();
  }

  /** A file that the schedule opened and left open stays at its path, so that later writes to it are not lost. */
  private reattach(location: string, spare: string): void {
    const { view } = this;
    const [path, restored] = [view.pathOf(location), statOf(location)];
    if (restored?.ino === lstatSync(spare).ino) {
      rmSync(spare);
      return;
    }
    if (restored?.isFile()) copyFileSync(location, spare);
    view.createFolders(dirname(path));
    view.remove(path);
    view.create(path, () => renameSync(spare, location));
  }

  private accessesOf(flags: number, file: SavedFile): Access[] {
    if (!(flags & O_APPEND)) return [file.wasWritten() ? 'write' : 'read'];
    return flags & O_RDWR && (!this.recordsReads || file.wasRead()) ? ['append', 'read'] : ['append'];
  }

  private addUse(path: string, actor: string, use: Use, timerOf?: string): void {
    if (!this.isSqliteFile(path, '-shm')) this.sharing.add(path, actor, use, timerOf);
  }

  /** A reader of a database in WAL mode creates and deletes the log, and writes to its index. */
  private isSqliteFile(path: string, suffix: '-wal' | '-shm'): boolean {
    return path.endsWith(suffix) && isSqliteDatabase(this.view.lookUp(path.slice(0, -suffix.length)).location);
  }

  private openForWriting(isWanted: (owner: string) => boolean): OpenFile[] {
    const owners = [...this.writers.keys()].filter(isWanted);
    return owners
      .flatMap((owner) => this.openFilesOf(owner, `${this.view.root}/`))
      .filter(({ flags }) => canWrite(flags));
  }

  private openFilesOf(owner: string, prefix: string): OpenFile[] {
    const isWanted = (location: string): boolean =>
      location.startsWith(prefix) && !this.toolchainPaths.has(this.view.pathOf(location)) && isFile(location);
    return this.monitor.processesOf(owner).flatMap((pid) => findOpenFiles(owner, pid, isWanted, this.mayMap(owner)));
  }

  private mayMap(owner: string): boolean {
    return ((this.writers.get(owner) ?? 0) & O_RDWR) !== 0;
  }
}
