/**
 * Judges a history of one object, or of several, for what is weaker than linearizability: sequential, causal, the
 * session guarantees.
 */

import {
  checkObjectConsistency,
  NO_REAL_TIME,
  type ObjectResult,
} from '../../src/engines/histories/object-consistency/check-object-consistency.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import { drawn, placesOf } from './drawn-history.ts';
import type { Judgement } from './history-case.ts';
import { objectLevels } from './levels.ts';
import { type ObjectCase, wordsFor } from './object-case.ts';
import { couldHaveHappened } from './outcomes.ts';
import { cited } from './references.ts';

export function judgeWeaker(asked: ObjectCase): Judgement {
  const { history, question, context, input } = asked;
  const { spec, consistency } = question;
  const result = checkObjectConsistency(
    history,
    { model: spec, consistency, hasRealTime: history.hasRealTime },
    context.budget,
  );
  const { verdict, violation, undecided } = result;
  const because = undecided.filter(({ model }) => model === consistency).map((each) => each.because);
  return {
    summary: summaryOf(result, asked, because),
    verdict,
    draw: () => {
      const sentence = violation?.sentence ?? `${consistency}: ${verdict}`;
      return drawn(history, { verdict, sentence, proof: placesOf(violation?.operations ?? []) });
    },
    anomalies:
      violation === undefined
        ? []
        : [{ type: `not-${violation.model}`, count: 1, forbidden: true, text: 'see witness' }],
    ...defined({
      witness:
        violation === undefined
          ? undefined
          : { text: violation.sentence, minimal_history: violation.operations.map(wordsFor(asked)) },
      unknown: verdict === 'unknown' ? { because, advice: ADVICE } : undefined,
      // The weaker ones have no end that all processes agree on.
      outcomes:
        consistency === 'sequential' && input.include.includes('outcomes') ? couldHaveHappened(asked) : undefined,
    }),
    levels: objectLevels(
      result,
      undecided.map(({ model }) => model),
    ),
    ruled_out: [...result.not],
    strongest_not_ruled_out: [...result.strongestNotRuledOut],
    evidence: [
      {
        kind: 'history',
        claim: `The history is ${verdict === 'violated' ? 'not ' : ''}${consistency}.`,
        method: `the view of each process, from the weakest model up; ${result.steps} steps`,
        result: verdict,
      },
    ],
    references: cited(['terry1994', 'gibbons1997']),
    next_steps: undecided
      .filter(({ model }) => model !== consistency)
      .map(({ model, because: why }) =>
        why === NO_REAL_TIME
          ? `Undecided whether it is ${model}: ${why}.`
          : `To find out whether it is ${model}, which takes longer, check "consistency":"${model}".`,
      ),
  };
}

const ADVICE = 'allow more time, write every value only once, or check a shorter part of the history';

function summaryOf(
  { verdict, consistency, violation, strongestNotRuledOut }: ObjectResult,
  { history }: ObjectCase,
  because: readonly string[],
): string {
  const what = plural(history.operations.length, 'operation');
  if (violation !== undefined) {
    const weaker = violation.model === consistency ? '' : `, not even ${violation.model}`;
    return `Not ${consistency}${weaker}: ${violation.sentence}. Strongest not ruled out: ${strongestNotRuledOut.join(', ') || 'none'}.`;
  }
  if (verdict === 'holds') return `Satisfies ${consistency}: nothing in ${what} contradicts it.`;
  return `Undecided whether ${what} can be ${consistency}: ${because.join('; ')}.`;
}
