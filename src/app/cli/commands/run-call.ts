/**
 * Runs one tool call for a command: shows progress, prints the result as text or JSON, and returns the exit code. A
 * call that stopped early can be continued by further calls, which are reported as one result.
 */
import { defined } from '../../../kernel/defined.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { renderOutcome } from '../../../runtime/registry/call-tool.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import type { AnyTool } from '../../../runtime/registry/tool-registry.ts';
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';
import type { CliContext } from '../context.ts';
import { type ExitCode, exitCodeOf } from '../exit-code.ts';
import { createProgressBar } from '../progress-bar.ts';
import { pageFor } from '../render/page.ts';
import { renderResult } from '../render/result.ts';

export interface RunCallOptions {
  readonly json: boolean;
  /** Paths that the call may read in addition to the working directory. */
  readonly folders?: readonly string[];
  readonly timeLimitMs?: number;
  /** Returns the input of a follow-up call that continues this result, or undefined if the result is final. */
  readonly nextInput?: (result: ToolResult) => object | undefined;
  /** Transforms the result before it is printed, e.g. to move parts of it to files. */
  readonly postProcess?: (result: ToolResult, executor: ToolExecutor) => Promise<ToolResult>;
}

export async function runCall(
  { terminal, createExecutor, interruption: listenForInterrupt }: CliContext,
  tool: AnyTool,
  input: unknown,
  {
    json,
    folders,
    timeLimitMs,
    nextInput = () => undefined,
    postProcess = (result) => Promise.resolve(result),
  }: RunCallOptions,
): Promise<ExitCode> {
  const executor = createExecutor(folders, timeLimitMs);
  const bar = createProgressBar(terminal);
  // Other tools have no state to save, so Ctrl-C simply terminates the process.
  const interruption = isResumable(tool) ? listenForInterrupt() : undefined;
  const call = async (request: unknown): Promise<ToolResult> => {
    const outcome = await executor.call(tool.name, request, defined({ progress: bar.report, interruption }));
    bar.clear();
    if (!outcome.ok) throw new FailureError(outcome.failure);
    return outcome.value;
  };
  try {
    const first = await call(input);
    let last = first;
    for (let next = nextInput(last); next !== undefined; next = nextInput(last)) last = await call(next);
    // The sequence of calls is equivalent to the first call with a longer time limit.
    const value = await postProcess({ ...last, reproduce: first.reproduce }, executor);
    const page = pageFor(terminal.out, terminal.environment);
    terminal.out.write(json ? `${renderOutcome({ ok: true, value })}\n` : renderResult(value, page));
    if (interruption?.aborted === true) terminal.err.write(describeInterrupt(value));
    return exitCodeOf({ ok: true, value });
  } finally {
    await executor.close();
  }
}

function isResumable(tool: AnyTool): boolean {
  return 'continue' in tool.input.shape;
}

function describeInterrupt({ checkpoint }: ToolResult): string {
  return typeof checkpoint === 'string'
    ? `Interrupted. The search can be resumed from checkpoint ${checkpoint}.\n`
    : 'Interrupted.\n';
}
