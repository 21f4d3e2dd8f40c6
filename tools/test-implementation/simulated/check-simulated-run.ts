/** Checks a simulated run like a real one, and adds the violations that the simulation itself observed. */
import type { Finding } from '../../../src/engines/harness/checks/finding.ts';
import { isClearlyLinearizable } from '../../../src/engines/harness/checks/quick-linearizability.ts';
import type { SimulatedRun } from '../../../src/engines/harness/drivers/simulated/run-schedule.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { HistoryContext } from '../../check-history/history-case.ts';
import { recordedOperations } from '../check-recorded-history.ts';
import { type CheckedRun, type CheckOptions, checkRun } from '../check-run.ts';

export interface CheckedSimulation extends CheckedRun, SimulatedRun {
  /** The run may hide a violation, because it was cut short or was too hard to check. */
  readonly isUndecided: boolean;
}

/** A limit in steps keeps the verdict independent of the machine. */
const CHECK_STEPS_MAX = 1_000_000;

const readsNoFile = (): never => {
  invariant(false, 'a recorded history is not read from a file');
};

export function checkSimulatedRun(run: SimulatedRun, consistency: CheckOptions['consistency']): CheckedSimulation {
  // Only a traced run is reported, and so needs the checker's report.
  const isQuick = run.trace === undefined && run.plan.workload === 'lin-kv' && consistency === undefined;
  const skipsHistory = isQuick && isClearlyLinearizable(run.record.operations, stepBudget(CHECK_STEPS_MAX));
  const context: HistoryContext = {
    budget: stepBudget(CHECK_STEPS_MAX),
    progress: () => {},
    files: { list: readsNoFile, read: readsNoFile },
  };
  const checked = checkRun(run, { consistency, availability: 0, skipsHistory }, context);
  // The recovery phase decides liveness, because only it knows when the faults ended.
  const clientFindings = checked.findings.filter(
    ({ kind, operation }) => kind !== 'no-progress' || operation !== undefined,
  );
  const findings = [...clientFindings.map((finding) => withStepNumbers(finding, run)), ...run.violations];
  const isUndecided =
    findings.length === 0 && (run.halt ?? run.conformance?.limit ?? context.budget.exhausted) !== undefined;
  const verdict = findings.length > 0 ? 'violated' : isUndecided ? 'unknown' : checked.history;
  return { ...run, ...checked, findings, verdict, isUndecided };
}

/** The history checker cites lines of the history, which the reader of a scenario does not see. */
function withStepNumbers(finding: Finding, run: SimulatedRun): Finding {
  if (finding.kind !== 'history-violated') return finding;
  const operations = recordedOperations(run);
  const text = finding.text.replaceAll(/\(line (\d+)\)/g, (citation, line: string) => {
    const operation = operations[Number(line) - 1];
    if (operation === undefined) return citation;
    const index = run.steps.findIndex((step) => step.operations.includes(operation));
    if (index >= 0) return `(step ${index + 1})`;
    return operation.startMs * 1_000 >= run.healedUs ? '(after all faults had healed)' : citation;
  });
  return { ...finding, text };
}
