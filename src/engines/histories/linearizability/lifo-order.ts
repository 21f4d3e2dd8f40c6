/**
 * Fast path for a stack with unique elements and no open pop. O(n² log n) in the worst case of deeply nested elements.
 *
 * Repeatedly removes elements that cannot affect the verdict (Z. H. Lee, U. Mathur, "Efficient Decrease-and-Conquer
 * Linearizability Monitoring", OOPSLA 2025; also P. Abdulla et al., "Efficient Linearizability Monitoring", PLDI 2025).
 * An element whose push and pop overlap can be pushed and popped immediately. At a point where no element is definitely
 * present, the stack may be empty, so the history splits there. In an interval where the stack is never empty, some
 * element must stay at the bottom: it can have been pushed before all others and popped after them. That element is
 * removed; if none exists, the history is not linearizable.
 */
import type { Value } from '../history.ts';
import type { ActionEntry } from '../models/model.ts';
import {
  addedAt,
  chainOf,
  coversOf,
  findFalseEmpty,
  type Lifetime,
  lifetimesOf,
  operationsOf,
} from './element-lifetimes.ts';
import type { FastPathVerdict } from './fast-path-verdict.ts';

/** After this many element visits, the check falls back to the general searches. */
const VISITS_MAX = 50_000_000;

export function checkStack(actions: readonly ActionEntry[], initial: Value): FastPathVerdict | undefined {
  const elements = lifetimesOf(actions, initial);
  if (elements === undefined) return undefined;
  const conflict = elements.conflict ?? findFalseEmpty(elements) ?? findCrossing(elements.lifetimes);
  return conflict === 'too long' ? undefined : { algorithm: 'stack_order', conflict };
}

/** Finds a group of overlapping elements none of which can be at the bottom. */
function findCrossing(lifetimes: readonly Lifetime[]): readonly ActionEntry[] | 'too long' | undefined {
  const groups = [lifetimes];
  let visits = 0;
  for (let group = groups.pop(); group !== undefined; group = groups.pop()) {
    for (const { from, to, lifetimes: overlapping } of coversOf(group)) {
      const above = overlapping.filter(({ put, take }) => {
        return put.operation.invoked > from || (take?.operation.completed ?? Infinity) < to;
      });
      if (above.length === overlapping.length) {
        const chain = chainOf(
          overlapping,
          (lifetime) => addedAt(lifetime) === from,
          (until) => until === to,
        );
        return operationsOf(chain);
      }
      if (above.length > 0) groups.push(above);
      visits += overlapping.length;
      if (visits > VISITS_MAX) return 'too long';
    }
  }
  return undefined;
}
