/** Checks objects against the models weaker than linearizability: sequential, causal and the session guarantees. */

import {
  checkObjectConsistency,
  NO_REAL_TIME,
  type ObjectResult,
} from '../../src/engines/histories/object-consistency/check-object-consistency.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { Findings } from './history-case.ts';
import { highlightsOf, historyDiagram } from './history-diagram.ts';
import { objectLevels } from './levels.ts';
import { type ObjectCase, operationFormatter } from './object-case.ts';
import { possibleOutcomes } from './outcomes.ts';
import { citedReferences } from './references.ts';

export function checkWeakerModel(historyCase: ObjectCase): Findings {
  const { history, plan, context, input } = historyCase;
  const { spec, consistency } = plan;
  const result = checkObjectConsistency(
    history,
    { model: spec, consistency, hasRealTime: history.hasRealTime },
    context.budget,
  );
  const { verdict, violation, undecided } = result;
  const because = undecided.filter(({ model }) => model === consistency).map((each) => each.reason);
  return {
    answer: {
      outcome: outcomeOf(result, historyCase, because),
      facts: [violation && `Strongest not ruled out: ${result.strongestNotRuledOut.join(', ') || 'none'}.`],
      nextSteps: undecided
        .filter(({ model }) => model !== consistency)
        .map(({ model, reason }) =>
          reason === NO_REAL_TIME
            ? `Undecided whether the history is ${model}: ${reason}.`
            : text`To decide ${model}, which takes longer, set ${arg('consistency', model)}.`,
        ),
    },
    verdict,
    toDiagram: () => {
      const sentence = violation?.sentence ?? `${consistency}: ${verdict}`;
      return historyDiagram(history, { verdict, sentence, proof: highlightsOf(violation?.operations ?? []) });
    },
    anomalies:
      violation === undefined
        ? []
        : [{ type: `not-${violation.model}`, count: 1, forbidden: true, text: 'see witness' }],
    ...defined({
      witness:
        violation === undefined
          ? undefined
          : { text: violation.sentence, minimal_history: violation.operations.map(operationFormatter(historyCase)) },
      unknown: verdict === 'unknown' ? { because, advice: ADVICE } : undefined,
      // Weaker models have no final state that all processes agree on.
      outcomes:
        consistency === 'sequential' && input.include.includes('outcomes') ? possibleOutcomes(historyCase) : undefined,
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
        method: `per-process views, from the weakest model up; ${result.steps} steps`,
        result: verdict,
      },
    ],
    references: citedReferences(['terry1994', 'gibbons1997']),
  };
}

const ADVICE = 'allow more time, write unique values, or check a shorter part of the history';

function outcomeOf(
  { verdict, consistency, violation }: ObjectResult,
  { history }: ObjectCase,
  because: readonly string[],
): string {
  const scope = plural(history.operations.length, 'operation');
  if (violation !== undefined) {
    const weaker = violation.model === consistency ? '' : `, not even ${violation.model}`;
    return `Not ${consistency}${weaker}: ${violation.sentence}.`;
  }
  if (verdict === 'holds') return `Satisfies ${consistency}: no violation in ${scope}.`;
  return `Undecided whether ${scope} are ${consistency}: ${because.join('. Also, ')}.`;
}
