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
  /** The quantity in which a survivor exceeds the original. */
  readonly adds?: 'states' | 'steps';
}

export interface Mutant extends MutantOutcome {
  readonly guard: Guard;
  readonly mutation: Mutation;
}

const STATES_FACTOR = 10;
const STATES_MIN = 20_000;
const STEPS_FACTOR = 30;
const STEPS_MIN = 2_000_000;

interface MutationResult {
  readonly mutants: readonly Mutant[];
  /** The properties that no mutant violates. Empty if the budget ran out. */
  readonly unviolated: readonly string[];
}

type Specification = Search['model']['specification'];
type Check = (specification: Specification) => MutantOutcome;

/** `original` is a complete search without a violation. */
export function checkMutants(original: Search, budget: Budget, progress: Progress): MutationResult {
  const { specification, behavior } = original.model;
  const check = boundedCheck(original, budget);
  const guards = behavior === undefined ? [] : guardsOf(behavior.next.expression);
  // Dropped guards say more about the properties, so they run first in case the time limit ends the run.
  const planned = MUTATIONS.flatMap((mutation) => guards.map((guard) => ({ guard, mutation })));
  const mutants = planned.map(({ guard, mutation }, index) => {
    progress(index, planned.length, `mutant ${index + 1} of ${planned.length}: ${guard.action}`);
    return { guard, mutation, ...withMutation(guard, mutation, () => check(specification)) };
  });
  const unviolated = unviolatedProperties(specification, mutants, check);
  return { mutants, unviolated: budget.exhausted === undefined ? unviolated : [] };
}

function boundedCheck(original: Search, budget: Budget): Check {
  const statesMax = Math.min(original.limits.statesMax, Math.max(STATES_MIN, STATES_FACTOR * original.counts.distinct));
  const stepsMax = Math.max(STEPS_MIN, STEPS_FACTOR * Math.max(budget.stepsSpent, original.counts.generated));
  const limits = { statesMax, bytesMax: original.limits.bytesMax };
  return (specification) => {
    if (budget.exhausted !== undefined) return { status: 'unknown', detail: `not run: ${budget.exhausted.reason}` };
    const bounded = subBudget(budget, stepsMax);
    try {
      return classify(new SpecificationCheck(specification, limits, undefined, bounded).run(bounded), original);
    } catch (error) {
      if (error instanceof LimitError) return { status: 'unknown', detail: error.message };
      return { status: 'error', detail: evaluationError(error).message };
    }
  };
}

/** A search ends at its first violation, so the killed mutants are checked again against the remaining properties. */
function unviolatedProperties(specification: Specification, mutants: readonly Mutant[], check: Check): string[] {
  const { invariants, properties } = specification.checked;
  const killed = mutants.filter(({ status }) => status === 'killed');
  const remaining = new Set([...invariants, ...properties].map(({ name }) => name));
  for (const { detail } of killed) remaining.delete(detail);
  for (const { guard, mutation } of killed) {
    while (remaining.size > 0) {
      const checked = {
        ...specification.checked,
        invariants: invariants.filter(({ name }) => remaining.has(name)),
        properties: properties.filter(({ name }) => remaining.has(name)),
        checkDeadlock: false,
      };
      const { status, detail } = withMutation(guard, mutation, () => check({ ...specification, checked }));
      if (status !== 'killed' || !remaining.delete(detail)) break;
    }
  }
  return [...remaining];
}

function classify({ finding, reason, counts }: CheckOutcome, { counts: before }: Search): MutantOutcome {
  if (finding?.kind === 'error') return { status: 'error', detail: finding.text ?? 'evaluation error' };
  if (finding !== undefined) return { status: 'killed', detail: finding.property ?? finding.kind };
  if (reason !== undefined) return { status: 'unknown', detail: `${reason} without a violation` };
  if (counts.distinct !== before.distinct)
    return {
      status: 'survived',
      detail: `distinct states: ${counts.distinct} instead of ${before.distinct}`,
      ...(counts.distinct > before.distinct && { adds: 'states' }),
    };
  if (counts.generated !== before.generated)
    return {
      status: 'survived',
      detail: `generated states: ${counts.generated} instead of ${before.generated}`,
      ...(counts.generated > before.generated && { adds: 'steps' }),
    };
  return { status: 'survived', detail: 'the same state counts' };
}
