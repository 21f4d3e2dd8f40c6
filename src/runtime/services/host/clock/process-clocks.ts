/** Tracks how each process of the actors gets its time: from preload.c, from a copy (Go), or from the real clock. */
import { basename } from 'node:path';
import { openFilesOf, readProc, readProcLink } from '../proc-files.ts';
import type { ThreadMonitor } from '../thread-monitor.ts';
import { attachGoClock, type GoClock, isGoProgram } from './go-clock.ts';
import type { VirtualClock } from './virtual-clock.ts';

interface Process {
  readonly pid: number;
  readonly owner: string;
  readonly program: string;
  readonly isVirtual: boolean;
  readonly go: GoClock | undefined;
  readonly knownSockets: Set<string>;
  hasUsedTcp: boolean;
}

export class ProcessClocks {
  /** The actors whose Go processes must start with tied clocks. */
  readonly tied = new Set<string>();
  private readonly processes = new Map<number, Process>();
  private readonly clock: VirtualClock;
  private readonly monitor: ThreadMonitor;
  private readonly actors: readonly string[];
  private readonly onGoProcess: () => void;

  constructor(clock: VirtualClock, monitor: ThreadMonitor, actors: readonly string[], onGoProcess: () => void) {
    this.onGoProcess = onGoProcess;
    this.clock = clock;
    this.monitor = monitor;
    this.actors = actors;
  }

  /** The processes must be idle. A call in every step sees the socket of every held round trip. */
  update(): void {
    const { processes, clock, monitor } = this;
    for (const pid of processes.keys()) if (!monitor.owners.has(pid)) processes.delete(pid);
    for (const [pid, owner] of monitor.owners) {
      if (!this.actors.includes(owner)) continue;
      // A wrapper script may have replaced itself by the program.
      const program = readProcLink(`${pid}/exe`);
      if (program === '') processes.delete(pid);
      if (program === '' || program === processes.get(pid)?.program) continue;
      const isGo = isGoProgram(pid);
      if (isGo) this.onGoProcess();
      const go = isGo ? attachGoClock(pid, clock, this.tied.has(owner)) : undefined;
      const isVirtual = isGo ? go !== undefined : clock.isMappedBy(pid);
      processes.set(pid, { pid, owner, program, go, isVirtual, knownSockets: new Set(), hasUsedTcp: false });
    }
    for (const each of processes.values()) if (!each.isVirtual) usesTcp(each);
  }

  goClocks(): { readonly pid: number; readonly owner: string; readonly go: GoClock }[] {
    return [...this.processes.values()].flatMap(({ pid, owner, go }) => (go === undefined ? [] : { pid, owner, go }));
  }

  isGoClient(actor: string): boolean {
    return [...this.processes.values()].some((each) => each.owner === actor && each.go !== undefined && usesTcp(each));
  }

  /** Omits a helper such as a compiler: a process that has never used the network, unlike another of its actor. */
  realTimePrograms(): string[] {
    const all = [...this.processes.values()];
    const relevant = all.filter(
      ({ isVirtual, hasUsedTcp, owner }) =>
        !isVirtual && (hasUsedTcp || !all.some((other) => other.owner === owner && usesTcp(other))),
    );
    return [...new Set(relevant.map(({ program }) => basename(program)))];
  }
}

/** The kernel's table of TCP sockets is slow to read, so each socket is looked up once. */
function usesTcp(process: Process): boolean {
  const { pid, knownSockets } = process;
  if (process.hasUsedTcp) return true;
  const inodes = openFilesOf(pid)
    .flatMap((file) => /^socket:\[(\d+)/.exec(file)?.[1] ?? [])
    .filter((inode) => !knownSockets.has(inode));
  if (inodes.length === 0) return false;
  for (const inode of inodes) knownSockets.add(inode);
  const table = readProc(`${pid}/net/tcp`) + readProc(`${pid}/net/tcp6`);
  process.hasUsedTcp = inodes.some((inode) => table.includes(` ${inode} `));
  return process.hasUsedTcp;
}
