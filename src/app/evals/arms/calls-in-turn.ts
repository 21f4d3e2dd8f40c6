/**
 * Queues calls instead of having the server refuse those that would wait too long: nobody waits for an evaluation, and
 * a refusal would count against the arm.
 */
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';

export function callsInTurn(executor: ToolExecutor, atOnce: number): ToolExecutor {
  const waiting: (() => void)[] = [];
  let free = atOnce;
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
