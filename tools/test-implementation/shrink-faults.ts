/**
 * Shrinks a failing fault schedule: reruns the test with fewer faults, then with fewer blocked links, as long as the
 * same kind of violation occurs.
 *
 * Real programs are nondeterministic, so a smaller schedule is discarded only after several attempts. A program that
 * has always failed on the first attempt gets only one attempt per schedule.
 */

import type { PlannedFault } from '../../src/engines/harness/faults/schedule.ts';
import type { Link } from '../../src/engines/harness/faults/target.ts';
import type { TestPlan } from '../../src/engines/harness/test-plan.ts';
import { chunksToRemove } from '../../src/kernel/delta-debugging.ts';
import type { CheckedRun } from './check-run.ts';

const RUNS_MAX = 40;
const ATTEMPTS_PER_SCHEDULE = 3;
/** After this many schedules fail on the first attempt, the failure is assumed to be deterministic. */
const DETERMINISTIC_AFTER = 2;

type RunOnce = (plan: TestPlan, done: number, total: number) => Promise<CheckedRun>;

export async function shrinkFaults(failing: CheckedRun, runOnce: RunOnce, signal: AbortSignal): Promise<CheckedRun> {
  const violatedKinds = new Set(failing.findings.map(({ kind }) => kind));
  let best = failing;
  let runs = 0;
  let firstAttemptFailures = 0;
  let laterFailures = 0;
  const stillFails = async (faults: readonly PlannedFault[]): Promise<boolean> => {
    const attempts = laterFailures === 0 && firstAttemptFailures >= DETERMINISTIC_AFTER ? 1 : ATTEMPTS_PER_SCHEDULE;
    for (let attempt = 0; attempt < attempts && runs < RUNS_MAX && !signal.aborted; attempt++) {
      // Only a violation matters here, so no time is allowed for extending faults.
      const checkedRun = await runOnce({ ...failing.plan, faults, isNeverExtended: true }, runs, RUNS_MAX);
      runs += 1;
      if (checkedRun.verdict !== 'violated' || !checkedRun.findings.some(({ kind }) => violatedKinds.has(kind)))
        continue;
      if (attempt === 0) firstAttemptFailures += 1;
      else laterFailures += 1;
      best = checkedRun;
      return true;
    }
    return false;
  };
  let faults: readonly PlannedFault[] = failing.record.faults;
  if (faults.length > 0 && (await stillFails([]))) faults = [];
  for (let index = faults.length - 1; index >= 0 && faults.length > 1; index--) {
    const fewer = faults.filter((_, each) => each !== index);
    if (await stillFails(fewer)) faults = fewer;
  }
  for (const fault of faults) {
    const fewer = await minimizeLinks(fault, (smaller) =>
      stillFails(faults.map((each) => (each === fault ? smaller : each))),
    );
    faults = faults.map((each) => (each === fault ? fewer : each));
  }
  return best;
}

/** Delta debugging: removes halves, quarters, … of the node pairs whose links the fault affects. */
async function minimizeLinks(
  fault: PlannedFault,
  stillFails: (fault: PlannedFault) => Promise<boolean>,
): Promise<PlannedFault> {
  // Leader churn blocks different links in each phase.
  if (fault.target === undefined || fault.kind === 'succession') return fault;
  const { target } = fault;
  let pairs = pairsOf(target.links);
  for (const { start, end } of chunksToRemove(() => pairs.length)) {
    const fewer = pairs.toSpliced(start, end - start);
    const smaller = { ...fault, target: { ...target, links: fewer.flat() } };
    if (fewer.length > 0 && (await stillFails(smaller))) pairs = fewer;
  }
  return { ...fault, target: { ...target, links: pairs.flat() } };
}

/** Groups the two directions of each link. */
function pairsOf(links: readonly Link[]): (readonly Link[])[] {
  const pairs = new Map<string, Link[]>();
  for (const link of links) {
    const name = [...link].sort((a, b) => a - b).join(' ');
    const pair = pairs.get(name) ?? [];
    pair.push(link);
    pairs.set(name, pair);
  }
  return [...pairs.values()];
}
