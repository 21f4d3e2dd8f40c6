/** Loads an executor at its first call, because its modules can take longer to load than a short command takes to run. */
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';

export function lazyExecutor(load: () => Promise<ToolExecutor>): ToolExecutor {
  let executor: Promise<ToolExecutor> | undefined;
  return {
    call: async (...call) => {
      executor ??= load();
      return (await executor).call(...call);
    },
    close: async () => (await executor)?.close(),
  };
}
