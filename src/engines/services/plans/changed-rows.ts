/** Follows each row through the updates of a recording, without knowing its key. */

import { subjectOf } from '../model/outcome.ts';
import { itemDifference } from '../oracles/state-difference.ts';
import type { Step } from '../recording/step.ts';

/** The rows that each step updates or deletes. A row is named by its version before the first update. */
export function changedRows(steps: readonly Step[], ignoredSubjects: readonly string[]): Map<Step, Set<string>> {
  const origins = new Map<string, string>();
  const rowsOf = ({ delta }: Step): string[] =>
    itemDifference(delta.added, delta.removed)
      .filter((difference) => !ignoredSubjects.includes(subjectOf(difference)))
      .flatMap(({ source, got, serial }) => {
        if (serial === undefined) return [];
        const [before, after] = [JSON.stringify([source, serial]), JSON.stringify([source, got])];
        const origin = origins.get(before) ?? before;
        origins.set(after, origin);
        return origin;
      });
  return new Map(steps.map((step) => [step, new Set(rowsOf(step))]));
}
