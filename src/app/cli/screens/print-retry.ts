/** Prints the result of `quorate retry`, so that redirecting standard output saves a valid configuration. */
import type { RetryReport } from '../../../../tools/generate-retry-config/schema.ts';
import type { AnyTool } from '../../../runtime/registry/tool-registry.ts';
import type { ToolReport } from '../../../runtime/registry/tool-report.ts';
import type { Input } from '../advice/shell-command.ts';
import type { CommandContext } from '../context.ts';
import { joinLines } from '../render/layout.ts';
import { pageFor } from '../render/page.ts';
import { wrapText } from '../render/wrap.ts';
import { printResult } from './print-result.ts';

/** The caller named a target, but its arguments admit no settings. */
function isWithheld(input: Input, report: ToolReport): boolean {
  const { policy, configs } = report as Partial<RetryReport>;
  return input.targets !== undefined && policy === undefined && configs?.length === 0;
}

export async function printRetryResult(
  cli: CommandContext,
  tool: AnyTool,
  input: Input,
  report: ToolReport,
): Promise<void> {
  const { out, err, environment } = cli.terminal;
  const [config, ...others] = (report.configs ?? []) as RetryReport['configs'];
  const isChain = report.chain !== undefined;
  const toStandardError = { ...cli, terminal: { ...cli.terminal, out: err } };
  if (isWithheld(input, report)) return printResult(toStandardError, tool, input, report);
  const writesFiles = cli.runningCommand().opts().out !== undefined;
  if (config !== undefined && others.length === 0 && !writesFiles && !isChain) {
    const { content, ...description } = config;
    out.write(`${content.trimEnd()}\n`);
    err.write('\n');
    return printResult(toStandardError, tool, input, { ...report, configs: [description] });
  }
  await printResult(cli, tool, input, report);
  if (out.isTerminal || writesFiles || (isChain && config === undefined)) return;
  const remedy =
    config === undefined ? 'Name one library or proxy with --target.' : 'Add --out settings for a file per target.';
  const notice = `Standard output has a report, not a configuration file. ${remedy}`;
  err.write(joinLines(wrapText(notice, pageFor(err, environment).columns)));
}
