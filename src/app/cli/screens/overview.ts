/**
 * Selects what the default output shows of a result. The selection starts from the brief result that the tool defines
 * for models, and a few tools adjust it for people. `--detailed` prints the whole result instead.
 */

import type { Command } from 'commander';
import type { QuorumReport } from '../../../../tools/analyze-quorum/schema.ts';
import type { AuditReport } from '../../../../tools/audit-cluster/schema.ts';
import type { ModelCheckResult } from '../../../../tools/check-model/schema.ts';
import type { RetryReport } from '../../../../tools/generate-retry-config/schema.ts';
import type { SimulationResult } from '../../../../tools/run-simulation/schema.ts';
import type { Fact } from '../../../kernel/fact.ts';
import { toBriefResult } from '../../../runtime/registry/brief-result.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import { toolForArguments } from '../../../runtime/registry/list-choices.ts';
import { readArguments } from '../../../runtime/registry/read-arguments.ts';
import type { AnyTool } from '../../../runtime/registry/tool-registry.ts';
import { type ToolReport, withoutAnswer } from '../../../runtime/registry/tool-report.ts';
import { type Input, isInput } from '../advice/shell-command.ts';
import { spellForShell } from '../advice/shell-spelling.ts';
import { auditOverview } from './audit.ts';
import { clusterOverview, quorumOverview } from './quorum.ts';
import { retryOverview } from './retry.ts';
import { runbookOverview } from './runbook.ts';
import { solutionOverview } from './solution.ts';
import { specificationOverview } from './specification.ts';
import { testOverview } from './test-run.ts';

type Overview = (brief: ToolResult, result: ToolResult, input: Input) => ToolResult;

const OVERVIEWS: Readonly<Record<string, Overview>> = {
  solve_problem: solutionOverview,
  analyze_quorum: (brief, result) => quorumOverview(brief, result as QuorumReport),
  audit_cluster: (brief, result) => auditOverview(brief, result as AuditReport),
  test_implementation: testOverview,
  test_service: testOverview,
  check_specification: specificationOverview,
  plan_recovery: runbookOverview,
  check_model: (brief, result) => modelCheckOverview(brief, result as ModelCheckResult),
  run_simulation: (brief, result) => simulationOverview(brief, result as SimulationResult),
};

/** These commands have a shorter screen than `quorate call` has for the same tool. */
const COMMAND_OVERVIEWS: Readonly<Record<string, Overview>> = {
  quorum: (brief, result, input) => clusterOverview(brief, result as QuorumReport, input),
  retry: (brief, result) => retryOverview(brief, result as RetryReport),
};

export function overviewOf(tool: AnyTool, input: Input, report: ToolReport, running: Command): ToolResult {
  const read = readArguments(toolForArguments(tool, input), input);
  const brief = withoutAnswer(spellForShell(toBriefResult(tool, read.input, report), running));
  const result = withoutAnswer(spellForShell(report, running));
  const requested = requestedFields(input).filter((name) => result[name] !== undefined);
  return withoutEmptyLists({
    ...((COMMAND_OVERVIEWS[running.name()] ?? OVERVIEWS[tool.name])?.(brief, result, input) ?? brief),
    ...Object.fromEntries(requested.map((name) => [name, brief[name] ?? result[name]])),
    // `stopped_by` says the same in words.
    limit_kind: undefined,
    references: undefined,
    premises: undefined,
    source: (result.premises as readonly Fact[] | undefined)?.[0]?.url,
  });
}

/** An empty list would print as "none". That tells the reader nothing, unless other rows of a table have items there. */
function withoutEmptyLists<Value>(value: Value, rows: readonly unknown[] = [value]): Value {
  if (Array.isArray(value)) return value.map((row) => withoutEmptyLists(row, value)) as Value;
  if (!isInput(value)) return value;
  const hasItems = (name: string): boolean => rows.some((row) => isInput(row) && Object(row[name]).length > 0);
  const kept = Object.entries(value).filter(([name, child]) =>
    Array.isArray(child) ? hasItems(name) : name !== 'exercised' || Object.keys(child ?? {}).length > 0,
  );
  return Object.fromEntries(kept.map(([name, child]) => [name, withoutEmptyLists(child)])) as Value;
}

/** Fields that are the purpose of the call: files to copy, lists of names, and pages of a stored run. */
const WHOLE_FIELDS = ['config', 'configs', 'definitions', 'handoff', 'names', 'items', 'trace'];

/** The result fields that are printed in full, even if they exceed a screen. A runbook with a gap could lose data. */
export function pinnedFields(tool: AnyTool, input: Input, running: Command): readonly string[] {
  const warnings = running.name() === 'retry' ? ['warnings'] : [];
  const runbook = tool.name === 'plan_recovery' ? ['steps', 'outline'] : [];
  const traced = tool.startsPrograms === true && input.trace !== undefined ? ['steps'] : [];
  return [...WHOLE_FIELDS, ...runbook, ...traced, ...warnings, ...requestedFields(input), 'verdict', 'next_steps'];
}

function requestedFields({ include }: Input): readonly string[] {
  return Array.isArray(include) ? include.map(String) : [];
}

function modelCheckOverview(brief: ToolResult, { properties, counterexample }: ModelCheckResult): ToolResult {
  const { summary, verdict, basis, exercised, names, bounds, assumptions, next_steps } = brief;
  const { sweep } = brief as Pick<ModelCheckResult, 'sweep'>;
  return {
    summary,
    verdict,
    basis,
    exercised,
    names,
    counterexample: counterexample?.decisive,
    loop: counterexample?.loop,
    properties: properties && namesByStatus(properties),
    bounds,
    sweep: sweep?.map(({ violated, ...row }) => (violated.length === 0 ? row : { ...row, violated })),
    assumptions,
    next_steps,
  };
}

function simulationOverview(brief: ToolResult, { counterexample, invariants = [] }: SimulationResult): ToolResult {
  const { summary, verdict, basis, exercised, names, given, metrics, assumptions, next_steps } = brief;
  const statuses = invariants.map(({ name, verdict: status }) => ({ name, status }));
  return {
    summary,
    verdict,
    basis,
    exercised,
    names,
    given,
    counterexample:
      counterexample &&
      [...counterexample.explanation, counterexample.values].map((step, index) => `${index + 1}. ${step}`),
    properties: brief.invariants === undefined || statuses.length === 0 ? undefined : namesByStatus(statuses),
    metrics: counterexample === undefined ? metrics : undefined,
    assumptions,
    next_steps,
  };
}

const STATUS_LABELS: Readonly<Record<string, string>> = { unknown: 'undecided', not_judged: 'not checked' };

function namesByStatus(properties: readonly { readonly name: string; readonly status: string }[]): ToolResult {
  const groups = [...Map.groupBy(properties, ({ status }) => STATUS_LABELS[status] ?? status)];
  return Object.fromEntries(groups.map(([status, group]) => [status, group.map(({ name }) => name).join(', ')]));
}
