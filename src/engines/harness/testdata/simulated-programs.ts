/**
 * `Programs` in simulated time: a trial of ten seconds takes a fraction of one, and the same seed gives the same run.
 */
import { EventQueue } from '../../../kernel/event-queue.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { ProgramListener, Programs, RunningProgram } from '../../../kernel/programs.ts';

interface Surroundings {
  readonly id: string;
  readonly ids: readonly string[];
  readonly send: (to: string, body: object) => void;
  readonly after: (delayMs: number, act: () => void) => () => void;
  readonly random: () => number;
  readonly disk: { readonly load: () => unknown; readonly save: (state: unknown) => void };
  readonly mistake: string | undefined;
}

/** Handles a message; what it does not catch ends the program. */
export type NodeProgram = (surroundings: Surroundings) => (from: string, body: never) => void;

/** What a program needs at most for a message. */
const WORK_MS_MAX = 0.4;

export class SimulatedPrograms implements Programs {
  readonly calledMs = 0;
  readonly clockSpeed = 1;
  private readonly queue = new EventQueue();
  private readonly disks = new Map<string, unknown>();
  private readonly random: Prng;
  private readonly nodes: Readonly<Record<string, NodeProgram>>;
  private timeMs = 0;

  constructor(seed: number, nodes: Readonly<Record<string, NodeProgram>>) {
    this.random = createPrng(seed);
    this.nodes = nodes;
  }

  nowMs(): number {
    return this.timeMs;
  }

  after(delayMs: number, act: () => void): () => void {
    let isCancelled = false;
    this.queue.push((this.timeMs + delayMs) * 1_000, 0, 0, 0, () => isCancelled || act());
    return () => {
      isCancelled = true;
    };
  }

  freePort(): never {
    throw new Error('simulated programs have no ports');
  }

  folder(): string {
    return '';
  }

  relay(): never {
    throw new Error('simulated programs have no connections');
  }

  /** Lets time pass until the work is done. */
  async run<Result>(work: Promise<Result>): Promise<Result> {
    let isDone = false;
    const end = work.finally(() => {
      isDone = true;
    });
    end.catch(() => {});
    for (;;) {
      await new Promise(setImmediate);
      if (isDone || !this.queue.pop()) return end;
      this.timeMs = this.queue.timeUs / 1_000;
      (this.queue.payload as () => void)();
    }
  }

  start([name = '', mistake]: readonly string[], listener: ProgramListener): RunningProgram {
    const create = this.nodes[name];
    if (create === undefined) throw new Error(`there is no program ${name}`);
    let isAlive = true;
    let waiting: (() => void)[] | undefined;
    /** Runs at once, or when the program is no longer paused. */
    const inside = (act: () => void): void => {
      if (!isAlive) return;
      if (waiting === undefined) act();
      else waiting.push(act);
    };
    const after = (delayMs: number, act: () => void): (() => void) => this.after(delayMs, () => inside(act));
    let receive: ((from: string, body: never) => void) | undefined;
    const read = (line: string): void => {
      const { src, dest, body } = JSON.parse(line);
      const send = (to: string, answer: object): void => {
        const text = JSON.stringify({ src: dest, dest: to, body: answer });
        after(this.random.nextFloat() * WORK_MS_MAX, () => listener.line(text));
      };
      if (body.type !== 'init') {
        receive?.(src, body as never);
        return;
      }
      const disk = {
        load: () => this.disks.get(dest),
        save: (state: unknown) => void this.disks.set(dest, state),
      };
      const random = (): number => this.random.nextFloat();
      receive = create({ id: dest, ids: body.node_ids, send, after, random, disk, mistake });
      send(src, { type: 'init_ok', in_reply_to: body.msg_id });
    };
    return {
      write: (line) => void after(this.random.nextFloat() * WORK_MS_MAX, () => read(line)),
      pause: () => {
        waiting = [];
      },
      resume: () => {
        const left = waiting ?? [];
        waiting = undefined;
        for (const act of left) inside(act);
      },
      kill: () => {
        isAlive = false;
      },
    };
  }
}
