/**
 * Consistency levels by what is known of them, so that nobody has to work out which follows from which.
 */

import type { Ruling } from '../../src/engines/histories/lattice.ts';
import { OBJECT_MODELS, type ObjectModel } from '../../src/engines/histories/object-consistency/object-models.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import type { HistoryReport } from './schema.ts';

type Levels = NonNullable<HistoryReport['levels']>;

/** `verdicts` has the weakest first, as the lists do. */
export function levelsOf(verdicts: Iterable<readonly [name: string, verdict: VerdictStatus]>): Levels {
  const levels = { holds: [] as string[], violated: [] as string[], not_checked: [] as string[] };
  for (const [name, verdict] of verdicts) levels[verdict === 'unknown' ? 'not_checked' : verdict].push(name);
  return levels;
}

/** Of objects: what is neither ruled out nor open holds. */
export function objectLevels({ not, alsoNot }: Ruling<ObjectModel>, open: readonly ObjectModel[]): Levels {
  return levelsOf(
    OBJECT_MODELS.toReversed().map((model) => {
      if (not.includes(model) || alsoNot.includes(model)) return [model, 'violated'];
      return [model, open.includes(model) ? 'unknown' : 'holds'];
    }),
  );
}
