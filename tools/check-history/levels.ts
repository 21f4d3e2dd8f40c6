/** Groups the consistency levels by verdict, so that the user need not work out the implications. */

import type { RuledOutModels } from '../../src/engines/histories/lattice.ts';
import { OBJECT_MODELS, type ObjectModel } from '../../src/engines/histories/object-consistency/object-models.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import type { HistoryReport } from './schema.ts';

type Levels = NonNullable<HistoryReport['levels']>;

/** `verdicts` is ordered weakest first, and the lists keep that order. */
export function levelsOf(verdicts: Iterable<readonly [name: string, verdict: VerdictStatus]>): Levels {
  const levels = { holds: [] as string[], violated: [] as string[], not_checked: [] as string[] };
  for (const [name, verdict] of verdicts) levels[verdict === 'unknown' ? 'not_checked' : verdict].push(name);
  return levels;
}

/** For objects, every model that is neither ruled out nor undecided holds. */
export function objectLevels({ not, alsoNot }: RuledOutModels<ObjectModel>, undecided: readonly ObjectModel[]): Levels {
  return levelsOf(
    OBJECT_MODELS.toReversed().map((model) => {
      if (not.includes(model) || alsoNot.includes(model)) return [model, 'violated'];
      return [model, undecided.includes(model) ? 'unknown' : 'holds'];
    }),
  );
}
