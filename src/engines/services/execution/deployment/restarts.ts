/** Restarts the processes that end during a schedule, with backoff, as a production supervisor does. */
import type { Exit } from '../../../../kernel/services/testbed.ts';
import type { Scheduler } from '../scheduling/scheduler.ts';
import { MINUTE_MS } from '../time/progress.ts';
import type { Supervisor } from './supervisor.ts';

/** After the last of these delays, a process stays down. */
const BACKOFF_MS = [0, MINUTE_MS / 2, 10 * MINUTE_MS, 600 * MINUTE_MS];

interface History {
  exits: number;
  restartedMs?: number;
  /** Present while the process is down. */
  dueMs?: number | undefined;
  isLooping?: boolean;
}

export class Restarts {
  /** The end of the grace period of each process that has received SIGTERM. */
  readonly stopping = new Map<string, number>();
  private readonly supervisor: Supervisor;
  private readonly scheduler: Scheduler;
  private readonly killed: string[] = [];
  private readonly histories = new Map<string, History>();

  constructor(supervisor: Supervisor, scheduler: Scheduler) {
    this.supervisor = supervisor;
    this.scheduler = scheduler;
  }

  kill(actor: string): void {
    this.scheduler.testbed.kill(actor);
    this.killed.push(actor);
  }

  exitOf(actor: string): Exit | undefined {
    return this.supervisor.exits.get(actor);
  }

  async restartDue(): Promise<void> {
    const { supervisor } = this;
    const { events, nowMs: atMs } = this.scheduler;
    for (const [actor, untilMs] of this.stopping) {
      const hasExited = supervisor.exits.has(actor);
      if (!hasExited && atMs < untilMs) continue;
      if (!hasExited) this.kill(actor);
      this.stopping.delete(actor);
    }
    for (const actor of this.killed.splice(0)) {
      events.push({ kind: 'kill', atMs, actor });
      await supervisor.restart(actor, 'a fault killed a process');
    }
    for (const [actor, { reason, isSuccess }] of supervisor.exits) {
      const history = this.histories.get(actor) ?? { exits: 0 };
      this.histories.set(actor, history);
      if (history.dueMs === undefined) {
        events.push({ kind: 'exit', atMs, actor, reason, isSuccess });
        history.dueMs = atMs + (BACKOFF_MS[history.exits++] ?? Infinity);
        history.isLooping = history.restartedMs === atMs;
      }
      if (atMs < history.dueMs) continue;
      Object.assign(history, { dueMs: undefined, restartedMs: atMs, isLooping: false });
      events.push({ kind: 'restart', atMs, actor });
      await supervisor.restart(actor, `a process ended with ${reason}`);
    }
  }

  /** A clause, if a process is down after a restart in which it never became idle, so that its work may be unfinished. */
  crashLoop(): string | undefined {
    const [actor] = [...this.histories].find(([, { isLooping }]) => isLooping) ?? [];
    return actor && `${actor} kept exiting (${this.supervisor.exits.get(actor)?.reason})`;
  }
}
