/** Fires the timers of the actors' processes, in the way that each runtime needs. */
import { basename } from 'node:path';
import { groupBy } from '../../../../kernel/group-by.ts';
import type { Activity } from '../activity.ts';
import { openFilesOf, readProcLink } from '../proc-files.ts';
import { attachGoClock, type CopyTime, isGoProgram } from './go-clock.ts';
import type { Timer, VirtualClock } from './virtual-clock.ts';

/** A process that has read the clock is slightly ahead of it, and so are its deadlines. */
export const LEAD_MS = 3;

interface ProcessClock {
  readonly owner: string;
  readonly program: string;
  readonly isVirtual: boolean;
  /** Present for a Go process, which has its own copy of the time and publishes no deadlines. */
  readonly copyTime: CopyTime | undefined;
}

/** Every method needs idle processes. */
export class ActorTimers {
  suspended: readonly string[] = [];
  private readonly processes = new Map<number, ProcessClock>();
  private readonly clock: VirtualClock;
  private readonly activity: Activity;
  private readonly actors: readonly string[];

  constructor(clock: VirtualClock, activity: Activity, actors: readonly string[]) {
    this.clock = clock;
    this.activity = activity;
    this.actors = actors;
    // Go waits for a timer in real time, so it spins while one is almost due.
    activity.onStall = (owners) => {
      for (const { owner, copyTime } of this.processes.values()) if (owners.has(owner)) copyTime?.(1);
    };
  }

  /** Moves the clock without firing timers. */
  advance(monotonicMs: number, wallMs = monotonicMs): void {
    this.inspectProcesses();
    this.clock.advance(monotonicMs, wallMs);
    for (const [, { copyTime }] of this.running()) copyTime?.();
  }

  /** Wakes one thread per actor at a time, so that their order repeats. Children go first, or a supervisor would miss their heartbeats. */
  async fireDue(): Promise<void> {
    const { threads } = this.activity.monitor;
    const due = (): Timer[] => this.timers().filter(({ remainingMs }) => remainingMs <= 0);
    const youngestFirst = due()
      .map(({ thread }) => thread)
      .sort((a, b) => b - a);
    const queues = groupBy(youngestFirst, (thread) => threads.get(thread)?.owner);
    await this.interruptGo();
    for (;;) {
      const stillDue = new Set(due().map(({ thread }) => thread));
      const next = [...queues.values()].flatMap((queue) => queue.splice(0, 1));
      if (next.length === 0) return;
      for (const thread of next) if (stillDue.has(thread)) this.activity.signal(thread, 'SIGURG');
      await this.activity.idle();
    }
  }

  /** Ends one brief wait, and returns whether there was one. */
  async fireBrief(): Promise<boolean> {
    const timer = this.timers().find(({ isBrief }) => isBrief);
    if (timer === undefined) return false;
    this.advance(Math.max(0, timer.remainingMs));
    this.activity.signal(timer.thread, 'SIGURG');
    await this.activity.idle();
    return true;
  }

  realTimePrograms(): string[] {
    return [
      ...new Set(
        [...this.processes.values()].flatMap(({ program, isVirtual }) => (isVirtual ? [] : [basename(program)])),
      ),
    ];
  }

  /** A stop interrupts `epoll_wait` in whichever thread waits for Go's next timer, which then reads the clock again. */
  private async interruptGo(): Promise<void> {
    const processes = this.running().filter(([, { copyTime }]) => copyTime !== undefined);
    if (processes.length === 0) return;
    for (const signal of ['SIGSTOP', 'SIGCONT'] as const) {
      for (const [pid] of processes) this.activity.signal(pid, signal);
      await this.activity.idle();
    }
  }

  private running(): [number, ProcessClock][] {
    return [...this.processes].filter(([, { owner }]) => !this.suspended.includes(owner));
  }

  private timers(): Timer[] {
    const { threads } = this.activity.monitor;
    return this.clock
      .timers((thread) => threads.has(thread))
      .filter(({ thread }) => !this.suspended.includes(threads.get(thread)?.owner ?? ''));
  }

  private inspectProcesses(): void {
    const { owners } = this.activity.monitor;
    for (const pid of this.processes.keys()) if (!owners.has(pid)) this.processes.delete(pid);
    for (const [pid, owner] of owners) {
      if (!this.actors.includes(owner)) continue;
      // A wrapper script may have replaced itself by the program.
      const program = readProcLink(`${pid}/exe`);
      if (program === '' || program === this.processes.get(pid)?.program) continue;
      const isGo = isGoProgram(pid);
      const copyTime = isGo ? attachGoClock(pid, this.clock) : undefined;
      const isPreloaded = this.clock.isMappedBy(pid) && !openFilesOf(pid).includes('anon_inode:[timerfd]');
      this.processes.set(pid, { owner, program, copyTime, isVirtual: isGo ? copyTime !== undefined : isPreloaded });
    }
  }
}
