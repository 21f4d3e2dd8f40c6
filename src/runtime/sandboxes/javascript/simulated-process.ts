/**
 * The event loop of one simulated process.
 *
 * All processes of a thread share its realm and its microtask queue. A step drains that queue before it returns, so all
 * code that runs during a step belongs to one process, which the built-in modules find through {@link running}.
 */
import type { EventEmitter } from 'node:events';
import { inspect } from 'node:util';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import {
  type NodeHost,
  type NodeInput,
  NotSimulatable,
  type SandboxedNode,
  SHUTDOWN,
} from '../../../kernel/sandbox.ts';
import type { CompiledModule } from './loader/compiler.ts';
import { ModuleNotFound, type ModuleRegistry } from './loader/registry.ts';
import { missingBuiltin } from './newer-builtins.ts';
import { installHooks, removeHooks } from './thread-hooks.ts';
import { type QueuedTimer, TimerQueue } from './timer-queue.ts';

/** The compiled program and the settings that all processes of a sandbox share. */
export interface Program {
  readonly argv: readonly string[];
  readonly directory: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly entry: CompiledModule;
  readonly createModules: () => ModuleRegistry;
  /** Called after the first step of each process. Throws `NotSimulatable` if a process has changed shared state. */
  readonly checkIsolation: () => void;
  readonly prepareStackTrace: (error: Error, frames: NodeJS.CallSite[]) => string;
}

export interface StandardInput {
  /** Whether the stream keeps the process alive. */
  readonly isReading: boolean;
  deliver(line: string): void;
}

/** Immediates that keep scheduling each other take no time for this many rounds, and then back off to 1 ms. */
const FREE_IMMEDIATE_ROUNDS = 32;
const IMMEDIATE_DELAY_US_MAX = 1000;
const SIGTERM_NUMBER = 15;

/** Unwinds the stack of a process that has ended. */
const TERMINATED: Error = Object.freeze(new Error('The process has ended.'));

/** Runs the `process.nextTick` and promise queues, and reports unhandled rejections. No public API does so synchronously. */
const drainMicrotasks = (process as unknown as { _tickCallback: () => void })._tickCallback;

let current: SimulatedProcess | undefined;
let slotCount = 0;

/** The process whose step is in progress. */
export function running(): SimulatedProcess {
  if (current === undefined) throw TERMINATED;
  return current;
}

function enter(owner: SimulatedProcess): void {
  current = owner;
  installHooks(owner, owner.program.prepareStackTrace);
}

function leave(): void {
  current = undefined;
  removeHooks();
}

/** Returns an accessor for a value that each process creates on first use. */
export function perProcess<Value>(create: (owner: SimulatedProcess) => Value): () => Value {
  const slot = slotCount++;
  return () => {
    const owner = running();
    owner.slots[slot] ??= create(owner);
    return owner.slots[slot] as Value;
  };
}

/** Ends the simulation because the running process uses `feature`, even if the program catches the exception. */
export function refuse(feature: string): never {
  return running().abort(new NotSimulatable(`it uses ${feature}, which is not simulated`));
}

/** A real process might succeed: its resolver may find the module, and its `new Function` code can call `import()`. */
function isImportFailure(error: unknown): error is Error {
  if (error instanceof ModuleNotFound) return true;
  return error instanceof Error && 'code' in error && String(error.code).startsWith('ERR_VM_DYNAMIC_IMPORT');
}

export class SimulatedProcess implements SandboxedNode {
  readonly host: NodeHost;
  readonly program: Program;
  readonly modules: ModuleRegistry;
  readonly timers = new TimerQueue();
  readonly slots: unknown[] = new Array(slotCount);
  immediates: Pick<QueuedTimer, 'fire'>[] = [];
  /** The lines that arrived before the program opened standard input. */
  readonly unreadLines: string[] = [];
  stdin: StandardInput | undefined;
  /** The `process` object, once the program has used it. */
  events: (EventEmitter & { exitCode?: number | string | undefined }) | undefined;
  clockUs = 0;
  wallOffsetUs = 0;
  startedUs = -1;
  startedWallUs = 0;
  isAlive = true;
  private isExiting = false;
  private immediateRounds = 0;
  private immediatesDueUs = 0;
  private generator: Prng | undefined;
  private failure: { readonly error: unknown } | undefined;
  private readonly partialLines = { 1: '', 2: '' };

