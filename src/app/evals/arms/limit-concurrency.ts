/**
 * Limits concurrency by queuing calls. The server would otherwise reject calls that wait too long, and the rejection
 * would count against the arm.
 */
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';

export function limitConcurrency(executor: ToolExecutor, concurrency: number): ToolExecutor {
  const waiting: (() => void)[] = [];
  let free = concurrency;
  return {
    call: async (...call) => {
      if (free > 0) free -= 1;
      else await new Promise<void>((resolve) => void waiting.push(resolve));
      try {
        return await executor.call(...call);
      } finally {
        const next = waiting.shift();
        if (next === undefined) free += 1;
        else next();
      }
    },
    close: () => executor.close(),
  };
}
