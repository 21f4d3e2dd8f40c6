/** The output of `test_implementation` for people. */
import { STATED_FINDINGS_MAX } from '../../../../tools/test-implementation/describe-findings.ts';
import { migrationListings } from '../../../../tools/testing/migration-listings.ts';
import type { TestReport } from '../../../../tools/testing/schema.ts';
import { defined } from '../../../kernel/defined.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';

/** Omits what repeats the summary. A passing real run keeps its statistics, since courses set targets for them. */
export function testOverview(brief: ToolResult, result: ToolResult): ToolResult {
  const { history, repeats, statistics, findings: _, reason_codes: __, upgrade: _upgrade, ...rest } = brief;
  const { mode, basis } = brief;
  const findings = result.findings as TestReport['findings'];
  // A service runs on a virtual clock, so its mode and latencies say nothing.
  const isService = 'round_trips' in Object(result.exercised);
  const isQuick =
    ((result.search ?? result.upgrade) as TestReport['search' | 'upgrade'])?.depth === 'quick' &&
    basis === 'exhaustive';
  const isMeasured = result.mode === 'real' && result.verdict === 'holds';
  const present = Object.entries(rest).filter(([, value]) => !Array.isArray(value) || value.length > 0);
  return {
    ...defined({
      ...Object.fromEntries(present),
      mode: isService ? undefined : mode,
      basis: isService && result.verdict === 'unknown' ? undefined : isQuick ? 'quick search' : basis,
      ...findingsOverview(findings, isService ? 0 : STATED_FINDINGS_MAX),
      // The steps of a scenario already show the operation.
      operation: result.steps === undefined ? failingOperation(findings) : undefined,
      ...migrationOverview(result),
      history: history === result.verdict ? undefined : history === 'holds' ? 'no client saw a violation' : history,
      statistics: isService ? undefined : isMeasured ? result.statistics : statistics,
      repeats: (repeats as { readonly runs: number } | undefined)?.runs === 1 ? undefined : repeats,
    }),
  };
}

export function migrationOverview({ upgrade }: ToolResult): Record<string, readonly string[]> {
  const listings = Object.entries(migrationListings((upgrade as TestReport['upgrade'])?.migration));
  return Object.fromEntries(
    listings.flatMap(([heading, lines]) =>
      lines.length === 0 ? [] : [[heading.toLowerCase().replaceAll(' ', '_'), lines]],
    ),
  );
}

function failingOperation([first]: TestReport['findings']): string | undefined {
  return first?.kind === 'check-violated' && first.operation ? `${first.operation} ⇒ ${first.response}` : undefined;
}

/** The answer already states the first `stated` findings. */
function findingsOverview(findings: TestReport['findings'], stated: number): ToolResult {
  const others = findings.slice(stated).map(({ text }) => text);
  const logLines = [...new Set(findings.flatMap(({ log_lines: lines }) => lines))];
  return { ...(others.length > 0 && { other_findings: others }), ...(logLines.length > 0 && { node_logs: logLines }) };
}

/**
 * Removes the machine-readable schedule: `--replay` reads it from the `--json` output, and a scenario is saved as a
 * file. The steps of a scenario already describe its faults.
 */
export function withoutReplay(result: ToolResult): ToolResult {
  const omitted = ['replay', 'scenario', 'search', ...(result.steps === undefined ? [] : ['faults'])];
  return Object.fromEntries(Object.entries(result).filter(([name]) => !omitted.includes(name)));
}
