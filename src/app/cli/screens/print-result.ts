/** Prints a result for people: one screen by default, everything with `--detailed`, and advice as shell commands. */

import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import type { AnyTool } from '../../../runtime/registry/tool-registry.ts';
import type { NextCall } from '../../../runtime/schemas/common-fields.ts';
import { type Shell, withShellAdvice } from '../advice/shell-advice.ts';
import type { Input } from '../advice/shell-command.ts';
import type { CommandContext } from '../context.ts';
import { replayArgument } from '../input/replay-argument.ts';
import { pageFor } from '../render/page.ts';
import { renderResult, resultSections } from '../render/result.ts';
import { fitScreen } from '../render/screen.ts';
import { hasOption } from '../tool-binding.ts';
import { detailsOf, overviewOf, pinnedFields } from './overview.ts';
import { renderScan } from './scan.ts';
import { isServiceViolation, renderServiceViolation } from './service-violation.ts';
import { migrationOverview, withoutReplay } from './test-run.ts';

export const DETAILED_HINT = 'Add --detailed for the full result.';
const RUNBOOK_HINT = 'Add --detailed for the preconditions, and for the command, check and danger of each step.';

export function shellOf({ registry, runningCommand }: CommandContext): Shell {
  return { registry, command: runningCommand() };
}

export async function printResult(cli: CommandContext, tool: AnyTool, input: Input, result: ToolResult): Promise<void> {
  const { out, environment } = cli.terminal;
  const page = pageFor(out, environment);
  const shell = shellOf(cli);
  const isFull =
    !hasOption(shell.command, '--detailed') ||
    shell.command.opts().detailed === true ||
    input.response_format !== undefined;
  if (tool.name === 'test_service' && result.scan !== undefined)
    return out.write(isFull ? renderResult(result, page) : renderScan(result, page));
  if (result.verified !== undefined) return out.write(renderServiceViolation(result, isFull ? ['steps'] : [], page));
  const selected = isFull
    ? detailsOf(tool, result)
    : await withReplayStep({ ...overviewOf(tool, input, result), next_calls: result.next_calls }, result, cli);
  const shown = withShellAdvice(
    withoutDrawingAdvice(tool.startsPrograms === true ? withoutReplay(selected) : selected, shell),
    shell,
  );
  if (isFull) return out.write(renderResult(shown, page));
  const pinned = [...pinnedFields(tool, input), ...Object.keys(migrationOverview(result))];
  if (tool.startsPrograms === true && isServiceViolation(result))
    return out.write(renderServiceViolation(shown, pinned, page));
  const hint = tool.name === 'plan_recovery' ? RUNBOOK_HINT : DETAILED_HINT;
  out.write(fitScreen(resultSections(shown, page, pinned), [hint], page));
}

/** A replay token fills ten rows, so the overview refers to it by the id of a stored run. */
async function withReplayStep(overview: ToolResult, result: ToolResult, cli: CommandContext): Promise<ToolResult> {
  const { replay } = (result.counterexample ?? {}) as { readonly replay?: unknown };
  if (typeof replay !== 'string') return overview;
  const argument = await replayArgument(replay, String(result.reproduce), cli.runs);
  const call = { purpose: 'Replay the counterexample', tool: 'run_simulation', arguments: { replay: argument } };
  return {
    ...overview,
    next_steps: [
      ...((overview.next_steps ?? []) as readonly string[]),
      'Add "include":["page_html"] to draw the counterexample.',
    ],
    next_calls: [call, ...((overview.next_calls ?? []) as readonly NextCall[])],
  };
}

/** Advice on how to get a picture is obsolete once the command has written one. */
function withoutDrawingAdvice(result: ToolResult, { command }: Shell): ToolResult {
  const { html, svg, out } = command.opts();
  if ((html ?? svg ?? out) === undefined || !Array.isArray(result.next_steps)) return result;
  return { ...result, next_steps: result.next_steps.filter((step) => !/_(?:svg|html)"|"charts"/.test(String(step))) };
}
