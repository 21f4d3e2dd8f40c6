import type { ToolExecutor } from '../../../../runtime/threads/tool-executor.ts';
import type { JobRunner } from '../../../../runtime/sweeps/job-runner.ts';
import { outcomeOf } from '../../../../runtime/sweeps/job-outcome.ts';

/** Runs sweep jobs on the current thread, without recording their input files. */
export function inProcessJobRunner(executor: ToolExecutor): JobRunner {
  return {
    threads: 2,
    run: async (tool, input) => outcomeOf(await executor.call(tool, input), []),
    close: () => executor.close(),
  };
}
