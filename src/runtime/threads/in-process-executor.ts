/**
 * Runs tools on the current thread, for the CLI and for tests. Cancellation is cooperative, through the budget and the
 * signal.
 */
import type { CheckpointStore, TextFiles } from '../../kernel/call-services.ts';
import { createTextFiles } from '../files/text-files.ts';
import type { StartedPrograms } from '../programs/programs.ts';
import { callTool, type ResultForm } from '../registry/call-tool.ts';
import { type FindTool, tryFindTool } from '../registry/tool-registry.ts';
import { createMemoryCheckpointStore } from '../store/checkpoint-store.ts';
import { cancelledCall } from './call-failures.ts';
import { type CallEnvironment, contextFactory } from './tool-context.ts';
import type { ToolExecutor } from './tool-executor.ts';

type EnvironmentOptions = Pick<
  CallEnvironment,
  'runs' | 'sources' | 'cache' | 'keepHeapSmall' | 'nowMs' | 'runParts' | 'threads' | 'timeLimitMs'
>;

export interface InProcessExecutorOptions extends EnvironmentOptions {
  readonly registry: { readonly find: FindTool };
  /** Defaults to an in-memory store. */
  readonly checkpoints?: CheckpointStore;
  /** By default, calls cannot read files. */
  readonly files?: TextFiles;
  /** By default, calls cannot start programs. Closing the executor kills any running programs. */
  readonly programs?: StartedPrograms | undefined;
  /** Default `limited`. */
  readonly form?: ResultForm | undefined;
}

export function createInProcessExecutor({ registry, ...overrides }: InProcessExecutorOptions): ToolExecutor {
  const services = { checkpoints: createMemoryCheckpointStore(), files: createTextFiles([]), ...overrides };
  return {
    call: async (toolName, args, options = {}) => {
      const { signal = new AbortController().signal, interruption, progress } = options;
      const tool = await tryFindTool(registry.find, toolName);
      if (!tool.ok) return tool;
      if (signal.aborted) return cancelledCall(toolName);
      const isCancelled = (): boolean => signal.aborted || interruption?.aborted === true;
      const environment = { ...services, ...options, progress, signal, isCancelled };
      const outcome = await callTool(tool.value, args, contextFactory(tool.value, environment), overrides.form);
      return signal.aborted ? cancelledCall(toolName) : outcome;
    },
    close: async () => overrides.programs?.close(),
  };
}
