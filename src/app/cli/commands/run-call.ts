/**
 * Runs one tool call for a command: shows progress, prints the result as text or JSON, and returns the exit code. A
 * call that stopped early can be continued by further calls, which are reported as one result.
 */
import { defined } from '../../../kernel/defined.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { reproduceCommand } from '../../../runtime/registry/call-command.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import { limitResultSize } from '../../../runtime/registry/limit-result-size.ts';
import { maskSettings } from '../../../runtime/registry/mask-settings.ts';
import { repairArguments } from '../../../runtime/registry/repair-arguments.ts';
import type { AnyTool, ListedTool } from '../../../runtime/registry/tool-registry.ts';
import { type ToolReport, withoutAnswer } from '../../../runtime/registry/tool-report.ts';
import { assertValidResult } from '../../../runtime/registry/validate-result.ts';
import { withFileRemedy } from '../advice/file-remedy.ts';
import { type Input, isInput, shellCommand } from '../advice/shell-command.ts';
import type { CommandContext } from '../context.ts';
import { type ExitCode, exitCodeOf } from '../exit-code.ts';
import { createProgressBar, noticeWriter } from '../progress-bar.ts';
import { printResult } from '../screens/print-result.ts';

export interface RunCallOptions {
  readonly json: boolean;
  /** Paths that the call may read in addition to the working directory. */
  readonly folders?: readonly string[];
  /** The files that `postProcess` may write. */
  readonly outputPaths?: readonly string[];
  readonly timeLimitMs?: number;
  /** False if `--json` prints the whole result, however large. Text for people is never truncated. */
  readonly limitsResultSize?: boolean;
  /** Returns the input of a follow-up call that continues this result, or undefined if the result is final. */
  readonly nextInput?: (result: ToolResult) => object | undefined;
  /** Transforms the result before it is printed, e.g. to move parts of it to files. */
  readonly postProcess?: (report: ToolReport) => Promise<ToolReport>;
  /** Prints the result for people. */
  readonly print?: typeof printResult;
}

export async function runCall(
  cli: CommandContext,
  { name }: ListedTool,
  input: unknown,
  {
    json,
    folders,
    outputPaths,
    timeLimitMs,
    limitsResultSize = true,
    nextInput = () => undefined,
    postProcess = (result) => Promise.resolve(result),
    print = printResult,
  }: RunCallOptions,
): Promise<ExitCode> {
  const { terminal, createExecutor, interruption: listenForInterrupt } = cli;
  const tool = await cli.findTool(name);
  const isDetailed = cli.runningCommand().opts().detailed === true && 'response_format' in tool.input.shape;
  // Follow-up calls use the format of the first call.
  const format = (isInput(input) ? input.response_format : undefined) ?? (isDetailed ? 'detailed' : undefined);
  const withFormat = (request: unknown): unknown =>
    format !== undefined && isInput(request) && !('response_format' in request)
      ? { response_format: format, ...request }
      : request;
  const executor = createExecutor(folders, timeLimitMs, 'report');
  const bar = createProgressBar(terminal);
  // Other tools have no state to save, so Ctrl-C terminates the process unless they ask to handle it.
  const interruption = isResumable(tool) ? listenForInterrupt() : undefined;
  const call = async (request: unknown): Promise<ToolReport> => {
    const options = defined({
      progress: bar.report,
      notice: noticeWriter(terminal, bar),
      outputPaths,
      interruption,
      listenForInterrupt,
    });
    const outcome = await executor.call(tool.name, withFormat(request), options);
    bar.clear();
    if (!outcome.ok) throw new FailureError(withFileRemedy(outcome.failure, cli.runningCommand(), name, request));
    return outcome.value as ToolReport;
  };
  try {
    const first = await call(input);
    let last = first;
    for (let next = nextInput(last); next !== undefined; next = nextInput(last)) last = await call(next);
    // The sequence of calls is equivalent to the first call with a longer time limit.
    const value = await postProcess({ ...last, reproduce: first.reproduce });
    assertValidResult(tool, withoutAnswer(value), first.reproduce === undefined);
    if (json)
      terminal.out.write(
        `${JSON.stringify(limitsResultSize ? await limitedResult(cli, tool, input, value) : withoutAnswer(value))}\n`,
      );
    else await print(cli, tool, input as Input, value);
    if (interruption?.aborted === true) terminal.err.write(describeInterrupt(value, tool, cli));
    return exitCodeOf({ ok: true, value }, name);
  } finally {
    await executor.close();
  }
}

/** The result that a server would send: `--json` has the same size limit, because agents read it too. */
export function limitedResult(
  cli: CommandContext,
  tool: AnyTool,
  input: unknown,
  report: ToolReport,
): Promise<ToolResult> {
  const reproduce =
    typeof report.reproduce === 'string'
      ? report.reproduce
      : reproduceCommand(tool.name, maskSettings(repairArguments(tool, input)));
  return limitResultSize({ tool, input: input as Input, reproduce }, withoutAnswer(report), cli.runs);
}

function isResumable(tool: AnyTool): boolean {
  return 'continue' in tool.input.shape;
}

function describeInterrupt({ checkpoint }: ToolResult, tool: AnyTool, cli: CommandContext): string {
  if (typeof checkpoint !== 'string') return 'Interrupted.\n';
  return `Interrupted. Resume with: ${shellCommand(cli.runningCommand(), tool.name, { continue: checkpoint })}\n`;
}
