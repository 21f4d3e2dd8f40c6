/** The period during which each fault step of a run was in effect. */
import { faultKindOf } from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import type { SimulatedRun } from '../../../../src/engines/harness/drivers/simulated/run-schedule.ts';
import type { StepRecord } from '../../../../src/engines/harness/drivers/simulated/step-runner.ts';
import type { Step } from '../../../../src/engines/harness/scenario.ts';

export interface FaultSpan {
  readonly record: StepRecord;
  readonly untilUs: number;
}

export function faultSpans({ steps, healedUs }: SimulatedRun): FaultSpan[] {
  return steps.flatMap((record, index) => {
    const { step, startUs, endUs } = record;
    const kind = faultKindOf(step);
    if (kind === undefined) return [];
    if (kind === 'clock-jump' || kind === 'corrupt' || kind === 'start' || kind === 'upgrade')
      return { record, untilUs: endUs };
    if (step.do === 'stop' && step.ms !== undefined) return { record, untilUs: endUs + 1_000 * step.ms };
    if (step.do === 'crash' && step.ms !== undefined) return { record, untilUs: startUs + 1_000 * step.ms };
    return { record, untilUs: steps.slice(index + 1).find((later) => ends(later.step, step))?.startUs ?? healedUs };
  });
}

function ends(later: Step, fault: Step): boolean {
  const isSameNode = later.node === undefined || later.node === (fault.node ?? later.node);
  switch (fault.do) {
    case 'crash':
    case 'stop':
      return ['restart', 'start', 'upgrade'].includes(later.do) && isSameNode;
    case 'pause':
      return later.do === 'resume' && isSameNode;
    case 'clock':
      return faultKindOf(later) === faultKindOf(fault) && isSameNode;
    case 'hold':
      return later.do === 'release';
    default:
      return later.do === 'heal' || (fault.do === 'partition' && later.groups !== undefined);
  }
}
