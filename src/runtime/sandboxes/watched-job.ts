/** The thread's side of the watchdog: publishes the running step or hook, and skips the steps that are known to hang. */
import { getHeapStatistics } from 'node:v8';
import { type InvariantFile, NotSimulatable, type Sandbox } from '../../kernel/sandbox.ts';
import { FINGERPRINT_SLOT, HOOK_SLOT, type HungStep, type JobRequest, STEP_SLOT } from './thread-messages.ts';

/** Limits gradual growth, for which no single step is to blame. */
const HEAP_MAX_MB = 512;
const STEPS_PER_HEAP_CHECK = 1024;
/** Keeps a counter within a 32-bit slot, and nonzero. */
const COUNTER_MAX = 0x7fffffff;

export class WatchedJob {
  private readonly activity: Int32Array;
  private readonly startedMs: number;
  /** The hung steps that this attempt has not reached. */
  private readonly ahead: HungStep[];
  private steps = 0;
  private hookCalls = 0;

  constructor(activity: Int32Array, { hungSteps, startedMs }: JobRequest) {
    this.activity = activity;
    this.startedMs = startedMs;
    this.ahead = hungSteps.toSorted((left, right) => left.number - right.number);
  }

  /** The clock stands still while the job repeats an earlier attempt, so that a deadline cannot hide the hung step. */
  clock(nowMs: () => number): () => number {
    return () => (this.ahead.length > 0 ? this.startedMs : nowMs());
  }

  sandbox(sandbox: Sandbox): Sandbox {
    const { activity } = this;
    return {
      start: (host) => {
        const node = sandbox.start(host);
        return {
          step: (nowUs, input) => {
            this.steps = (this.steps % COUNTER_MAX) + 1;
            if (this.steps % STEPS_PER_HEAP_CHECK === 0) checkHeap();
            const fingerprint = host.seed ^ nowUs;
            const reason = this.ahead.length > 0 ? this.reasonToSkip(fingerprint) : undefined;
            if (reason !== undefined) {
              host.hung(reason);
              return Number.POSITIVE_INFINITY;
            }
            activity[FINGERPRINT_SLOT] = fingerprint;
            activity[STEP_SLOT] = this.steps;
            try {
              return node.step(nowUs, input);
            } finally {
              activity[STEP_SLOT] = 0;
            }
          },
          stop: () => node.stop(),
        };
      },
      takeCoverage: () => sandbox.takeCoverage?.() ?? [],
      suspendCoverage: () => sandbox.suspendCoverage?.() ?? (() => {}),
      takeAssumptions: () => sandbox.takeAssumptions?.() ?? [],
      close: () => sandbox.close(),
    };
  }

  /** The file's top-level code is watched too. */
  invariants(load: () => InvariantFile): () => InvariantFile {
    return () => {
      const { onMessage, onState, onCrash, unusedExports } = this.hook(load)();
      return {
        unusedExports,
        ...(onMessage && { onMessage: this.hook(onMessage) }),
        ...(onState && { onState: this.hook(onState) }),
        ...(onCrash && { onCrash: this.hook(onCrash) }),
      };
    };
  }

  private hook<Args extends unknown[], Value>(call: (...args: Args) => Value): (...args: Args) => Value {
    return (...args) => {
      this.hookCalls = (this.hookCalls % COUNTER_MAX) + 1;
      this.activity[HOOK_SLOT] = this.hookCalls;
      try {
        return call(...args);
      } finally {
        this.activity[HOOK_SLOT] = 0;
      }
    };
  }

  private reasonToSkip(fingerprint: number): string | undefined {
    let match: HungStep | undefined;
    while (this.ahead[0]?.number === this.steps) {
      const hung = this.ahead.shift();
      if (hung?.fingerprint === fingerprint) match = hung;
    }
    return match?.reason;
  }
}

function checkHeap(): void {
  if (getHeapStatistics().used_heap_size > HEAP_MAX_MB * 1024 ** 2) {
    throw new NotSimulatable(`its nodes together need more than ${HEAP_MAX_MB} MB of memory`);
  }
}
