/**
 * Fast path for a FIFO queue with unique elements and no open dequeue. O(n log n).
 *
 * T. Henzinger, A. Sezgin, V. Vafeiadis, "Aspect-Oriented Linearizability Proofs", CONCUR 2013. The history is
 * linearizable if and only if:
 * - no element is dequeued without being enqueued, twice, or before it was enqueued;
 * - no element is overtaken (a was enqueued before b, but b was dequeued first or a was never dequeued);
 * - no dequeue returned empty while the queue was definitely non-empty throughout the operation.
 */
import type { Value } from '../history.ts';
import type { ActionEntry } from '../models/model.ts';
import {
  addedAt,
  earliestRemoval,
  findFalseEmpty,
  type Lifetime,
  lifetimesOf,
  operationsOf,
} from './element-lifetimes.ts';
import type { FastPathVerdict } from './fast-path-verdict.ts';

export function checkFifoQueue(actions: readonly ActionEntry[], initial: Value): FastPathVerdict | undefined {
  const elements = lifetimesOf(actions, initial);
  if (elements === undefined) return undefined;
  const conflict = elements.conflict ?? findOvertaking(elements.lifetimes) ?? findFalseEmpty(elements);
  return { algorithm: 'queue_order', conflict };
}

/** Scans in enqueue order for an element that was dequeued while an earlier element was definitely still queued. */
function findOvertaking(lifetimes: readonly Lifetime[]): readonly ActionEntry[] | undefined {
  const byInvocation = lifetimes.toSorted((a, b) => a.put.operation.invoked - b.put.operation.invoked);
  const byCompletion = lifetimes.toSorted((a, b) => addedAt(a) - addedAt(b));
  let next = 0;
  let longest: Lifetime | undefined;
  for (const lifetime of byInvocation) {
    for (; next < byCompletion.length; next++) {
      const earlier = byCompletion[next];
      if (earlier === undefined || addedAt(earlier) >= lifetime.put.operation.invoked) break;
      if (longest === undefined || earliestRemoval(earlier) > earliestRemoval(longest)) longest = earlier;
    }
    const removedBy = lifetime.take?.operation.completed ?? Infinity;
    if (longest !== undefined && removedBy < earliestRemoval(longest)) return operationsOf([longest, lifetime]);
  }
  return undefined;
}
