/** Computes the verdicts of a request under several readings, for the input rules that choose one. */

import { type Budget, subBudget } from '../../src/kernel/budget.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { applyInputRules, type InputRule } from '../../src/kernel/input-rules.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import { handleAnalyzeQuorum } from './handler.ts';
import { listMonitor, listSentinels, resolveInformalNames } from './informal-names.ts';
import type { QuorumRequest } from './schema.ts';

export const NAME_RULES: readonly InputRule<QuorumRequest>[] = [listSentinels, listMonitor, resolveInformalNames];

/** A step limit keeps the readings of a request deterministic. */
const READINGS_STEPS = 4_000_000;

/** The verdict of the request under all of its readings; undefined if they differ, or if one is invalid. */
export function commonVerdict(
  request: QuorumRequest,
  readings: readonly Partial<QuorumRequest>[],
  budget: Budget,
): string | undefined {
  const shared = subBudget(budget, READINGS_STEPS);
  const first = verdictWith(request, readings[0] ?? {}, shared);
  return readings.slice(1).every((reading) => verdictWith(request, reading, shared) === first) ? first : undefined;
}

/** Undefined if the reading is invalid. */
export function verdictWith(
  request: QuorumRequest,
  reading: Partial<QuorumRequest>,
  budget: Budget,
): VerdictStatus | undefined {
  const result = attempt(() => {
    const { input } = applyInputRules<QuorumRequest>(
      { ...request, ...reading, node_availability: undefined },
      NAME_RULES,
    );
    return handleAnalyzeQuorum(input, subBudget(budget, READINGS_STEPS), () => {}, { isBrief: true });
  });
  return result.ok ? result.value.verdict : undefined;
}
