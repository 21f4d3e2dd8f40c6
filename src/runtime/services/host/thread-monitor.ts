/**
 * Tracks the threads of a testbed's processes. A quiet period proves nothing on a busy machine, but the scheduler's
 * state does: if every thread sleeps when it is read, and none has run during the scan, then all slept at the same time.
 */
import { listProc, ProcFile, readProc } from './proc-files.ts';

const RECENT_THREADS = 6;

interface Thread {
  readonly pid: number;
  readonly owner: string;
  readonly stat: ProcFile;
  readonly schedstat: ProcFile;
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
  /** These threads are likely to be busy again, which saves a full scan. */
  private recentlyBusy: readonly Thread[] = [];

  /** `pid` must lead a session. */
  add(pid: number, owner: string): void {
    this.owners.set(pid, owner);
    this.roots.add(pid);
    this.discoveredAt = '';
  }

  onExit(pid: number): void {
    this.roots.delete(pid);
  }

  /** The owner of a thread that keeps scans from succeeding. */
  get busyOwner(): string | undefined {
    return this.recentlyBusy.find((thread) => isBusy(stateOf(thread)))?.owner;
  }

  /** Returns undefined if a thread of these owners is busy, and otherwise a test of whether none has run since. */
  scan(owners: ReadonlySet<string>): (() => boolean) | undefined {
    if (this.recentlyBusy.some((thread) => owners.has(thread.owner) && isBusy(stateOf(thread)))) return undefined;
    this.discover();
    const { discoveries } = this;
    const threads = [...this.threads].filter(([, { owner }]) => owners.has(owner));
    // A kernel without scheduler statistics can only compare states.
    const runTimes = (): string => threads.map(([, thread]) => thread.schedstat.read() || stateOf(thread)).join();
    const before = runTimes();
    for (const [id, thread] of threads) {
      const state = stateOf(thread);
      if (state === '') this.forget(id, thread);
      if (isBusy(state) || (state === 'Z' && this.roots.has(id))) {
        this.recentlyBusy = [...new Set([thread, ...this.recentlyBusy])].slice(0, RECENT_THREADS);
        return undefined;
      }
    }
    if (![...this.roots].every((pid) => this.threads.has(pid))) return undefined;
    return () => {
      // A fork assigns its id before the child appears, so only a listing of idle processes is complete.
      this.discover(this.completeAt);
      const isIdle = discoveries === this.discoveries && runTimes() === before;
      if (isIdle) this.completeAt = this.discoveredAt;
      return isIdle;
    };
  }

  processesOf(owner: string): number[] {
    this.discover();
    return [...this.owners].flatMap(([pid, each]) => (each === owner ? [pid] : []));
  }

  close(): void {
    for (const [id, thread] of this.threads) this.forget(id, thread);
    this.owners.clear();
    this.lastPid.close();
  }

  /** Looks for new processes and threads, unless the kernel has assigned no id since `knownAt`. */
  private discover(knownAt = this.discoveredAt): void {
    const lastPid = this.lastPid.read();
    if (lastPid !== '' && lastPid === knownAt) return;
    this.discoveredAt = lastPid;
    const pids = listProc('');
    for (const pid of pids) this.classify(pid);
    this.foreign = new Set(pids.filter((pid) => !this.owners.has(pid)));
    for (const [pid, owner] of this.owners) {
      const ids = listProc(`${pid}/task`);
      if (ids.length === 0) this.owners.delete(pid);
      for (const id of ids.filter((each) => !this.threads.has(each))) {
        const open = (name: string): ProcFile => new ProcFile(`${pid}/task/${id}/${name}`);
        this.discoveries += 1;
        this.threads.set(id, { pid, owner, stat: open('stat'), schedstat: open('schedstat') });
      }
    }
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

  private forget(id: number, { stat, schedstat }: Thread): void {
    stat.close();
    schedstat.close();
    this.threads.delete(id);
    this.owners.delete(id);
  }
}

/** The state follows the name, which is in parentheses. It is empty for a thread that has exited. */
function stateOf({ stat }: Thread): string {
  const text = stat.read();
  return text.charAt(text.lastIndexOf(')') + 2);
}

function isBusy(state: string): boolean {
  return state === 'R' || state === 'D';
}
