/**
 * Creates the executor of a command, which has the user's own access to files and programs. The code for threads and
 * programs is loaded by the first call that needs it.
 */

import { performance } from 'node:perf_hooks';
import type { ProgramScope } from '../../runtime/files/find-program.ts';
import { createTextFiles } from '../../runtime/files/text-files.ts';
import type { OwnedWarmStore } from '../../runtime/programs/warm-store.ts';
import type { ResultForm } from '../../runtime/registry/call-tool.ts';
import { createSources, type SourcesOptions } from '../../runtime/sources/telemetry-sources.ts';
import { userCache } from '../../runtime/store/call-cache.ts';
import { createFileCheckpointStore } from '../../runtime/store/checkpoint-store.ts';
import { createInProcessExecutor } from '../../runtime/threads/in-process-executor.ts';
import { createThreadedParts } from '../../runtime/threads/parts.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import type { CliContext } from '../cli/context.ts';
import { findTool } from './find-tool.ts';
import { lazyExecutor } from './lazy-executor.ts';
import { listedTools } from './listed-tools.ts';

interface CommandExecutorOptions {
  /** The entry file of worker threads. */
  readonly script: string;
  readonly runDirectory: string;
  readonly runs: CliContext['runs'];
  readonly scope: ProgramScope;
  readonly workingRoots: readonly string[];
  readonly namedRoots: readonly string[];
  readonly warm: OwnedWarmStore | undefined;
  readonly timeLimitMs: number | undefined;
  readonly form: ResultForm | undefined;
  readonly sources: SourcesOptions;
}

export function createCommandExecutor(options: CommandExecutorOptions): ToolExecutor {
  const { script, runDirectory, runs, scope, workingRoots, namedRoots, warm, timeLimitMs, form, sources } = options;
  const fileRoots = [...workingRoots, ...namedRoots];
  const threads = { script, fileRoots, workingDirectory: scope.directory };
  const services = {
    registry: { find: findTool },
    runs,
    sources: createSources(sources),
    checkpoints: createFileCheckpointStore({ directory: runDirectory, nowMs: Date.now }),
    files: createTextFiles(fileRoots, scope.directory),
    cache: userCache(runDirectory),
    keepHeapSmall: () =>
      process.getBuiltinModule('node:v8').setFlagsFromString('--semi-space-growth-factor=1 --heap-growing-percent=30'),
    nowMs: () => performance.now(),
    runParts: createThreadedParts({ script, runDirectory, fileRoots: workingRoots }),
    threads,
    timeLimitMs,
    form,
  };
  const inProcess = createInProcessExecutor(services);
  const interruptible = lazyExecutor(async () => {
    const { createInterruptibleExecutor } = await import('../../runtime/threads/interruptible-executor.ts');
    return createInterruptibleExecutor({ ...threads, runDirectory, timeLimitMs, form }, inProcess);
  });
  const withPrograms = lazyExecutor(async () => {
    const { createPrograms } = await import('../../runtime/programs/programs.ts');
    // The command started with the process, at time 0.
    return createInProcessExecutor({ ...services, programs: { ...createPrograms(scope, 0), warm } });
  });
  return {
    call: (name, args, callOptions) => {
      if (callOptions?.interruption !== undefined) return interruptible.call(name, args, callOptions);
      const startsPrograms = listedTools.tools.some((tool) => tool.name === name && tool.startsPrograms);
      return (startsPrograms ? withPrograms : inProcess).call(name, args, callOptions);
    },
    close: async () => {
      await Promise.all([inProcess, interruptible, withPrograms].map((executor) => executor.close()));
    },
  };
}
