/**
 * Which consistency models a set-up keeps.
 *
 * Its hazards say which histories can happen, and the history checker says which models each of them rules out. The
 * rest are kept, by the arguments in `hazards.ts`; tests look for exceptions in random runs of a replicated store.
 */

import { stepBudget } from '../../../kernel/budget.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { checkObjectConsistency } from '../../histories/object-consistency/check-object-consistency.ts';
import { OBJECT_MODELS, type ObjectModel } from '../../histories/object-consistency/object-models.ts';
import { type Hazard, hazardsOf } from './hazards.ts';
import type { SetUp } from './set-up.ts';
import { historyOf, SHORT_HISTORIES, type ShortHistory } from './short-histories.ts';

export interface BrokenModel {
  readonly model: ObjectModel;
  /** The shortest one that breaks the model, without a fault if possible. */
  readonly history: ShortHistory;
  readonly because: string;
  readonly needsFault: boolean;
}

export interface SetUpJudgement {
  /** Strongest first. */
  readonly guarantees: readonly ObjectModel[];
  /** While nothing crashes or is cut off, and clocks agree. */
  readonly guaranteesWithoutFaults: readonly ObjectModel[];
  readonly violates: readonly BrokenModel[];
}

export function judgeSetUp(setUp: SetUp): SetUpJudgement {
  const hazards = hazardsOf(setUp);
  const violates = OBJECT_MODELS.flatMap((model) => brokenBy(hazards, model) ?? []);
  const without = (broken: readonly BrokenModel[]): ObjectModel[] =>
    OBJECT_MODELS.filter((model) => !broken.some((each) => each.model === model));
  return {
    guarantees: without(violates),
    guaranteesWithoutFaults: without(violates.filter(({ needsFault }) => !needsFault)),
    violates,
  };
}

function brokenBy(hazards: readonly Hazard[], model: ObjectModel): BrokenModel | undefined {
  const [worst] = hazards
    .flatMap(({ histories, because, needsFault, losesOwnWrites }) =>
      histories
        .filter(
          (history) =>
            checkShortHistory(history).models.includes(model) ||
            (losesOwnWrites === true && history === OWN_WRITE_LOST && model === 'read-your-writes'),
        )
        .map((history): BrokenModel => ({ model, history, because, needsFault })),
    )
    .sort((a, b) => Number(a.needsFault) - Number(b.needsFault) || lengthOf(a) - lengthOf(b));
  return worst;
}

/**
 * "b writes x = 2, b reads x: 1", with 1 written before. The model by its definition allows that, as if 1 had come
 * later; clients who are promised to read their writes do not expect it.
 */
const OWN_WRITE_LOST: ShortHistory = 'writeOvertaken';

function lengthOf({ history }: BrokenModel): number {
  return SHORT_HISTORIES[history].length;
}

/** More than the longest history takes. */
const STEPS = 1_000_000;

export interface Verdict {
  readonly models: readonly ObjectModel[];
  /** Why the weakest of them is broken. */
  readonly sentence: string;
}

const known = new Map<ShortHistory, Verdict>();

/** The checker's verdict on a history, computed once. */
export function checkShortHistory(name: ShortHistory): Verdict {
  const before = known.get(name);
  if (before !== undefined) return before;
  const question = { model: { name: 'register' }, consistency: 'linearizable' } as const;
  const result = checkObjectConsistency(historyOf(SHORT_HISTORIES[name]), question, stepBudget(STEPS));
  invariant(result.violation !== undefined, 'every short history breaks a model');
  const verdict = { models: [...result.not, ...result.alsoNot], sentence: result.violation.sentence };
  known.set(name, verdict);
  return verdict;
}