  constructor(program: Program, host: NodeHost) {
    this.program = program;
    this.host = host;
    this.modules = program.createModules();
  }

  get random(): Prng {
    this.generator ??= createPrng(this.host.seed >>> 0);
    return this.generator;
  }

  /** Each read advances the clock, so that a busy wait ends. */
  readClockUs(): number {
    return this.clockUs++;
  }

  step(nowUs: number, input?: NodeInput): number {
    if (!this.isAlive) return Number.POSITIVE_INFINITY;
    if (nowUs > this.clockUs) this.clockUs = nowUs;
    this.wallOffsetUs = this.host.wallOffsetUs?.() ?? 0;
    const isFirstStep = this.startedUs < 0;
    enter(this);
    try {
      this.runEventLoop(nowUs, input);
    } finally {
      leave();
    }
    if (this.failure !== undefined) throw this.failure.error;
    if (isFirstStep) this.program.checkIsolation();
    if (!this.isAlive) return Number.POSITIVE_INFINITY;
    const timerUs = this.timers.first?.dueUs ?? Number.POSITIVE_INFINITY;
    return Math.max(nowUs + 1, this.immediates.length > 0 ? Math.min(timerUs, this.immediatesDueUs) : timerUs);
  }

  stop(): void {
    this.isAlive = false;
  }

