import type { Budget } from '../../../kernel/budget.ts';
import type { Expression } from '../../quorum/expressions/expression.ts';
import { componentsOf, type FailureModel } from '../components.ts';
import { availabilityOver, type ExpressionAvailability } from '../expression-availability.ts';

/** Test helper: the availability of a single expression, given the availabilities of its nodes and zones. */
export function expressionAvailability(
  expression: Expression,
  { budget, ...model }: FailureModel & { readonly budget: Budget },
): ExpressionAvailability {
  return availabilityOver(expression, componentsOf(model), budget);
}
