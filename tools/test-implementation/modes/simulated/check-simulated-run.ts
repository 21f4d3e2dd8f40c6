/** Checks a simulated run like a real one, and adds the violations that the simulation itself observed. */

import { isSuspicion } from '../../../../src/engines/harness/checks/minority-responses.ts';
import { isClearlyLinearizable } from '../../../../src/engines/harness/checks/quick-linearizability.ts';
import { SIMULATED } from '../../../../src/engines/harness/drivers/simulated/driver.ts';
import type { SimulatedRun } from '../../../../src/engines/harness/drivers/simulated/run-schedule.ts';
import type { ClientOperation } from '../../../../src/engines/harness/operation-log.ts';
import { stepBudget } from '../../../../src/kernel/budget.ts';
import { invariant } from '../../../../src/kernel/invariant.ts';
import type { HistoryContext } from '../../../check-history/history-case.ts';
import { type CheckedRun, type CheckOptions, checkRun } from '../../check-run.ts';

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
  const isQuick = run.trace === undefined && run.plan.workload.isRegister === true && consistency === undefined;
  const skipsHistory = isQuick && isClearlyLinearizable(run.record.operations, stepBudget(CHECK_STEPS_MAX));
  const context: HistoryContext = {
    budget: stepBudget(CHECK_STEPS_MAX),
    progress: () => {},
    files: { list: readsNoFile, read: readsNoFile },
  };
  const locate = (operation: ClientOperation): string | undefined => placeOf(operation, run);
  const checked = checkRun(
    run,
    { consistency, availability: 0, skipsHistory, checks: SIMULATED.checks, locate },
    context,
  );
  // A missing majority may explain a failing history. Otherwise the verdict only warns of it.
  const confirmed = checked.findings.filter((finding) => checked.history === 'violated' || !isSuspicion(finding));
  const findings = [...confirmed, ...run.violations];
  const unfinished = run.record.conclusion?.isUnfinished;
  const isUndecided =
    findings.length === 0 &&
    (run.halt ?? run.conformance?.limit ?? context.budget.exhausted ?? unfinished) !== undefined;
  const verdict = findings.length > 0 ? 'violated' : isUndecided ? 'unknown' : checked.history;
  return { ...run, ...checked, findings, verdict, isUndecided };
}

/** The reader of a scenario sees its steps, not the lines of the history. */
function placeOf(operation: ClientOperation, { steps, healedUs }: SimulatedRun): string | undefined {
  const index = steps.findIndex((step) => step.operations.includes(operation));
  if (index >= 0) return `step ${index + 1}`;
  return operation.startMs * 1_000 >= healedUs ? 'after all faults had healed' : undefined;
}
