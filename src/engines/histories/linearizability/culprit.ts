/**
 * Finds the culprit: the first operation whose completion makes the history non-linearizable. Operations in flight at
 * that point are treated as open.
 */
import { attempt } from '../../../kernel/failure.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { interpretAll } from './partition.ts';

export type CheckFunction = (actions: readonly ActionEntry[]) => 'holds' | 'violated' | 'unknown';

/**
 * The history is known to be linearizable before event `notBefore`. If `check` returns unknown for a prefix, the search
 * moves on to longer prefixes, and returns the last completion in the worst case.
 */
export function findCulprit(
  actions: readonly ActionEntry[],
  model: Model,
  notBefore: number,
  check: CheckFunction,
): ActionEntry | undefined {
  const completions = actions
    .filter(({ operation }) => operation.completed !== Infinity && operation.completed >= notBefore)
    .sort((a, b) => a.operation.completed - b.operation.completed);
  const isViolatedBy = (index: number): boolean => {
    const completed = completions[index]?.operation.completed ?? Infinity;
    return index >= completions.length - 1 || check(prefixOf(actions, model, completed)) === 'violated';
  };
  // Exponential search, because the culprit is almost always among the first candidates.
  let low = -1;
  let high = 0;
  while (!isViolatedBy(high)) {
    low = high;
    high = 2 * high + 1;
  }
  high = Math.min(high, completions.length - 1);
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    if (isViolatedBy(middle)) high = middle;
    else low = middle;
  }
  return completions[high];
}

/** The prefix of the partition up to `event`, with in-flight operations marked open. */
export function prefixOf(actions: readonly ActionEntry[], model: Model, event: number): readonly ActionEntry[] {
  return actions.flatMap((entry) => {
    const { operation } = entry;
    if (operation.invoked >= event) return [];
    if (operation.completed <= event) return [entry];
    if (operation.completed === Infinity) return [entry];
    const open = { ...operation, outcome: 'open' as const, output: null, completed: Infinity };
    // An operation that is valid when completed may be invalid for the model while open; it is then dropped.
    const interpreted = attempt(() => interpretAll([open], model));
    return interpreted.ok ? interpreted.value : [];
  });
}
