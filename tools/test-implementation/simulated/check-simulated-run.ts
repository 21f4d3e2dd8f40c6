/** Checks a simulated run like a real one, and adds the violations that the simulation itself observed. */
import type { SimulatedRun } from '../../../src/engines/harness/simulation/run-schedule.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { HistoryContext } from '../../check-history/history-case.ts';
import { type CheckedRun, type CheckOptions, checkRun } from '../check-run.ts';

export type CheckedSimulation = CheckedRun & SimulatedRun;

/** A limit in steps keeps the verdict independent of the machine. */
const CHECK_STEPS_MAX = 3_000_000;

const readsNoFile = (): never => {
  invariant(false, 'a recorded history is not read from a file');
};

export function checkSimulatedRun(run: SimulatedRun, consistency: CheckOptions['consistency']): CheckedSimulation {
  const context: HistoryContext = {
    budget: stepBudget(CHECK_STEPS_MAX),
    progress: () => {},
    files: { list: readsNoFile, read: readsNoFile },
  };
  const checked = checkRun(run, { consistency, availability: 0 }, context);
  // The recovery phase decides liveness, because only it knows when the faults ended.
  const clientFindings = checked.findings.filter(
    ({ kind, operation }) => kind !== 'no-progress' || operation !== undefined,
  );
  const findings = [...clientFindings, ...run.violations];
  const undecided = run.halt === undefined ? checked.history : 'unknown';
  return { ...run, ...checked, findings, verdict: findings.length > 0 ? 'violated' : undecided };
}
