/** A design must meet the requirements of its problem, also those that it does not claim. A list of claims is no design. */

import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import { hasProduct } from '../problem.ts';
import { goalsOf, unmetConsistency } from '../product/goals.ts';
import type { Check, ReviewContext } from './check.ts';
import { checkClaims } from './claims.ts';

/** Returns only the violated ones. `checkProtocol` covers linearizability. */
export function checkRequirements(solution: ProposedSolution, context: ReviewContext): Check[] {
  if (solution.configuration === undefined) return [];
  const { sites = {}, down } = context.problem;
  return [
    ...(Object.keys(sites).length > 1 ? checkUnclaimed('survives_site_loss', 'problem.sites', solution, context) : []),
    ...(down === undefined ? [] : checkUnclaimed('writable_now', 'problem.down', solution, context)),
    ...checkCausality(context),
  ];
}

function checkUnclaimed(kind: string, path: string, solution: ProposedSolution, context: ReviewContext): Check[] {
  if (solution.claims?.some((each) => each.kind === kind)) return [];
  return checkClaims({ ...solution, claims: [{ kind }] }, context)
    .filter(({ verdict }) => verdict === 'violated')
    .map(({ claim, computed, evidence }) => ({ path, claim, refutation: { computed, evidence } }));
}

function checkCausality({ problem }: ReviewContext): Check[] {
  if (!hasProduct(problem) || problem.consistency_requirement !== 'causal') return [];
  const computed = goalsOf(problem).includes('consistency') ? unmetConsistency(problem, 'consistency') : undefined;
  if (computed === undefined) return [];
  const refutation = { computed, evidence: `how ${problem.product.title} replicates with these settings` };
  return [{ path: 'problem.consistency_requirement', claim: 'causal consistency', refutation }];
}
