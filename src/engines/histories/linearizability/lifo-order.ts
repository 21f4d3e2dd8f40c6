/**
 * A stack to which every element is added once and from which nobody took nobody knows what. O(n² log n) at worst,
 * where elements lie deep in each other.
 *
 * By removing elements that make no difference (Z. H. Lee, U. Mathur, "Efficient Decrease-and-Conquer Linearizability
 * Monitoring", OOPSLA 2025; also P. Abdulla et al., "Efficient Linearizability Monitoring", PLDI 2025). An element
 * whose addition and taking overlap may come and go at once. Where no element is certainly there, the stack may be
 * empty, and what is before and after is judged apart. While always some element is there, one lies at the bottom all
 * the time: one that may have been added before all others were, and taken after them. It can be left out; when there
 * is none, there is no order.
 */
import type { Value } from '../history.ts';
import type { PlacedAction } from '../models/model.ts';
import { addedAt, chainOf, coversOf, findFalseEmpty, operationsOf, type Stay, staysOf } from './element-stays.ts';
import type { ShortcutVerdict } from './shortcut-verdict.ts';

/** Beyond this many looks at elements the searches may try. */
const LOOKS_MAX = 50_000_000;

export function judgeStack(actions: readonly PlacedAction[], initial: Value): ShortcutVerdict | undefined {
  const found = staysOf(actions, initial);
  if (found === undefined) return undefined;
  const conflict = found.conflict ?? findFalseEmpty(found) ?? findCrossing(found.stays);
  return conflict === 'too long' ? undefined : { algorithm: 'stack_order', conflict };
}

/** Elements among which none can be at the bottom. */
function findCrossing(stays: readonly Stay[]): readonly PlacedAction[] | 'too long' | undefined {
  const groups = [stays];
  let looks = 0;
  for (let group = groups.pop(); group !== undefined; group = groups.pop()) {
    for (const { from, to, stays: together } of coversOf(group)) {
      const above = together.filter(({ put, take }) => {
        return put.operation.invoked > from || (take?.operation.completed ?? Infinity) < to;
      });
      if (above.length === together.length) {
        const chain = chainOf(
          together,
          (stay) => addedAt(stay) === from,
          (until) => until === to,
        );
        return operationsOf(chain);
      }
      if (above.length > 0) groups.push(above);
      looks += together.length;
      if (looks > LOOKS_MAX) return 'too long';
    }
  }
  return undefined;
}
