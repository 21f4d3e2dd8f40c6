/** Names the input that the plan ignores. */

import { isSaga, titleOf } from '../../src/engines/transactions/pattern.ts';
import type { TransactionPlan } from '../../src/engines/transactions/plan.ts';
import type { Step } from '../../src/engines/transactions/step.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { ParsedRequest } from './parsing/parse-request.ts';

export function unusedInputNotes({ situation, idleParticipants }: ParsedRequest, plan: TransactionPlan): Additions {
  const { latencyMs, roundTripMs } = situation.requirements;
  const ignored = [
    idleParticipants.length > 0 && {
      what: `The participant list had no effect for ${formatList(idleParticipants)}`,
      harmlessBecause: 'no step names that participant',
    },
    latencyMs === undefined &&
      roundTripMs !== undefined && { what: 'rtt_ms had no effect', harmlessBecause: 'set latency_ms too' },
  ].filter((input) => input !== false);
  const isLatencyUnchecked = latencyMs !== undefined && roundTripMs === undefined;
  return {
    ignored,
    conditions: [
      ...unusedStepFields(situation.steps, plan),
      isLatencyUnchecked ? 'latency_ms was not checked: set rtt_ms too.' : undefined,
    ],
  };
}

function unusedStepFields(steps: readonly Step[], { pattern, activities }: TransactionPlan): string[] {
  const activitiesOf = ({ name }: Step) => activities.filter(({ step }) => step === name);
  const fields: Readonly<Record<string, (step: Step) => boolean>> = {
    compensation: (step) =>
      step.compensation !== undefined &&
      activitiesOf(step).every(({ compensation }) => compensation !== step.compensation?.name),
    max_attempts: (step) =>
      step.maxAttempts !== undefined && activitiesOf(step).every(({ retry }) => retry.maxAttempts === undefined),
    confirm: ({ confirmation }) => confirmation !== undefined && pattern !== 'tcc',
    fence: ({ hasFence, kind }) =>
      hasFence === true && pattern !== 'tcc' && !(isSaga(pattern) && kind === 'compensatable'),
  };
  const unused = Object.entries(fields).flatMap(([field, isUnused]) => {
    const names = steps.filter(isUnused).map(({ name }) => name);
    return names.length === 0 ? [] : [`${field} of ${formatList(names)}`];
  });
  return unused.map((fields) => `No effect on the plan (${titleOf(pattern)}): ${fields}.`);
}
