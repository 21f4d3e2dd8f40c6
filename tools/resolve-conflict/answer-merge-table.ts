/**
 * Whether a merge of the caller's own, given as a table, makes replicas converge.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { judgeMergeTable } from '../../src/engines/conflicts/merge-table.ts';
import { plural } from '../../src/kernel/format.ts';
import type { ConflictReport } from './schema.ts';

const PAIRS_SHOWN_MAX = 5;

export function answerMergeTable(lines: readonly string[]): ConflictReport {
  const { states, converges, counterexample, missing } = judgeMergeTable(lines);
  const result =
    counterexample === undefined
      ? `no breach among ${plural(states.length, 'state')}`
      : `${counterexample.one}, but ${counterexample.other}`;
  const verdict =
    counterexample !== undefined
      ? `Replicas that merge like this can stay different: the merge is not ${counterexample.law}, because ${result}.`
      : converges === true
        ? `Replicas that merge like this converge: the merge is idempotent, commutative and associative on all ${plural(states.length, 'state')}.`
        : `Nothing in the table contradicts convergence, but ${plural(missing.length, 'pair')} of states ${missing.length === 1 ? 'has' : 'have'} no result.`;
  return {
    summary: verdict,
    ...(converges === undefined ? {} : { converges }),
    evidence: [
      {
        kind: counterexample === undefined && converges === true ? 'certificate' : 'computation',
        claim: verdict,
        method: 'the three laws of a join, checked on all states of the table',
        result,
      },
    ],
    assumptions: ['The table holds every state that replicas can reach.'],
    references: [reference('shapiro2011')],
    next_steps:
      converges === undefined
        ? [
            `Add the results of ${missing.slice(0, PAIRS_SHOWN_MAX).join(', ')}${missing.length > PAIRS_SHOWN_MAX ? ' and the others' : ''}.`,
          ]
        : [],
  };
}
