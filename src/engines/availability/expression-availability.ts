/**
 * Computes the probability that a quorum of an expression is up.
 *
 * A single pass over the tree is exact if children are independent: for thresholds over distinct nodes in nested zones,
 * and for duplicate-free expressions over independent nodes. Otherwise, factoring is used if few components are shared,
 * and a decision diagram if many are. If the diagram grows too large, partial factoring yields bounds, which are never
 * reported as exact.
 */
import { type Budget, subBudget } from '../../kernel/budget.ts';
import type { Expression } from '../quorum/expressions/expression.ts';
import type { Components, StateProbability } from './components.ts';
import { probabilityByDiagram } from './diagram-probability.ts';
import { factor } from './factoring.ts';
import { type Bounds, computeBounds, isExact } from './gate-probability.ts';
import { type GateTree, gatesOf } from './gates.ts';

export interface ExpressionAvailability {
  /** Probability that a quorum is up; a lower bound when not exact. */
  readonly value: number;
  /** Probability that no quorum is up, summed separately for precision; an upper bound when not exact. */
  readonly unavailability: number;
  readonly exact: boolean;
  /** The upper bound, when not exact. */
  readonly upper?: number;
  readonly downtimeSecondsPerYear: number;
  readonly method: string;
}

const SECONDS_PER_YEAR = 365 * 24 * 3600;
/** Factoring is preferred to a decision diagram up to this many steps. */
const FACTORING_FIRST_STEPS = 200_000;
/** A few tens of milliseconds. */
const SHORT_PASS_STEPS_MAX = 100_000;
const DIAGRAM_STEPS_MAX = 2_000_000;
const BOUNDING_STEPS_MAX = 1_000_000;

export function availabilityOver(
  expression: Expression,
  components: Components,
  budget: Budget,
): ExpressionAvailability {
  const tree = gatesOf(expression, components);
  const firstPass = onePass(tree, components, budget);
  if (isExact(firstPass)) return exactResult(firstPass.worst, 'distribution of available votes, zone by zone');
  // With no shared components, the pass can only be inexact because the budget ran out.
  if (tree.shared.length === 0) return boundedResult(firstPass, 'vote counting');
  const factored = (limited: Budget): ExpressionAvailability => {
    const bounds = factor(tree, components, limited, firstPass);
    const method = `factoring on ${tree.shared.length} shared components`;
    return isExact(bounds) ? exactResult(bounds.worst, method) : boundedResult(bounds, method);
  };
  if (2 ** tree.shared.length * tree.cost <= FACTORING_FIRST_STEPS) return factored(budget);
  const byDiagram = probabilityByDiagram(expression, components, subBudget(budget, DIAGRAM_STEPS_MAX));
  if (byDiagram === undefined) return factored(subBudget(budget, BOUNDING_STEPS_MAX));
  return exactResult(byDiagram, `decision diagrams, ${byDiagram.diagramNodes} nodes`);
}

/**
 * A short pass ignores the budget, so that there is a result even if the budget is exhausted. A long pass may stop
 * early.
 */
function onePass({ root, cost }: GateTree, { probabilities }: Components, budget: Budget): Bounds {
  if (cost > SHORT_PASS_STEPS_MAX) return computeBounds(root, probabilities, budget);
  budget.spend(cost);
  return computeBounds(root, probabilities);
}

function exactResult(probability: StateProbability, method: string): ExpressionAvailability {
  const { up, down } = normalize(probability);
  return { value: up, unavailability: down, exact: true, downtimeSecondsPerYear: down * SECONDS_PER_YEAR, method };
}

function boundedResult(bounds: Bounds, method: string): ExpressionAvailability {
  const worst = normalize(bounds.worst);
  const best = normalize(bounds.best);
  return {
    value: worst.up,
    unavailability: worst.down,
    exact: false,
    // Nearly equal bounds may cross due to rounding error.
    upper: Math.max(worst.up, best.up),
    downtimeSecondsPerYear: worst.down * SECONDS_PER_YEAR,
    method: `bounds from association and Markov's inequality; ${method} stopped when the budget ran out`,
  };
}

/** Derives the larger probability from the smaller one, which is more accurate than a long sum. */
function normalize({ up, down }: StateProbability): StateProbability {
  return up < down ? { up, down: 1 - up } : { up: 1 - down, down };
}
