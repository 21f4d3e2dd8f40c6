/**
 * Calls tools in this thread: for the command line and for tests. A computing tool cannot be interrupted here; its
 * budget and its signal ask it to stop.
 */
import type { CheckpointStore, TextFiles } from '../../kernel/call-services.ts';
import { attempt } from '../../kernel/failure.ts';
import { callTool } from '../registry/call-tool.ts';
import type { ToolRegistry } from '../registry/tool-registry.ts';
import { cancelledCall } from './call-failures.ts';
import { createMemoryCheckpointStore } from './checkpoint-store.ts';
import type { StartedPrograms } from './programs.ts';
import { createTextFiles } from './text-files.ts';
import { type CallEnvironment, createToolContext } from './tool-context.ts';
import type { ToolExecutor } from './tool-executor.ts';

type Given = Pick<CallEnvironment, 'runs' | 'nowMs' | 'runParts' | 'timeLimitMs'>;

export interface InProcessExecutorOptions extends Given {
  readonly registry: ToolRegistry;
  /** By default in memory. */
  readonly checkpoints?: CheckpointStore;
  /** By default calls may read none. */
  readonly files?: TextFiles;
  /** By default calls may start none. What still runs is ended with the executor. */
  readonly programs?: StartedPrograms | undefined;
}

export function createInProcessExecutor({ registry, ...given }: InProcessExecutorOptions): ToolExecutor {
  const services = { checkpoints: createMemoryCheckpointStore(), files: createTextFiles([]), ...given };
  return {
    call: async (toolName, args, options = {}) => {
      const { signal = new AbortController().signal, interruption, progress, showPage } = options;
      const tool = attempt(() => registry.find(toolName));
      if (!tool.ok) return tool;
      if (signal.aborted) return cancelledCall(toolName);
      const isCancelled = (): boolean => signal.aborted || interruption?.aborted === true;
      const environment = { ...services, progress, showPage, signal, isCancelled };
      const outcome = await callTool(tool.value, args, (input) => createToolContext(tool.value, input, environment));
      return signal.aborted ? cancelledCall(toolName) : outcome;
    },
    close: async () => given.programs?.close(),
  };
}
