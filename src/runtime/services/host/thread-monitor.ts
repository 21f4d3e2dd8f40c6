/**
 * Tracks the threads of a testbed's processes. A quiet period proves nothing on a busy machine, but the scheduler's
 * state does: if every thread sleeps when it is read, and none has run during the scan, then all slept at the same time.
 */
import { existsInProc, listProc, ProcFile, readProc } from './proc-files.ts';

const RECENT_THREADS = 3;
const RECENT_SCANS = 50;
/** Beyond this many new ids, listing /proc is faster than probing each. */
const PROBES_MAX = 50;
/** The position of `cminflt` in `stat`, counted from the state. */
const CHILD_FAULTS_FIELD = 8;

export type Owners = Pick<ReadonlySet<string>, 'has'>;

interface Status {
  /** Empty for a thread that has vanished. */
  readonly state: string;
  /** The page faults of all children that the process has reaped. */
  readonly childFaults: string;
}

interface Thread {
  readonly id: number;
  readonly pid: number;
  readonly owner: string;
  readonly stat: ProcFile;
  readonly schedstat: ProcFile;
  name: string;
  /** The reading of the last scan. */
  scanned: Status;
  /** The last reading of `schedstat`, and the number of the scan in which it last changed. */
  runTime: string;
  ranAt: number;
}

export class ThreadMonitor {
  /** The actor or store of each process. */
  readonly owners = new Map<number, string>();
  readonly threads = new Map<number, Thread>();
  private foreign = new Set<number>();
  /** The processes that we started, until their exit has been reported. */
  private readonly roots = new Set<number>();
  private readonly lastPid = new ProcFile('sys/kernel/ns_last_pid');
  private discoveredAt = '';
  private completeAt = '';
  private discoveries = 0;
  private scans = 0;
  /** These threads are likely to be busy again, which saves a full scan. */
  private recentlyBusy: readonly Thread[] = [];

  /** `pid` must lead a session. */
  add(pid: number, owner: string): void {
    this.owners.set(pid, owner);
    this.roots.add(pid);
    this.discoveredAt = '';
    this.completeAt = '';
  }

  onExit(pid: number): void {
    this.roots.delete(pid);
  }

  /** The owner of a thread that keeps scans from succeeding. */
  get busyOwner(): string | undefined {
    return this.recentlyBusy.find((thread) => isBusy(statusOf(thread).state))?.owner;
  }

  /** Returns undefined if a thread of these owners is busy, and otherwise a test of whether none has run since. */
  scan(owners: Owners): (() => boolean) | undefined {
    if (this.recentlyBusy.some((thread) => owners.has(thread.owner) && isBusy(statusOf(thread).state)))
      return undefined;
    this.discover();
    const { discoveries } = this;
    const threads = [...this.threads.values()].filter(({ owner }) => owners.has(owner));
    this.scans += 1;
    // The last reading of a thread that rarely runs is most likely still valid. If it is not, the scan is repeated.
    for (const thread of threads) if (this.scans - thread.ranAt < RECENT_SCANS) this.readRunTime(thread);
    const before = threads.map(({ runTime }) => runTime);
    if (!this.areAsleep(threads)) return undefined;
    if (![...this.roots].every((pid) => this.threads.has(pid))) return undefined;
    return () => {
      // A fork assigns its id before the child appears, so only a listing of idle processes is complete.
      this.discover(this.completeAt);
      for (const thread of threads) this.readRunTime(thread);
      const isIdle =
        discoveries === this.discoveries && threads.every(({ runTime }, index) => runTime === before[index]);
      if (isIdle) this.completeAt = this.discoveredAt;
      return isIdle;
    };
  }

  processesOf(owner: string): number[] {
    this.discover();
    return [...this.owners].flatMap(([pid, each]) => (each === owner ? [pid] : []));
  }

  close(): void {
    for (const thread of this.threads.values()) this.forget(thread);
    this.owners.clear();
    this.lastPid.close();
  }

