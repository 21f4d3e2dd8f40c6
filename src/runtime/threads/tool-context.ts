/**
 * Builds the context of a call for any executor: seed, budget, progress, cancellation, and the run and checkpoint
 * stores.
 */

import { type Budget, createBudget } from '../../kernel/budget.ts';
import type { CheckpointStore, TextFiles } from '../../kernel/call-services.ts';
import { attempt } from '../../kernel/failure.ts';
import { TIME_LIMIT_MS_DEFAULT, TIMER_MS_MAX, timeLimitMsFor } from '../../kernel/limits.ts';
import type { Programs } from '../../kernel/programs.ts';
import { NO_PROGRAMS } from '../programs/no-programs.ts';
import type { RunReader, RunWriter, ToolContext } from '../registry/define-tool.ts';
import type { AnyTool } from '../registry/tool-registry.ts';
import type { FileCache } from '../store/call-cache.ts';
import { type PartRunner, runPartsInline } from './parts.ts';
import { runWithTimeout } from './run-with-timeout.ts';
import { throttleProgress } from './throttle-progress.ts';
import { createToolThreads, NO_THREADS, type ToolThreadOptions } from './tool-threads.ts';

/** A backstop for tools that do not limit their own steps. */
const STEPS_MAX = 1_000_000_000_000;
const PROGRESS_INTERVAL_MS = 100;

export interface CallEnvironment
  extends Pick<ToolContext, 'notice' | 'outputPaths' | 'checkpointKeeper' | 'sources' | 'keepHeapSmall'> {
  readonly runs: RunWriter & RunReader;
  readonly checkpoints: CheckpointStore;
  readonly files: TextFiles;
  readonly cache?: FileCache | undefined;
  /** By default, no programs may be started. */
  readonly programs?: Programs | undefined;
  /** A monotonic clock. */
  readonly nowMs: () => number;
  readonly progress: ToolContext['progress'] | undefined;
  readonly showPage?: ToolContext['showPage'];
  readonly signal: AbortSignal;
  /** Whether the caller canceled or interrupted the call. Unlike the signal, it can change while the tool computes. */
  readonly isCancelled: () => boolean;
  /** Asks the tool for its partial result, as Ctrl-C does. */
  readonly interruption?: AbortSignal | undefined;
  readonly listenForInterrupt?: (() => AbortSignal) | undefined;
  /** Runs the parts of a call; by default sequentially on the current thread. */
  readonly runParts?: PartRunner | undefined;
  /** By default, a call cannot start threads. */
  readonly threads?: ToolThreadOptions | undefined;
  /** Overrides the time limit of the call. */
  readonly timeLimitMs?: number | undefined;
  /** Receives a time limit that follows the size of the call's files. */
  readonly onTimeLimit?: ((limitMs: number) => void) | undefined;
  /** Time elapsed before the call started. It is deducted from the time limit, up to half of the limit. */
  readonly startUpMs?: number | undefined;
}

/** Returns the function that `callTool` calls with the validated input. */
export function contextFactory(
  tool: AnyTool,
  environment: CallEnvironment,
): (input: object, hasOwnLimit: boolean) => ToolContext {
  return (input, hasOwnLimit) => createToolContext(tool, input, environment, hasOwnLimit);
}

export function createToolContext(
  tool: AnyTool,
  input: { readonly seed?: number; readonly time_limit_ms?: number },
  environment: CallEnvironment,
  hasOwnLimit = true,
): ToolContext {
  const { runs, checkpoints, files, showPage, signal, programs = NO_PROGRAMS, runParts = runPartsInline } = environment;
  const { nowMs, progress, isCancelled, timeLimitMs } = environment;
  const paths = hasOwnLimit ? undefined : tool.filesToRead?.(input);
  const bySizeMs = paths && timeLimitMsFor(bytesOf(paths, files));
  if (bySizeMs !== undefined) environment.onTimeLimit?.(bySizeMs);
  const requestedMs = timeLimitMs ?? bySizeMs ?? input.time_limit_ms ?? TIME_LIMIT_MS_DEFAULT;
  const limitMs = Math.min(requestedMs, TIMER_MS_MAX);
  const startMs = nowMs();
  const availableMs = limitMs - Math.min(environment.startUpMs ?? 0, limitMs / 2);
  const budgetOf = (durationMs: number): Budget =>
    createBudget({
      steps: STEPS_MAX,
      deadline: { nowMs, atMs: nowMs() + durationMs, limitMs },
      isInterrupted: isCancelled,
    });
  const remainingMs = (): number => Math.max(1, Math.round(startMs + availableMs - nowMs()));
  const budget = budgetOf(availableMs);
  return {
    seed: input.seed ?? 0,
    budget,
    progress: progress === undefined ? () => {} : throttleProgress(progress, nowMs, PROGRESS_INTERVAL_MS),
    notice: environment.notice,
    outputPaths: environment.outputPaths,
    showPage,
    ...interruptible(environment),
    runs,
    checkpoints,
    checkpointKeeper: environment.checkpointKeeper,
    files,
    sources: environment.sources,
    cache: environment.cache,
    keepHeapSmall: environment.keepHeapSmall,
    runWithTimeout,
    programs: { ...programs, openSimulator: (request) => programs.openSimulator({ signal, ...request }) },
    elapsedMs: () => nowMs() - startMs,
    inParts: (parts, onDone = () => {}, sharing = 'freely') =>
      runParts({ tool, parts, onDone, sharing, budget, budgetOf, remainingMs, signal }),
    threads:
      environment.threads === undefined
        ? NO_THREADS
        : createToolThreads({ ...environment.threads, cacheDirectory: environment.cache?.directory }, tool.name, {
            limitMs,
            remainingMs,
            signal,
          }),
  };
}

/** A file that cannot be read counts as empty; the tool reports it. */
function bytesOf(paths: readonly string[], files: TextFiles): number {
  const orElse = <Value>(read: () => Value, fallback: Value): Value => {
    const result = attempt(read);
    return result.ok ? result.value : fallback;
  };
  const listed = paths.flatMap((path) => orElse(() => files.list(path), []));
  return listed.reduce((sum, path) => sum + orElse(() => files.read(path, ({ bytes }) => bytes), 0), 0);
}

/** The `time_limit_ms` of arguments that have not been repaired or validated, if it is a positive number. */
export function requestedTimeLimitMs(args: unknown): number | undefined {
  const value = (args as { readonly time_limit_ms?: unknown } | null | undefined)?.time_limit_ms;
  const limitMs = typeof value === 'string' ? Number(value) : value;
  return typeof limitMs === 'number' && limitMs > 0 ? limitMs : undefined;
}

/** An interrupt aborts only the tool's signal. Simulators stay open, because the partial result needs them. */
function interruptible({
  signal,
  interruption: requested,
  listenForInterrupt,
}: CallEnvironment): Pick<ToolContext, 'signal' | 'abortOnInterrupt'> {
  if (listenForInterrupt === undefined) return { signal: requested ? AbortSignal.any([signal, requested]) : signal };
  const interrupted = new AbortController();
  const abortOnInterrupt = (): void => {
    const interruption = listenForInterrupt();
    if (interruption.aborted) interrupted.abort();
    else interruption.addEventListener('abort', () => interrupted.abort(), { once: true });
  };
  return { signal: AbortSignal.any([signal, interrupted.signal]), abortOnInterrupt };
}
