/** Detects a step or an invariant hook that never returns, by polling the memory that its thread shares. */
import { threadCpuMs } from '../thread-time.ts';
import { FINGERPRINT_SLOT, HOOK_SLOT, type HungStep, STEP_SLOT } from './thread-messages.ts';

/** The CPU time that one step may take. */
export const STEP_CPU_MAX_MS = 3_000;
const POLL_MS = 100;
/** A step that blocks its thread uses no CPU time. Polls are counted, because the whole process may be suspended. */
const BLOCKED_POLLS_MAX = 300;
/** The growth of the process during one step. Unlike a heap limit, this covers buffers too. */
const STEP_GROWTH_MAX_BYTES = 192 * 1024 ** 2;
/** Below this CPU time in the step, other threads may have caused the growth. */
const GROWTH_CPU_MIN_MS = 100;

/** Why a thread was lost, and the code that it was running. */
export type Stall = { readonly cause: 'time' | 'memory'; readonly reason: string } & (
  | ({ readonly place: 'step' } & HungStep)
  | { readonly place: 'hook' | 'elsewhere' }
);

export interface WatchdogOptions {
  readonly activity: Int32Array;
  /** See `currentThreadPath`. */
  readonly thread: () => string | undefined;
  /** The number of threads that share the process's CPU time. */
  readonly threads: number;
  readonly stepCpuMaxMs: number;
}

export interface Watchdog {
  /** Attributes the exhaustion of the heap. */
  outOfMemory(): Stall;
  stop(): void;
}

/** The first poll that saw the current step or hook. */
interface Sighting {
  readonly step: number;
  readonly hook: number;
  readonly cpuMs: number;
  readonly bytes: number;
  polls: number;
}

/** Words a stall. A step should wait soon, and a hook should return. */
type Wording = (expected: 'waiting' | 'returning') => string;

const OUT_OF_MEMORY: Wording = (expected) => `ran out of memory without ${expected}`;

/** Watches one job. */
export function startWatchdog(options: WatchdogOptions, onStall: (stall: Stall) => void): Watchdog {
  const { activity, thread, threads, stepCpuMaxMs } = options;
  let first: Sighting | undefined;
  let polledHook = 0;

  const locate = (cause: Stall['cause'], wording: Wording): Stall => {
    const number = Atomics.load(activity, STEP_SLOT);
    const hook = Atomics.load(activity, HOOK_SLOT);
    // A step that sends messages endlessly is often inside a hook, but never in the same call twice.
    if (hook !== 0 && (number === 0 || hook === polledHook))
      return { place: 'hook', cause, reason: wording('returning') };
    const reason = wording('waiting');
    if (number === 0) return { place: 'elsewhere', cause, reason };
    return { place: 'step', number, fingerprint: Atomics.load(activity, FINGERPRINT_SLOT), cause, reason };
  };

  const check = (step: number, hook: number): Stall | undefined => {
    if (step === 0 && hook === 0) return undefined;
    const cpuMs = threadCpuMs(thread()) ?? processCpuMs() / threads;
    const bytes = process.memoryUsage.rss();
    if (first?.step !== step || (step === 0 && first.hook !== hook)) first = { step, hook, cpuMs, bytes, polls: 0 };
    const usedMs = cpuMs - first.cpuMs;
    if (usedMs >= stepCpuMaxMs)
      return locate('time', (expected) => `ran for ${stepCpuMaxMs / 1000} s without ${expected}`);
    if (usedMs >= GROWTH_CPU_MIN_MS && bytes - first.bytes > STEP_GROWTH_MAX_BYTES) {
      return locate('memory', OUT_OF_MEMORY);
    }
    if (++first.polls < BLOCKED_POLLS_MAX) return undefined;
    return locate('time', () => `was blocked for ${(BLOCKED_POLLS_MAX * POLL_MS) / 1000} s`);
  };

  const timer = setInterval(() => {
    const hook = Atomics.load(activity, HOOK_SLOT);
    const stall = check(Atomics.load(activity, STEP_SLOT), hook);
    polledHook = hook;
    if (stall !== undefined) onStall(stall);
  }, POLL_MS);
  return { outOfMemory: () => locate('memory', OUT_OF_MEMORY), stop: () => clearInterval(timer) };
}

function processCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