  private areAsleep(threads: readonly Thread[]): boolean {
    const reapers = new Set<string>();
    const busy = threads.find((thread) => {
      const previous = thread.scanned;
      thread.scanned = statusOf(thread);
      const { state } = thread.scanned;
      if (state === '') this.forget(thread);
      if (thread.id === thread.pid && showsExit(previous, thread.scanned)) reapers.add(thread.owner);
      return isBusy(state) || (state === 'Z' && this.roots.has(thread.id));
    });
    for (const owner of reapers) this.awaitReaper(owner);
    if (busy) this.recentlyBusy = [...new Set([busy, ...this.recentlyBusy])].slice(0, RECENT_THREADS);
    return busy === undefined && reapers.size === 0;
  }

  /**
   * The kernel reports a parent as sleeping while it reaps a child in wait(2). A read of `syscall` returns only when such a
   * thread has left its CPU or is reported as running.
   */
  private awaitReaper(owner: string): void {
    for (const thread of this.threads.values())
      if (thread.owner === owner) readProc(`${thread.pid}/task/${thread.id}/syscall`);
  }

  private readRunTime(thread: Thread): void {
    // A kernel without scheduler statistics can only compare states.
    const runTime = thread.schedstat.read() || statusOf(thread).state;
    if (runTime !== thread.runTime) thread.ranAt = this.scans;
    thread.runTime = runTime;
  }

  /** Looks for new processes and threads, unless the kernel has assigned no id since `knownAt`. */
  private discover(knownAt = this.discoveredAt): void {
    const lastPid = this.lastPid.read();
    if (lastPid !== '' && lastPid === knownAt) return;
    this.discoveredAt = lastPid;
    if (knownAt !== '' && !this.mayOwnNewId(Number(knownAt), Number(lastPid))) return;
    const pids = listProc('');
    for (const pid of pids) this.classify(pid);
    this.foreign = new Set(pids.filter((pid) => !this.owners.has(pid)));
    for (const [pid, owner] of this.owners) {
      const ids = listProc(`${pid}/task`);
      if (ids.length === 0) this.owners.delete(pid);
      for (const id of ids.filter((each) => !this.threads.has(each))) {
        const open = (name: string): ProcFile => new ProcFile(`${pid}/task/${id}/${name}`);
        this.discoveries += 1;
        this.threads.set(id, {
          id,
          pid,
          owner,
          name: '',
          scanned: { state: 'R', childFaults: '0' },
          runTime: '',
          ranAt: this.scans,
          stat: open('stat'),
          schedstat: open('schedstat'),
        });
      }
    }
  }

  /** On a busy machine, most new ids belong to other programs. */
  private mayOwnNewId(known: number, last: number): boolean {
    if (last < known || last - known > PROBES_MAX) return true;
    for (let id = known + 1; id <= last; id++) {
      if (this.threads.has(id) || !existsInProc(id)) continue;
      this.foreign.delete(id);
      if (this.classify(Number(/^Tgid:\s*(\d+)/m.exec(readProc(`${id}/status`))?.[1])) !== undefined) return true;
    }
    return false;
  }

  private classify(pid: number): string | undefined {
    if (this.owners.has(pid) || this.foreign.has(pid) || !(pid > 0)) return this.owners.get(pid);
    const stat = readProc(`${pid}/stat`);
    const [, parent, , session] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const owner = this.owners.get(Number(session)) ?? this.classify(Number(parent));
    if (owner === undefined) this.foreign.add(pid);
    else this.owners.set(pid, owner);
    return owner;
  }

  private forget({ id, stat, schedstat }: Thread): void {
    stat.close();
    schedstat.close();
    this.threads.delete(id);
    this.owners.delete(id);
  }
}

/** Also updates the name, which precedes the state in parentheses. */
function statusOf(thread: Thread): Status {
  const text = thread.stat.read();
  const end = text.lastIndexOf(')');
  thread.name = text.slice(text.indexOf('(') + 1, end);
  const fields = text.slice(end + 2).split(' ', CHILD_FAULTS_FIELD + 1);
  return { state: fields[0] ?? '', childFaults: fields[CHILD_FAULTS_FIELD] ?? '' };
}

/** Whether the process or one of its children has exited. A child may start and exit between two scans. */
function showsExit(previous: Status, { state, childFaults }: Status): boolean {
  return state === '' || (state === 'Z' && previous.state !== 'Z') || childFaults !== previous.childFaults;
}

function isBusy(state: string): boolean {
  return state === 'R' || state === 'D' || state === 'X';
}
