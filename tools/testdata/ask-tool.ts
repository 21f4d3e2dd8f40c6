/**
 * Calls a tool as tests do: `const { answerTo, refusalOf } = askTool<TimeoutReport>('tune_timeouts')`. The clock stands
 * still, since what an answer says must not depend on how fast it was computed.
 */
import type { Failure, Result } from '../../src/kernel/failure.ts';
import { renderOutcome } from '../../src/runtime/registry/call-tool.ts';
import type { ToolResult } from '../../src/runtime/registry/define-tool.ts';
import { createInProcessExecutor, type InProcessExecutorOptions } from '../../src/runtime/runs/in-process-executor.ts';
import { createMemoryRunStore } from '../../src/runtime/runs/memory-run-store.ts';
import type { CallOptions } from '../../src/runtime/runs/tool-executor.ts';
import { registry } from '../index.ts';

export interface AskedTool<Report> {
  readonly outcomeOf: (input: unknown, options?: CallOptions) => Promise<Result<ToolResult>>;
  /** Throws the refusal. */
  readonly answerTo: (input: unknown) => Promise<Report>;
  /** Throws where the call was accepted. */
  readonly refusalOf: (input: unknown) => Promise<Failure>;
}

export function askTool<Report = ToolResult>(
  name: string,
  services: Partial<InProcessExecutorOptions> = {},
): AskedTool<Report> {
  const executor = createInProcessExecutor({ registry, runs: createMemoryRunStore(), nowMs: () => 0, ...services });
  const outcomeOf: AskedTool<Report>['outcomeOf'] = (input, options) => executor.call(name, input, options);
  return {
    outcomeOf,
    answerTo: async (input) => {
      const outcome = await outcomeOf(input);
      if (!outcome.ok) throw new Error(renderOutcome(outcome));
      return outcome.value as Report;
    },
    refusalOf: async (input) => {
      const outcome = await outcomeOf(input);
      if (outcome.ok) throw new Error(`answered: ${String(outcome.value.summary)}`);
      return outcome.failure;
    },
  };
}
