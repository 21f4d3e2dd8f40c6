/**
 * Runs the real explorer and returns results in the format of the reference search, for state spaces too large for that
 * search.
 */
import { stepBudget } from '../../../../kernel/budget.ts';
import { invariant } from '../../../../kernel/invariant.ts';
import { Exploration, DEFAULT_EXPLORATION } from '../../explore/exploration.ts';
import type { TransitionSystem } from '../../transition-system.ts';
import type { ReferenceFindings } from './reference-search.ts';

const GENERATED_MAX = 100_000_000;

export function exploreFully(system: TransitionSystem): ReferenceFindings {
  return explore(system, true);
}

/** Stops at the first violation, if there is one. */
export function exploreToViolation(system: TransitionSystem): ReferenceFindings {
  return explore(system, false);
}

function explore(system: TransitionSystem, continueAfterViolation: boolean): ReferenceFindings {
  const exploration = new Exploration(system, { ...DEFAULT_EXPLORATION, continueAfterViolation });
  invariant(exploration.run(stepBudget(GENERATED_MAX)), 'the state space must fit the test budget');
  const { unique, generated, depth } = exploration.statistics;
  const violations = exploration.findings.map(({ property, actions }) => [property, actions.length - 1]);
  return {
    unique,
    generated,
    depth,
    violations: Object.fromEntries(violations),
    reached: new Set(exploration.reached),
  };
}
