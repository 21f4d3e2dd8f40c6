/** A WebAssembly instance of a patched Go program, with the WASI host that runs one simulated process after another in it. */

import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { type NodeHost, type NodeInput, NotSimulatable, SHUTDOWN, VIRTUAL_EPOCH_MS } from '../../../kernel/sandbox.ts';
import { LinearMemory } from './linear-memory.ts';
import { REFUSED_FEATURES } from './patch-module.ts';
import { Preemption } from './preemption.ts';
import { refuse } from './refusal.ts';
import { InputQueue, LineSplitter } from './standard-streams.ts';
import { descriptorFunctions, ERRNO, FileTable, pathFunctions, ROOT_DESCRIPTOR } from './wasi-files.ts';
import {
  type CompiledModule,
  type HostFunction,
  type WasmGlobal,
  type WasmMemory,
  webAssembly,
} from './webassembly.ts';

const STDIN = 0;
const STDOUT = 1;
const REALTIME_CLOCK = 0;
const EPOCH_NS = BigInt(VIRTUAL_EPOCH_MS) * 1_000_000n;
/** The Go runtime requires a monotonic clock that is not zero. */
const BOOT_US = 1_000_000;

const EVENT_TYPE = { clock: 0, read: 1 } as const;
const SUBSCRIPTION = { bytes: 48, type: 8, timeout: 24 } as const;
const EVENT = { bytes: 32, type: 10 } as const;

/** Values that must differ between nodes are congruent to the node's index modulo this number. */
const INDEX_SLOTS = 50;

export interface Program {
  readonly module: CompiledModule;
  /** The arguments and the `NAME=value` pairs, each with a terminating NUL. */
  readonly argv: readonly Buffer[];
  readonly environment: readonly Buffer[];
  /** The initial memory, once the first instance has recorded it. */
  snapshot?: Buffer;
}

interface Exports {
  readonly memory: WasmMemory;
  readonly pause: WasmGlobal;
  readonly fuel: WasmGlobal;
  readonly pid: WasmGlobal<bigint>;
  readonly _start: () => void;
  readonly resume: () => void;
}

/** The arguments of the `poll_oneoff` call in which a process is suspended. */
interface Poll {
  readonly subscriptions: number;
  readonly events: number;
  readonly count: number;
  readonly result: number;
}

/** Thrown through the WebAssembly stack by `proc_exit`. */
class Exit extends Error {}

/** The host's state for one process. */
class Process {
  readonly host: NodeHost;
  readonly prng: Prng;
  readonly preemption: Preemption;
  readonly files: FileTable;
  readonly stdin = new InputQueue();
  readonly stdout: LineSplitter;
  readonly stderr: LineSplitter;
  /** The last reading of the clock, which may be ahead of the step's time. */
  clockUs = -1;
  wallOffsetUs = 0;
  wakeUs = 0;
  poll: Poll | undefined;

  constructor(host: NodeHost) {
    this.host = host;
    this.prng = createPrng(host.seed);
    this.preemption = new Preemption(this.prng);
    this.files = new FileTable(host.files);
    this.stdout = new LineSplitter((line) => host.send(line));
    this.stderr = new LineSplitter((line) => host.log(line));
  }

  /** Returns a random number below `bound` that no other node draws. */
  drawDistinct(bound: number): number {
    return this.prng.nextInt(bound / INDEX_SLOTS) * INDEX_SLOTS + (this.host.index % INDEX_SLOTS);
  }
}

export class Machine {
  readonly memory: LinearMemory;
  private readonly program: Program;
  private readonly exports: Exports;
  private readonly globals: readonly (readonly [WasmGlobal<unknown>, unknown])[];
  private process: Process;

  constructor(program: Program, host: NodeHost) {
    this.program = program;
    const { exports } = new webAssembly.Instance(program.module, this.imports());
    this.exports = exports as unknown as Exports;
    this.memory = new LinearMemory(this.exports.memory);
    program.snapshot ??= this.memory.snapshot();
    this.globals = Object.entries(exports as Record<string, WasmGlobal<unknown>>)
      .filter(([name]) => name.startsWith('global'))
      .map(([, global]) => [global, global.value]);
    this.process = new Process(host);
  }

