/** The conditions under which a scenario in real time holds: every step happened, and its requests checked something. */

import { realTimeDriverOf } from '../../../src/engines/harness/drivers/real-time-drivers.ts';
import { faultKindOf } from '../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import { errorCounts, successes } from '../../../src/engines/harness/operation-log.ts';
import type { TestRun } from '../../../src/engines/harness/test-plan.ts';
import type { ScenarioRecord } from '../../../src/engines/harness/test-record.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import type { Requirement, UnusedInput } from '../../../src/kernel/verdict.ts';
import { describeStep } from '../modes/simulated/describe-step.ts';
import { mismatchOf } from '../modes/simulated/unused-steps.ts';

export function scenarioRequirements(testRun: TestRun, scenario: ScenarioRecord): [Requirement, ...Requirement[]] {
  const { plan, record } = testRun;
  const { steps, operations, haltedBecause } = scenario;
  if (haltedBecause !== undefined) {
    const isServing = successes(record.operations).length > 0;
    const missing = `The scenario ended after ${steps.length} of ${plural(plan.steps?.length ?? 0, 'step')}, because ${haltedBecause}`;
    const remedy = 'look for the cause in the node logs';
    return [{ isMet: false, missing: `${missing}${isServing ? '' : errorCounts(record.operations)}`, remedy }];
  }
  const { isWrite } = plan.workload;
  const checked = isWrite === undefined ? operations : operations.filter(isWrite);
  const noun = isWrite === undefined ? 'request' : 'write';
  return [
    {
      isMet: successes(checked).length > 0,
      missing: `The scenario checked nothing, because no ${noun} of its steps succeeded${errorCounts(checked)}`,
      remedy: `add a ${noun} that the cluster can serve, or a load step`,
    },
    ...realTimeDriverOf(plan).scenarios.requirements(testRun),
  ];
}

/** The steps that did not happen or had no effect, up to the first that leaves the run without a verdict. */
export function stepsWithoutEffect(
  { plan }: TestRun,
  { steps, messages, haltedBecause }: ScenarioRecord,
): UnusedInput[] {
  if (haltedBecause !== undefined) return [];
  const unused: UnusedInput[] = [];
  const skipped: string[] = [];
  for (const [index, record] of steps.entries()) {
    const { step, effect, impossible } = record;
    const name = `Step ${index + 1} (${describeStep(record, { plan })})`;
    const isUnmatched = effect?.affected === 0;
    const mismatch = isUnmatched && step.do !== 'partition' ? mismatchOf(step, plan.nodes, messages, []) : undefined;
    if (mismatch !== undefined && !(mismatch.isPlausible && step.optional === true))
      return [...unused, { what: `${name} matched no message, because ${mismatch.cause}`, remedy: mismatch.remedy }];
    if (impossible !== undefined && step.optional !== true) {
      const remedy = 'run it again, correct the scenario, or mark the step optional if correct code refuses it';
      return [...unused, { what: `${name} could not happen, because ${impossible}`, remedy }];
    }
    const cause = mismatch?.cause ?? impossible;
    if (cause !== undefined) skipped.push(`step ${index + 1} (${step.do}: ${cause})`);
    else if (isUnmatched)
      unused.push({ what: `${name} affected no message`, harmlessBecause: 'none was sent while it applied' });
  }
  if (skipped.length === 0) return unused;
  const what = `The scenario skipped ${formatList(skipped)}`;
  const faults = steps.filter(({ step }) => faultKindOf(step) !== undefined);
  if (faults.length > 0 && faults.every(({ impossible }) => impossible !== undefined)) {
    const remedy = 'run it in simulation, or add a fault that can happen in real time';
    return [...unused, { what: `${what}, so none of its faults happened`, remedy }];
  }
  return [...unused, { what, harmlessBecause: 'optional steps may be skipped' }];
}
