/** A pool whose main thread has a frozen clock, so that a test decides when a call reaches its deadline. */
import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';
import { invariant } from '../../../kernel/invariant.ts';
import type { CallOutcome } from '../../registry/call-tool.ts';
import type { ToolResult } from '../../registry/define-tool.ts';
import { JOB_LIMITS } from '../jobs.ts';
import type { CallOptions, ToolExecutor } from '../tool-executor.ts';
import { createPooledExecutor, type PooledExecutorOptions } from '../worker-pool.ts';

type Call<Value> = (name: string, args: object, options?: CallOptions & { until?: RegExp }) => Promise<Value>;

export interface FrozenPool {
  readonly pool: ToolExecutor;
  /** Resolves at the first progress message that matches `until`. */
  readonly begin: Call<{ readonly message: string; readonly outcome: Promise<CallOutcome> }>;
  /** Lets the call reach its deadline after that message. */
  readonly outlive: Call<{ readonly message: string; readonly result: ToolResult }>;
  readonly passDeadline: () => Promise<unknown>;
}

export function frozenPool(options: PooledExecutorOptions): FrozenPool {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  const pool = createPooledExecutor(options);
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(async () => {
    vi.useRealTimers();
    clock.mockRestore();
    await pool.close();
  });
  const begin: FrozenPool['begin'] = (name, args, { until = /(?:)/, ...others } = {}) =>
    new Promise((resolve, reject) => {
      const progress = (_: number, __: number, message: string): void => {
        if (until.test(message)) resolve({ message, outcome });
      };
      const outcome: Promise<CallOutcome> = Promise.resolve().then(() => pool.call(name, args, { ...others, progress }));
      void outcome.then((early) => reject(new Error(`the call ended early: ${JSON.stringify(early)}`)));
    });
  // The rest of the call's time is for the status of the job, which arrives on the real clock.
  const passDeadline = (): Promise<unknown> => {
    const waitMs = 0.95 * (options.callTimeMaxMs ?? JOB_LIMITS.callTimeMaxMs);
    nowMs += waitMs;
    return vi.advanceTimersByTimeAsync(waitMs);
  };
  const outlive: FrozenPool['outlive'] = async (...call) => {
    const { message, outcome } = await begin(...call);
    await passDeadline();
    const answer = await outcome;
    invariant(answer.ok && 'running' in answer.value, `the work continues: ${JSON.stringify(answer)}`);
    return { message, result: answer.value };
  };
  return { pool, begin, outlive, passDeadline };
}

export async function untilEnded(pid: number): Promise<void> {
  for (;;) {
    try {
      // A terminated thread leaves its child a zombie, which runs no code.
      if (/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))) return;
    } catch {
      return;
    }
    await sleep(10);
  }
}