  get files(): FileTable {
    return this.process.files;
  }

  /** Replaces the process with a new one. This is cheaper than a new instance, whose memory only a garbage collection frees. */
  restart(host: NodeHost): void {
    this.memory.reset(this.program.snapshot ?? Buffer.alloc(0));
    for (const [global, value] of this.globals) global.value = value;
    this.process = new Process(host);
  }

  /** See `SandboxedNode.step`. */
  step(nowUs: number, input: NodeInput | undefined): number {
    const { process, exports } = this;
    process.clockUs = Math.max(process.clockUs, nowUs - 1);
    process.wallOffsetUs = Math.round(process.host.wallOffsetUs?.() ?? 0);
    if (input === SHUTDOWN) process.stdin.isClosed = true;
    else if (input !== undefined) process.stdin.pushLine(input);
    process.preemption.beginStep();
    try {
      if (process.poll === undefined) {
        exports.pid.value = BigInt(1000 + process.drawDistinct(4_000_000));
        exports.fuel.value = process.preemption.refuel();
        exports._start();
      } else if (this.reportEvents(process.poll) > 0 || nowUs >= process.wakeUs) {
        exports.resume();
      }
      return process.wakeUs;
    } catch (error) {
      if (!(error instanceof Exit)) throw explainFailure(error);
      process.stdout.flush();
      process.stderr.flush();
      process.host.exited(error.message);
      return Number.POSITIVE_INFINITY;
    }
  }

  /** Writes an event for each stream that is ready, and returns their number. Go ignores clock events. */
  private reportEvents({ subscriptions, events, count, result }: Poll): number {
    const { memory } = this;
    let ready = 0;
    for (let index = 0; index < count; index++) {
      const subscription = subscriptions + index * SUBSCRIPTION.bytes;
      const type = memory.view.getUint8(subscription + SUBSCRIPTION.type);
      if (type === EVENT_TYPE.clock || (type === EVENT_TYPE.read && this.process.stdin.wouldBlock)) continue;
      // Go has zeroed the events.
      const event = events + ready++ * EVENT.bytes;
      memory.setUint64(event, memory.getUint64(subscription));
      memory.view.setUint8(event + EVENT.type, type);
    }
    memory.setUint32(result, ready);
    return ready;
  }

  /** Suspends the process unless a stream is ready or the timeout is zero. Go puts the clock subscription first. */
  private pollOneoff(poll: Poll): number {
    const { memory, process } = this;
    const hasTimeout = memory.view.getUint8(poll.subscriptions + SUBSCRIPTION.type) === EVENT_TYPE.clock;
    const timeoutNs = hasTimeout
      ? memory.getUint64(poll.subscriptions + SUBSCRIPTION.timeout)
      : Number.POSITIVE_INFINITY;
    if (this.reportEvents(poll) === 0 && timeoutNs > 0) {
      process.poll = poll;
      process.wakeUs = process.clockUs + 1 + Math.ceil(timeoutNs / 1000);
      this.exports.pause.value = 1;
    }
    return ERRNO.SUCCESS;
  }

  private readClock(clock: number, result: number): number {
    const { memory, process } = this;
    const nowUs = ++process.clockUs;
    if (clock === REALTIME_CLOCK) {
      // Programs derive seeds and IDs from `UnixNano`, which practically never coincides between real processes.
      const sinceEpochNs = (nowUs + process.wallOffsetUs) * 1000 + process.drawDistinct(1000);
      memory.view.setBigUint64(result, EPOCH_NS + BigInt(sinceEpochNs), true);
    } else {
      memory.setUint64(result, (BOOT_US + nowUs) * 1000);
    }
    return ERRNO.SUCCESS;
  }

