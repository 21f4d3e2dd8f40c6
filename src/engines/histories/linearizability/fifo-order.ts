/**
 * A FIFO queue to which every element is added once and from which nobody took nobody knows what. O(n log n).
 *
 * T. Henzinger, A. Sezgin, V. Vafeiadis, "Aspect-Oriented Linearizability Proofs", CONCUR 2013: an order exists exactly
 * when no element is taken that was not added, or twice, or before it was added; no element is overtaken (a was added
 * before b was, and b taken before a was or though a never was); and nobody found the queue empty while there was, at
 * every moment of looking, an element that had certainly been added and not yet taken.
 */
import type { Value } from '../history.ts';
import type { PlacedAction } from '../models/model.ts';
import { addedAt, findFalseEmpty, leavesFrom, operationsOf, type Stay, staysOf } from './element-stays.ts';
import type { ShortcutVerdict } from './shortcut-verdict.ts';

export function judgeFifoQueue(actions: readonly PlacedAction[], initial: Value): ShortcutVerdict | undefined {
  const found = staysOf(actions, initial);
  if (found === undefined) return undefined;
  const conflict = found.conflict ?? findOvertaking(found.stays) ?? findFalseEmpty(found);
  return { algorithm: 'queue_order', conflict };
}

/**
 * In the order of the additions: of all elements added before, the one that leaves last must not outstay the newcomer.
 */
function findOvertaking(stays: readonly Stay[]): readonly PlacedAction[] | undefined {
  const byInvocation = stays.toSorted((a, b) => a.put.operation.invoked - b.put.operation.invoked);
  const byCompletion = stays.toSorted((a, b) => addedAt(a) - addedAt(b));
  let next = 0;
  let longest: Stay | undefined;
  for (const stay of byInvocation) {
    for (; next < byCompletion.length; next++) {
      const earlier = byCompletion[next];
      if (earlier === undefined || addedAt(earlier) >= stay.put.operation.invoked) break;
      if (longest === undefined || leavesFrom(earlier) > leavesFrom(longest)) longest = earlier;
    }
    const goneBy = stay.take?.operation.completed ?? Infinity;
    if (longest !== undefined && goneBy < leavesFrom(longest)) return operationsOf([longest, stay]);
  }
  return undefined;
}
