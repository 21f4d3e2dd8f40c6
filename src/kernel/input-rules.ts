/**
 * Input rules adjust a valid request that an engine cannot take as it is: a product without a model, an informal node
 * name, a redundant argument. Each rule adds what it assumed or omitted to the answer.
 */
import { type Additions, type Answer, mergeAdditions, present, underAssumption } from './answer.ts';
import { type Budget, failIfOutOfTime, stepBudget } from './budget.ts';
import { listText, type Text } from './text.ts';

/** A rule adds nothing to the answer only if its change keeps the meaning of the request. */
export interface Adjustment<Input> extends Additions {
  readonly change?: Partial<Input>;
  /** Present if the request lacks something that decides the verdict, which then becomes `unknown`. */
  readonly undecided?: Undecided | undefined;
  /** The meanings that the rule did not choose. Each becomes an entry of `next_calls`. */
  readonly otherReadings?: readonly Reading[] | undefined;
}

export interface Reading {
  /** Follows "For", e.g. "unlimited attempts". */
  readonly meaning: string;
  /** Replaces the caller's arguments of the same names. */
  readonly change: Readonly<Record<string, unknown>>;
  /** Joins the caller's own `settings`, from which earlier rules may have removed entries. */
  readonly addedSettings?: Readonly<Record<string, unknown>>;
}

export interface Undecided {
  /** The sentence that says why there is no verdict. */
  readonly reason: Text;
  /**
   * The clause under which the tool's own outcome is true, e.g. "the DCS runs on other machines". It is absent if the
   * model lacks what the request asks about. The request is then declined, and the tool does not run.
   */
  readonly assumption?: Text;
  /** The reason is itself a violation, so the verdict is `violated`, whatever the tool finds under the assumption. */
  readonly isViolation?: boolean;
}

/** Returns undefined if the rule does not apply. Several adjustments apply in their order. */
export type InputRule<Input> = (
  input: Input,
  budget: Budget,
  provided?: readonly string[],
) => Adjustment<Input> | Adjustments<Input>;

export type Adjustments<Input> = readonly (Adjustment<Input> | undefined)[] | undefined;

export interface AdjustedInput<Input> {
  readonly input: Input;
  readonly additions: Additions;
  readonly undecided: readonly Undecided[];
  readonly otherReadings: readonly Reading[];
  /** The whole answer, if a rule has declined the request. */
  readonly decline?: Answer;
}

/** Each rule sees the changes of the rules before it. A decline ends the list, and discards the notes of the others. */
export function applyInputRules<Input>(
  given: Input,
  rules: readonly InputRule<Input>[],
  budget: Budget = stepBudget(Infinity),
  /** The names of the caller's arguments, which tell a given value from the same default. */
  provided: readonly string[] = [],
): AdjustedInput<Input> {
  let input = given;
  const adjustments: Adjustment<Input>[] = [];
  for (const rule of rules) {
    const made = present([rule(input, budget, provided)].flat());
    // A rule that ran out of time may have missed a reason to withhold the verdict.
    failIfOutOfTime(budget);
    for (const adjustment of made) {
      input = { ...input, ...adjustment.change };
      const { undecided } = adjustment;
      if (undecided !== undefined && undecided.assumption === undefined) {
        const decline = { ...mergeAdditions(adjustment), outcome: undecided.reason };
        return { input, additions: {}, undecided: [undecided], otherReadings: [], decline };
      }
      adjustments.push(adjustment);
    }
  }
  const undecided = present(adjustments.map((each) => each.undecided));
  const otherReadings = adjustments.flatMap((each) => each.otherReadings ?? []);
  return { input, additions: mergeAdditions(...adjustments), undecided, otherReadings };
}

/** The tool's answer to the adjusted input, as an answer to the given one. */
export function adjustedAnswer(answer: Answer, { additions, undecided }: AdjustedInput<unknown>): Answer {
  const [first, ...others] = undecided;
  if (first === undefined) return { ...mergeAdditions(answer, additions), outcome: answer.outcome };
  const assumed = listText(present(undecided.map(({ assumption }) => assumption)));
  const conditions = [...others.map(({ reason }) => reason), underAssumption(assumed, answer.outcome)];
  // The tool's facts and remedy are true only under the assumption, so they must not precede it.
  const { facts = [], remedy, details = [], nextSteps = [] } = answer;
  const conditional = {
    ...answer,
    facts: [],
    remedy: undefined,
    details: [...facts, ...details],
    nextSteps: [remedy, ...nextSteps],
  };
  return { ...mergeAdditions({ conditions }, additions, conditional), outcome: first.reason };
}
