/** Tells the review of a design whether a claim about a product rests on a value that the problem omits. */

import { stepBudget } from '../../src/kernel/budget.ts';
import { spellText } from '../../src/kernel/text.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import { deploymentRequest } from './deployment.ts';
import { requireRelease } from './missing-facts.ts';
import { recordSettingsOrigin, requireDecidingSettings } from './missing-settings.ts';
import type { QuorumRequest } from './schema.ts';

/** Returns sentences with the result for each value, or undefined if the requirement depends on none. */
export function describeUndecided(
  problem: DistributedProblem,
  requirement: Partial<QuorumRequest>,
): string | undefined {
  const given = { ...deploymentRequest(problem), ...requirement };
  const request = { ...given, ...recordSettingsOrigin(given).change };
  const budget = stepBudget(Infinity);
  const reason = (requireRelease(request, budget) ?? requireDecidingSettings(request, budget))?.undecided?.reason;
  return reason && spellText(reason);
}
