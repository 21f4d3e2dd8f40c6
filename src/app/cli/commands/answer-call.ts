/**
 * One call from input to exit code: progress while it runs, then the answer for people or as JSON, or the failure. A
 * call that stopped early can be continued by further calls, which together give one answer.
 */
import { defined } from '../../../kernel/defined.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { renderOutcome } from '../../../runtime/registry/call-tool.ts';
import type { ToolAnswer } from '../../../runtime/registry/define-tool.ts';
import type { AnyTool } from '../../../runtime/registry/tool-registry.ts';
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';
import type { CommandLine } from '../context.ts';
import { type ExitCode, exitCodeOf } from '../exit-code.ts';
import { createProgressBar } from '../progress-bar.ts';
import { renderAnswer } from '../render/answer.ts';
import { pageFor } from '../render/page.ts';

export interface AnswerOptions {
  readonly json: boolean;
  /** Folders that the call may read besides the working directory. */
  readonly folders?: readonly string[];
  readonly timeLimitMs?: number;
  /** The input of the call that continues this answer; undefined if the answer is final. */
  readonly follow?: (answer: ToolAnswer) => object | undefined;
  /** The part of the answer to print; the rest may go elsewhere. */
  readonly shown?: (answer: ToolAnswer, executor: ToolExecutor) => Promise<ToolAnswer>;
}

export async function answerCall(
  { terminal, createExecutor, interruption: listenForInterrupt }: CommandLine,
  tool: AnyTool,
  input: unknown,
  { json, folders, timeLimitMs, follow = () => undefined, shown = (answer) => Promise.resolve(answer) }: AnswerOptions,
): Promise<ExitCode> {
  const executor = createExecutor(folders, timeLimitMs);
  const bar = createProgressBar(terminal);
  // Ctrl-C ends other calls with the process, since they have nothing to save.
  const interruption = isResumable(tool) ? listenForInterrupt() : undefined;
  const call = async (each: unknown): Promise<ToolAnswer> => {
    const outcome = await executor.call(tool.name, each, defined({ progress: bar.report, interruption }));
    bar.clear();
    if (!outcome.ok) throw new FailureError(outcome.failure);
    return outcome.value;
  };
  try {
    const first = await call(input);
    let last = first;
    for (let next = follow(last); next !== undefined; next = follow(last)) last = await call(next);
    // Together they equal the first call with more time.
    const value = await shown({ ...last, reproduce: first.reproduce }, executor);
    const page = pageFor(terminal.out, terminal.environment);
    terminal.out.write(json ? `${renderOutcome({ ok: true, value })}\n` : renderAnswer(value, page));
    if (interruption?.aborted === true) terminal.err.write(describeInterrupt(value));
    return exitCodeOf({ ok: true, value });
  } finally {
    await executor.close();
  }
}

function isResumable(tool: AnyTool): boolean {
  return 'continue' in tool.input.shape;
}

function describeInterrupt({ checkpoint }: ToolAnswer): string {
  return typeof checkpoint === 'string'
    ? `Interrupted. The search can continue from checkpoint ${checkpoint}.\n`
    : 'Interrupted.\n';
}
