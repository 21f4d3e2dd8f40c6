/** The pool's handle on one simulator thread. */
import { performance } from 'node:perf_hooks';
import { Worker } from 'node:worker_threads';
import {
  decodeError,
  type JobRequest,
  type PoolMessage,
  processClockMs,
  type SimulatorSetup,
  type SimulatorStart,
  SLOTS,
  type ThreadMessage,
} from './thread-messages.ts';
import { type Stall, startWatchdog, type Watchdog } from './watchdog.ts';

export interface WorkerOptions {
  readonly setup: SimulatorSetup;
  /** The file that the thread starts with, which loads `setup.script`. */
  readonly entry: URL;
  readonly environment: NodeJS.ProcessEnv;
  readonly threads: number;
  readonly stepCpuMaxMs: number;
}

export type Attempt = { readonly result: unknown } | { readonly error: Error } | { readonly stall: Stall };

/**
 * Only a backstop: V8 aborts the whole process if one large allocation exceeds the limit, so the watchdog must end a
 * growing step well before.
 */
const OLD_GENERATION_MB = 1_536;
/** A thread whose heap is larger after a job is replaced, so that leaks do not add up. */
const RETIREMENT_HEAP_BYTES = 192 * 1024 ** 2;
const YOUNG_GENERATION_MB = 48;
/** The time that an idle thread gets to close its sandbox, and then the time that `close` waits for a thread to end. */
const CLOSE_GRACE_MS = 500;

export class SimulatorWorker {
  isUsable = true;
  private readonly options: WorkerOptions;
  private readonly worker: Worker;
  private readonly exited: Promise<unknown>;
  private readonly activity = new Int32Array(new SharedArrayBuffer(SLOTS * Int32Array.BYTES_PER_ELEMENT));
  private thread: string | undefined;
  private running: { readonly watchdog: Watchdog; readonly resolve: (attempt: Attempt) => void } | undefined;

  constructor(options: WorkerOptions) {
    this.options = options;
    const originMs = processClockMs() - performance.now();
    const start: SimulatorStart = { ...options.setup, isSimulator: true, activity: this.activity, originMs };
    this.worker = new Worker(options.entry, {
      workerData: start,
      env: options.environment,
      // Output of a thread must not reach standard output, which carries JSON-RPC.
      stdout: true,
      resourceLimits: { maxOldGenerationSizeMb: OLD_GENERATION_MB, maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
    this.worker.on('message', (message: ThreadMessage) => {
      if ('thread' in message) this.thread = message.thread;
      else if ('error' in message) this.finish({ error: decodeError(message.error) });
      else if (message.heapBytes > RETIREMENT_HEAP_BYTES) this.abandon(message);
      else this.finish(message);
    });
    this.worker.on('error', (error: unknown) => {
      const isOutOfMemory = (error as NodeJS.ErrnoException | undefined)?.code === 'ERR_WORKER_OUT_OF_MEMORY';
      if (isOutOfMemory && this.running !== undefined) this.abandon({ stall: this.running.watchdog.outOfMemory() });
      else this.abandon({ error: error instanceof Error ? error : new Error(String(error)) });
    });
    this.worker.on('exit', (code) => this.abandon({ error: new Error(`a simulator thread exited with code ${code}`) }));
    this.exited = new Promise((resolve) => this.worker.once('exit', resolve));
    // While a job runs, the watchdog's timer keeps the process alive.
    this.worker.unref();
  }

  /** Throws if the job cannot be cloned. */
  run(request: JobRequest): Promise<Attempt> {
    this.worker.postMessage(request satisfies PoolMessage);
    return new Promise((resolve) => {
      const watched = { ...this.options, activity: this.activity, thread: (): string | undefined => this.thread };
      this.running = { resolve, watchdog: startWatchdog(watched, (stall) => this.abandon({ stall })) };
    });
  }

  /** Ends the running job with `error`. A thread that is blocked in a system call is not awaited. */
  async close(error: Error): Promise<void> {
    if (this.isUsable && this.running === undefined) {
      this.worker.postMessage('close' satisfies PoolMessage);
      await this.waitForExit();
    }
    this.abandon({ error });
    await this.waitForExit();
  }

  private waitForExit(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, CLOSE_GRACE_MS);
      void this.exited.then(() => resolve(clearTimeout(timer)));
    });
  }

  private abandon(attempt: Attempt): void {
    this.isUsable = false;
    void this.worker.terminate();
    this.finish(attempt);
  }

  private finish(attempt: Attempt): void {
    this.running?.watchdog.stop();
    this.running?.resolve(attempt);
    this.running = undefined;
  }
}
