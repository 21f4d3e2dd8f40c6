/**
 * The exit codes of the process.
 */

import type { LogReport } from '../../../tools/interpret-logs/schema.ts';
import { isMostlyFailed } from '../../engines/logs/measure/compare.ts';
import type { Failure, Result } from '../../kernel/failure.ts';
import type { ToolResult } from '../../runtime/registry/define-tool.ts';

export const EXIT = {
  /** Done; the verdict, if there is one, is `holds`. */
  done: 0,
  /** The verdict is `violated`: a result with a counterexample, not an error. */
  violated: 1,
  /** The input or the command line is not valid, or this machine lacks what the call needs. */
  badInput: 2,
  /** The verdict is `unknown`, or the time limit ended the call before there was a verdict. */
  unknown: 3,
  /** An internal invariant was violated; EX_SOFTWARE in sysexits.h. */
  internal: 70,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/** From best to worst. */
const SEVERITY: readonly ExitCode[] = [EXIT.done, EXIT.unknown, EXIT.violated, EXIT.badInput, EXIT.internal];

export function exitCodeOf(outcome: Result<ToolResult>, tool?: string): ExitCode {
  if (!outcome.ok) return exitCodeOfFailure(outcome.failure);
  if (tool === 'interpret_logs') return exitCodeOfLogs(outcome.value);
  if (outcome.value.verdict === 'violated') return EXIT.violated;
  return outcome.value.verdict === 'unknown' ? EXIT.unknown : EXIT.done;
}

/** Planned maintenance does not count as a failure. */
const HEALTHY_MODES: ReadonlySet<string> = new Set(['healthy', 'planned_restart', 'leadership_transfer']);

/** A report has outages and findings instead of a verdict, and the result of a query has no totals. */
function exitCodeOfLogs({
  findings: [first] = [],
  outages = [],
  digest = [],
  totals,
  complete,
}: Partial<LogReport>): ExitCode {
  if (totals === undefined) return complete === false ? EXIT.unknown : EXIT.done;
  if (outages.length > 0 || digest.some(isLoggedFailure)) return EXIT.violated;
  if (first === undefined || (first.certainty === 'possible' && first.mode !== 'healthy')) return EXIT.unknown;
  return HEALTHY_MODES.has(first.mode) ? EXIT.done : EXIT.violated;
}

/** The failures of spans and metrics count only as outages. */
function isLoggedFailure({
  trend,
  periods,
  count,
  of = 0,
  trace,
  caller,
  baseline,
  basis,
}: NonNullable<LogReport['digest']>[number]): boolean {
  const isOfLogs = (trace ?? caller ?? baseline) === undefined;
  return trend === 'failed' && (periods !== undefined || (isOfLogs && isMostlyFailed({ count, of, basis })));
}

export function exitCodeOfFailure({ code }: Failure): ExitCode {
  if (code.startsWith('internal/')) return EXIT.internal;
  return code.startsWith('time/') ? EXIT.unknown : EXIT.badInput;
}

export function worstOf(a: ExitCode, b: ExitCode): ExitCode {
  return SEVERITY.indexOf(a) >= SEVERITY.indexOf(b) ? a : b;
}
