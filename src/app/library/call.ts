/**
 * Runs a tool on the calling thread, with the caller's own access to files and programs. Everything that a call starts
 * ends with it, so the process can exit.
 */

import { resolve } from 'node:path';
import { performance } from 'node:perf_hooks';
import { defined } from '../../kernel/defined.ts';
import { FailureError } from '../../kernel/failure.ts';
import { expectKeys, expectObject, expectOptionalFunction, failOnArgument } from '../../kernel/javascript-values.ts';
import { isDirectory } from '../../runtime/files/find-program.ts';
import { createUnrestrictedFiles } from '../../runtime/files/text-files.ts';
import { createPrograms } from '../../runtime/programs/programs.ts';
import type { ToolResult } from '../../runtime/registry/define-tool.ts';
import { type AnyTool, createRegistry } from '../../runtime/registry/tool-registry.ts';
import { createSources } from '../../runtime/sources/telemetry-sources.ts';
import { userCache } from '../../runtime/store/call-cache.ts';
import { createFileCheckpointStore } from '../../runtime/store/checkpoint-store.ts';
import { createFileRunStore } from '../../runtime/store/run-store.ts';
import { runDirectory, stateDirectory } from '../../runtime/store/state-directory.ts';
import { createInProcessExecutor } from '../../runtime/threads/in-process-executor.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import { findTool } from '../bin/find-tool.ts';
import type { CallOptions, ToolName, ToolOutput } from './api/index.ts';
import { fromFileUrl, toJson } from './arguments.ts';
import { withQuorateErrors } from './quorate-error.ts';

const EXAMPLE = "callTool('analyze_quorum', { node_count: 5 })";
const OPTIONS_EXAMPLE = "{ cwd: 'test', signal: AbortSignal.timeout(10_000), onProgress: console.log }";

export function callByName<Name extends ToolName>(
  name: Name,
  input: unknown,
  options?: CallOptions,
): Promise<ToolOutput<Name>> {
  return withQuorateErrors(async () => {
    if (typeof name !== 'string') failOnArgument('name', name, 'the name of a tool', EXAMPLE);
    return (await runTool(await findTool(name), input, options)) as ToolOutput<Name>;
  });
}

export async function runTool(tool: AnyTool, input: unknown, options: CallOptions | undefined): Promise<ToolResult> {
  const args = toJson(expectObject('input', input, JSON.stringify(tool.examples[0]?.input)), '');
  const { cwd, signal, onProgress } = checkOptions(options);
  const executor = createExecutor(tool, cwd);
  // An exception of the callback must not unwind the tool, which would report it as its own bug.
  const callbackErrors: unknown[] = [];
  const progress = (done: number, total: number, message: string): void => {
    try {
      onProgress?.({ done, total, message });
    } catch (error) {
      callbackErrors.push(error);
    }
  };
  try {
    const outcome = await executor.call(tool.name, args, defined({ signal, progress: onProgress && progress }));
    if (callbackErrors.length > 0) throw callbackErrors[0];
    if (!outcome.ok) throw new FailureError(outcome.failure);
    return outcome.value;
  } finally {
    await executor.close();
  }
}

/** Returns the options with an absolute `cwd`. */
export function checkOptions(options: CallOptions = {}): CallOptions & { readonly cwd: string } {
  const fields = expectObject('options', options, OPTIONS_EXAMPLE);
  expectKeys('options', fields, ['cwd', 'signal', 'onProgress'], OPTIONS_EXAMPLE);
  expectOptionalFunction('options.onProgress', options.onProgress, OPTIONS_EXAMPLE);
  if (options.signal !== undefined && typeof options.signal?.addEventListener !== 'function')
    failOnArgument('options.signal', options.signal, 'an AbortSignal', OPTIONS_EXAMPLE);
  const cwd = fromFileUrl(options.cwd ?? '.');
  if (typeof cwd !== 'string' || !isDirectory(cwd))
    failOnArgument('options.cwd', cwd, 'an existing directory', OPTIONS_EXAMPLE);
  return { ...options, cwd: resolve(cwd) };
}

/** Runs and checkpoints are stored where the command line stores them, so either can continue the other's search. */
function createExecutor(tool: AnyTool, cwd: string): ToolExecutor {
  const store = { directory: runDirectory(stateDirectory(process.env)), nowMs: Date.now };
  const simulator = { script: threadScript() };
  return createInProcessExecutor({
    registry: createRegistry([tool]),
    runs: createFileRunStore(store),
    checkpoints: createFileCheckpointStore(store),
    cache: userCache(store.directory),
    files: createUnrestrictedFiles(cwd),
    sources: createSources({ file: process.env.QUORATE_SOURCES, stateDirectory: stateDirectory(process.env) }),
    threads: { script: threadScript(), fileRoots: 'all', workingDirectory: cwd },
    programs: createPrograms({ directory: cwd, isConfined: false, path: process.env.PATH ?? '', simulator }),
    nowMs: () => performance.now(),
    form: 'whole',
  });
}

/**
 * The module that simulator and tool threads run. In the bundle, all library code is in `dist/lib`. Threads inherit the caller's
 * flags, and with `--input-type` they cannot start from a file, so a `data:` URL imports it.
 */
function threadScript(): string {
  if (import.meta.url.endsWith('.ts')) return new URL('../bin/quorate.ts', import.meta.url).href;
  const source = `import ${JSON.stringify(new URL('../quorate.mjs', import.meta.url).href)}`;
  return `data:text/javascript,${encodeURIComponent(source)}`;
}
