/**
 * Finds the culprit: the first operation whose completion makes the history non-linearizable. Operations in flight at
 * that point are treated as open.
 */
import { attempt } from '../../../kernel/failure.ts';
import { bisect } from '../bisect.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { interpretAll } from './partition.ts';

export type CheckFunction = (actions: readonly ActionEntry[]) => 'holds' | 'violated' | 'unknown';

/**
 * Searches outward from event `guess`, because each check costs as much as the whole prefix. The history is known to be
 * linearizable before event `notBefore`. Undefined if a check is undecided: any result could then blame a correct
 * operation.
 */
export function findCulprit(
  actions: readonly ActionEntry[],
  model: Model,
  { guess, notBefore }: { readonly guess: number; readonly notBefore: number },
  check: CheckFunction,
): ActionEntry | undefined {
  const completions = actions
    .filter(({ operation }) => operation.completed !== Infinity && operation.completed >= notBefore)
    .sort((a, b) => a.operation.completed - b.operation.completed);
  const eventAt = (index: number): number => completions[index]?.operation.completed ?? Infinity;
  let holds = -1;
  let violated = completions.length - 1;
  let next = Math.min(
    bisect(completions.length, (index) => eventAt(index) < guess),
    violated - 1,
  );
  for (let stride = 1; violated - holds > 1; stride *= 2) {
    const index = holds < next && next < violated ? next : (holds + violated) >> 1;
    const verdict = check(prefixOf(actions, model, eventAt(index)));
    if (verdict === 'unknown') return undefined;
    if (verdict === 'holds') holds = index;
    else violated = index;
    next = verdict === 'holds' ? index + stride : index - stride;
  }
  return completions[violated];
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