  /** Writes to standard output (1) or standard error (2). */
  write(descriptor: 1 | 2, text: string): void {
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.emitLine(descriptor, text.slice(start, end));
      start = end + 1;
    }
    if (start < text.length) this.partialLines[descriptor] += text.slice(start);
  }

  /** Equivalent to writing `text` and a newline, without concatenating them. */
  writeLine(descriptor: 1 | 2, text: string): void {
    if (text.includes('\n')) this.write(descriptor, `${text}\n`);
    else this.emitLine(descriptor, text);
  }

  /** Calls `callback` as the event loop would: an exception is an uncaught exception of the process. */
  guard(callback: (...args: unknown[]) => unknown, args: readonly unknown[] = []): void {
    if (!this.isAlive) return;
    try {
      callback(...args);
    } catch (error) {
      this.handleUncaught(error, 'uncaughtException');
    }
  }

  handleRejection(reason: unknown, promise: unknown): void {
    this.guard(() => {
      if (this.events?.emit('unhandledRejection', reason, promise) === true) return;
      this.handleUncaught(reason, 'unhandledRejection');
    });
  }

  /** Throws if the process has ended, for operations with effects outside it. */
  assertAlive(): void {
    if (!this.isAlive) throw TERMINATED;
  }

  /** Ends the process, and makes the step throw `error`. */
  abort(error: unknown): never {
    if (this.isAlive) this.failure = { error };
    this.isAlive = false;
    throw TERMINATED;
  }

  exit(code: number | string | undefined): never {
    this.finish(code);
    throw TERMINATED;
  }

  /** Ends the process without running its `exit` listeners. */
  terminate(reason: string): void {
    if (!this.isAlive) return;
    if (this.partialLines[2] !== '') this.emitLine(2, '');
    this.isAlive = false;
    try {
      this.host.exited(reason);
    } catch (error) {
      this.failure = { error };
    }
  }

  private runEventLoop(nowUs: number, input: NodeInput | undefined): void {
    if (this.startedUs < 0) this.runMain(nowUs);
    const { timers } = this;
    for (let timer = timers.first; timer !== undefined && timer.dueUs <= nowUs && this.isAlive; timer = timers.first) {
      timers.remove(timer);
      this.runTask(timer);
    }
    if (input === SHUTDOWN) this.runTask({ fire: () => this.receiveSigterm() });
    else if (input !== undefined) this.deliver(input);
    if (this.immediates.length > 0) this.runImmediates(nowUs);
    if (this.isIdle()) this.exitIfIdle();
  }

  private runMain(nowUs: number): void {
    this.startedUs = nowUs;
    this.startedWallUs = nowUs + this.wallOffsetUs;
    this.runTask({
      fire: () => {
        const result = this.modules.run(this.program.entry);
        if (result instanceof Promise) result.catch((error) => this.handleUncaught(error, 'uncaughtException'));
      },
    });
  }

  private runTask(task: Pick<QueuedTimer, 'fire'>): void {
    if (!this.isAlive) return;
    try {
      task.fire();
    } catch (error) {
      this.handleUncaught(error, 'uncaughtException');
    }
    drainMicrotasks();
  }

  private deliver(line: string): void {
    if (!this.isAlive) return;
    try {
      if (this.stdin === undefined) this.unreadLines.push(line);
      else this.stdin.deliver(line);
    } catch (error) {
      this.handleUncaught(error, 'uncaughtException');
    }
    drainMicrotasks();
  }

  private receiveSigterm(): void {
    if (this.events?.emit('SIGTERM', 'SIGTERM', SIGTERM_NUMBER) !== true) this.terminate('killed by SIGTERM');
  }

  private runImmediates(nowUs: number): void {
    while (this.immediates.length > 0 && this.isAlive) {
      const batch = this.immediates;
      this.immediates = [];
      for (const immediate of batch) this.runTask(immediate);
      if (++this.immediateRounds > FREE_IMMEDIATE_ROUNDS && this.immediates.length > 0) {
        this.immediatesDueUs = nowUs + Math.min(this.immediateRounds >> 2, IMMEDIATE_DELAY_US_MAX);
        return;
      }
    }
    this.immediateRounds = 0;
  }

  private isIdle(): boolean {
    return this.stdin?.isReading !== true && this.immediates.length === 0 && !this.timers.hasReferenced && this.isAlive;
  }

  private exitIfIdle(): void {
    this.runTask({ fire: () => this.events?.emit('beforeExit', this.events.exitCode ?? 0) });
    if (this.isIdle()) this.runTask({ fire: () => this.finish(undefined) });
  }

  private emitLine(descriptor: 1 | 2, text: string): void {
    if (!this.isAlive) return;
    const { partialLines } = this;
    const line = partialLines[descriptor] + text;
    partialLines[descriptor] = '';
    try {
      if (descriptor === 1) this.host.send(line);
      else this.host.log(line);
    } catch (error) {
      // The program must not be able to catch an error of the simulator.
      this.abort(error);
    }
  }

  private handleUncaught(error: unknown, origin: 'uncaughtException' | 'unhandledRejection'): void {
    if (!this.isAlive) return;
    try {
      if (isImportFailure(error)) this.abort(new NotSimulatable(`an import failed: ${error.message}`));
      const missing = missingBuiltin(error);
      if (missing !== undefined) this.abort(new NotSimulatable(missing));
      this.events?.emit('uncaughtExceptionMonitor', error, origin);
      if (this.events?.emit('uncaughtException', error, origin) === true) return;
      this.writeLine(2, error instanceof Error ? inspect(error) : `Uncaught ${inspect(error)}`);
      this.finish(1);
    } catch (handlerError) {
      if (!this.isAlive) return;
      this.writeLine(2, inspect(handlerError));
      this.terminate('exit code 7');
    }
  }

  private finish(code: number | string | undefined): void {
    const { events } = this;
    if (events !== undefined && this.isAlive) {
      if (code !== undefined) events.exitCode = code;
      const isFirstExit = !this.isExiting;
      this.isExiting = true;
      if (isFirstExit) events.emit('exit', Number(events.exitCode ?? 0));
    }
    this.terminate(`exit code ${Number(events?.exitCode ?? code ?? 0) & 0xff}`);
  }
}