  private streamFunctions(): Record<string, HostFunction> {
    const files = descriptorFunctions(this);
    return {
      ...files,
      fd_read: (descriptor: number, vector: number, _count: number, result: number) => {
        if (descriptor >= ROOT_DESCRIPTOR) return files.fd_read(descriptor, vector, result);
        if (descriptor !== STDIN) return ERRNO.EBADF;
        if (this.process.stdin.wouldBlock) return ERRNO.EAGAIN;
        this.memory.setUint32(result, this.process.stdin.read(this.memory.vector(vector)));
        return ERRNO.SUCCESS;
      },
      fd_write: (descriptor: number, vector: number, _count: number, result: number) => {
        if (descriptor >= ROOT_DESCRIPTOR) return files.fd_write(descriptor, vector, result);
        if (descriptor === STDIN) return ERRNO.EBADF;
        const bytes = this.memory.vector(vector);
        (descriptor === STDOUT ? this.process.stdout : this.process.stderr).write(bytes);
        this.memory.setUint32(result, bytes.length);
        return ERRNO.SUCCESS;
      },
    };
  }

  /** The two functions that pass a list of strings: `args` or `environ`. */
  private stringFunctions(prefix: string, strings: readonly Buffer[]): Record<string, HostFunction> {
    const joined = Buffer.concat(strings);
    return {
      [`${prefix}_sizes_get`]: (count: number, size: number) => {
        this.memory.setUint32(count, strings.length);
        this.memory.setUint32(size, joined.length);
        return ERRNO.SUCCESS;
      },
      [`${prefix}_get`]: (pointers: number, buffer: number) => {
        this.memory.bytes.set(joined, buffer);
        let offset = 0;
        for (const [index, string] of strings.entries()) {
          this.memory.setUint32(pointers + 4 * index, buffer + offset);
          offset += string.length;
        }
        return ERRNO.SUCCESS;
      },
    };
  }

  private imports(): Record<string, Record<string, HostFunction>> {
    const imports: Record<string, Record<string, HostFunction>> = {
      wasi_snapshot_preview1: {
        ...this.streamFunctions(),
        ...pathFunctions(this),
        ...this.stringFunctions('args', this.program.argv),
        ...this.stringFunctions('environ', this.program.environment),
        clock_time_get: (clock: number, _precision: bigint, result: number) => this.readClock(clock, result),
        poll_oneoff: (subscriptions: number, events: number, count: number, result: number) =>
          this.pollOneoff({ subscriptions, events, count, result }),
        random_get: (pointer: number, length: number) => {
          const words = new Uint32Array(Math.ceil(length / 4));
          this.process.prng.fillUint32(words);
          this.memory.bytes.set(new Uint8Array(words.buffer, 0, length), pointer);
          return ERRNO.SUCCESS;
        },
        sched_yield: () => ERRNO.SUCCESS,
        proc_exit: (code: number) => {
          throw new Exit(`exit code ${code & 0xff}`);
        },
      },
      quorate: {
        grow: (pages: number) => this.memory.grow(pages >>> 0),
        preempt: () => {
          const { preemption, clockUs } = this.process;
          this.exports.fuel.value = preemption.refuel();
          return preemption.decide(clockUs);
        },
        refuse: (feature: number) => refuse(REFUSED_FEATURES[feature]?.[1] ?? ''),
      },
    };
    for (const { module, name } of webAssembly.Module.imports(this.program.module)) {
      imports[module] ??= {};
      imports[module][name] ??= () => refuse(`it uses the system call ${name}`);
    }
    return imports;
  }
}

/** Go reports its own panics and fatal errors and exits, so a WebAssembly error shows a limit of the sandbox. */
function explainFailure(error: unknown): unknown {
  if (error instanceof webAssembly.RuntimeError)
    return new NotSimulatable(`it trapped in WebAssembly (${error.message})`);
  if (error instanceof RangeError && error.message.includes('call stack')) {
    return new NotSimulatable('it recurses more deeply than the WebAssembly stack allows');
  }
  return error;
}
