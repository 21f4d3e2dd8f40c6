/**
 * A saga can always continue or compensate if its steps are ordered compensatable, pivot, retriable. Steps of the same
 * kind keep their order.
 */
import { orderSteps } from '../order-steps.ts';
import type { Step, StepKind } from '../step.ts';

const KINDS: readonly StepKind[] = ['compensatable', 'pivot', 'retriable'];

/** Undefined if the steps are already in such an order, or if their dependencies prevent it. */
export function safeStepOrder(steps: readonly Step[]): readonly Step[] | undefined {
  if (isSafeOrder(steps)) return undefined;
  const sorted = orderSteps([...steps].sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind)));
  return isSafeOrder(sorted) ? sorted : undefined;
}

function isSafeOrder(steps: readonly Step[]): boolean {
  return steps.every(({ kind }, index) => {
    const before = steps[index - 1];
    return before === undefined || KINDS.indexOf(before.kind) <= KINDS.indexOf(kind);
  });
}
