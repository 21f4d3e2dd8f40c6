/**
 * Mutation testing of a specification: checks it again with each guard dropped, and with each guard negated. A mutant may
 * have infinitely many states, so its search is bounded by a multiple of the original's states and work.
 */
import { type Budget, type Progress, subBudget } from '../../../kernel/budget.ts';
import { type CheckOutcome, SpecificationCheck } from '../check/check-specification.ts';
import type { Search } from '../check/search.ts';
import { LimitError } from '../values/meter.ts';
import { evaluationError } from '../values/value-error.ts';
import { type Guard, guardsOf, MUTATIONS, type Mutation, withMutation } from './guards.ts';

interface MutantOutcome {
  readonly status: 'killed' | 'survived' | 'error' | 'unknown';
  /** The violated property, the effect on the state space, the error or the limit. */
  readonly detail: string;
}

export interface Mutant extends MutantOutcome {
  readonly guard: Guard;
  readonly mutation: Mutation;
}

const STATES_FACTOR = 10;
const STATES_MIN = 20_000;
const STEPS_FACTOR = 30;
const STEPS_MIN = 2_000_000;

/** `original` is a complete search without a violation. */
export function checkMutants(original: Search, budget: Budget, progress: Progress): readonly Mutant[] {
  const { specification, behavior } = original.model;
  const statesMax = Math.min(original.limits.statesMax, Math.max(STATES_MIN, STATES_FACTOR * original.counts.distinct));
  const stepsMax = Math.max(STEPS_MIN, STEPS_FACTOR * Math.max(budget.stepsSpent, original.counts.generated));
  const check = (): MutantOutcome => {
    if (budget.exhausted !== undefined) return { status: 'unknown', detail: `not run: ${budget.exhausted}` };
    const bounded = subBudget(budget, stepsMax);
    try {
      const mutant = new SpecificationCheck(
        specification,
        { statesMax, bytesMax: original.limits.bytesMax },
        undefined,
        bounded,
      );
      return classify(mutant.run(bounded), original);
    } catch (error) {
      if (error instanceof LimitError) return { status: 'unknown', detail: error.message };
      return { status: 'error', detail: evaluationError(error).message };
    }
  };
  const guards = behavior === undefined ? [] : guardsOf(behavior.next.expression);
  // Dropped guards say more about the properties, so they run first in case the time limit ends the run.
  const planned = MUTATIONS.flatMap((mutation) => guards.map((guard) => ({ guard, mutation })));
  return planned.map(({ guard, mutation }, index) => {
    progress(index, planned.length, `mutant ${index + 1} of ${planned.length}: ${guard.action}`);
    return { guard, mutation, ...withMutation(guard, mutation, check) };
  });
}

function classify({ finding, reason, counts }: CheckOutcome, { counts: before }: Search): MutantOutcome {
  if (finding?.kind === 'error') return { status: 'error', detail: finding.text ?? 'evaluation error' };
  if (finding !== undefined) return { status: 'killed', detail: finding.property ?? finding.kind };
  if (reason !== undefined) return { status: 'unknown', detail: `${reason} without a violation` };
  if (counts.distinct !== before.distinct)
    return { status: 'survived', detail: `distinct states: ${counts.distinct} instead of ${before.distinct}` };
  if (counts.generated !== before.generated)
    return { status: 'survived', detail: `generated states: ${counts.generated} instead of ${before.generated}` };
  return { status: 'survived', detail: 'the same state counts' };
}
