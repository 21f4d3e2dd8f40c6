/** `Programs` in simulated time: a ten-second run takes a fraction of a second and is deterministic for a seed. */
import { EventQueue } from '../../../kernel/event-queue.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { ProgramListener, Programs, RunningProgram } from '../../../kernel/programs.ts';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import { loadUserModule } from '../../../runtime/sandboxes/javascript/user-module.ts';

interface NodeEnvironment {
  readonly id: string;
  readonly ids: readonly string[];
  readonly send: (to: string, body: object) => void;
  readonly after: (delayMs: number, callback: () => void) => () => void;
  readonly nowMs: () => number;
  readonly random: () => number;
  readonly disk: { readonly load: () => unknown; readonly save: (state: unknown) => void };
  readonly bug: string | undefined;
}

/** Creates a node's message handler. An uncaught exception ends the program. */
export type NodeProgram = (environment: NodeEnvironment) => (from: string, body: never) => void;

/** Maximum simulated processing time per message. */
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
    // A tool's context copies `Programs` with a spread, which skips the methods of the prototype.
    for (const name of ['nowMs', 'after', 'openSimulator', 'loadWorkload', 'freePort', 'folder', 'relay', 'start'] as const)
      Object.assign(this, { [name]: this[name].bind(this) });
  }

  nowMs(): number {
    return this.timeMs;
  }

  after(delayMs: number, callback: () => void): () => void {
    let isCanceled = false;
    this.queue.push((this.timeMs + delayMs) * 1_000, 0, 0, 0, () => isCanceled || callback());
    return () => {
      isCanceled = true;
    };
  }

  async loadWorkload(path: string): ReturnType<Programs['loadWorkload']> {
    return loadUserModule(path);
  }

  openSimulator(): Promise<never> {
    return Promise.reject(new NotSimulatable('it is a test double'));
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

  /** Advances simulated time until `work` settles. */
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

  start([name = '', bug]: readonly string[], listener: ProgramListener): RunningProgram {
    const create = this.nodes[name];
    if (create === undefined) throw new Error(`there is no program ${name}`);
    let isAlive = true;
    let waiting: (() => void)[] | undefined;
    /** Runs immediately, or when the program is resumed. */
    const runInProgram = (callback: () => void): void => {
      if (!isAlive) return;
      if (waiting === undefined) callback();
      else waiting.push(callback);
    };
    const after = (delayMs: number, callback: () => void): (() => void) => this.after(delayMs, () => runInProgram(callback));
    let receive: ((from: string, body: never) => void) | undefined;
    const read = (line: string): void => {
      const { src, dest, body } = JSON.parse(line);
      const send = (to: string, reply: object): void => {
        const text = JSON.stringify({ src: dest, dest: to, body: reply });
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
      receive = create({ id: dest, ids: body.node_ids, send, after, nowMs: () => this.timeMs, random, disk, bug });
      send(src, { type: 'init_ok', in_reply_to: body.msg_id });
    };
    return {
      write: (line) => void after(this.random.nextFloat() * WORK_MS_MAX, () => read(line)),
      pause: () => {
        waiting = [];
      },
      resume: () => {
        const queued = waiting ?? [];
        waiting = undefined;
        for (const callback of queued) runInProgram(callback);
      },
      kill: () => {
        isAlive = false;
      },
    };
  }
}
