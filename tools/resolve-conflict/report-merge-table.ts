/** Reports whether replicas converge under a custom merge function given as a table. */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { checkMergeTable } from '../../src/engines/conflicts/merge-table.ts';
import { plural } from '../../src/kernel/format.ts';
import { withShortfall } from '../../src/kernel/verdict.ts';
import type { ConflictReport } from './schema.ts';

const LISTED_PAIRS_MAX = 5;

export function reportMergeTable(lines: readonly string[]): ConflictReport {
  const { states, converges, counterexample, missing } = checkMergeTable(lines);
  const result =
    counterexample === undefined
      ? `no violation among ${plural(states.length, 'state')}`
      : `${counterexample.one}, but ${counterexample.other}`;
  const verdict =
    counterexample !== undefined
      ? `Replicas can diverge: the merge is not ${counterexample.law}, because ${result}.`
      : converges === true
        ? `Replicas converge: the merge is idempotent, commutative and associative on all ${plural(states.length, 'state')}.`
        : `Nothing in the table contradicts convergence, but ${plural(missing.length, 'pair')} of states ${missing.length === 1 ? 'has' : 'have'} no result.`;
  const pairs = `${missing.slice(0, LISTED_PAIRS_MAX).join(', ')}${missing.length > LISTED_PAIRS_MAX ? ' and the others' : ''}`;
  const answer = {
    outcome: verdict,
    remedy: converges === undefined ? `Add the results of ${pairs}.` : undefined,
    conditions: [
      counterexample === undefined ? 'The table is assumed to contain every state that replicas can reach.' : undefined,
    ],
  };
  const shortfall = converges === undefined ? 'unknown' : converges ? undefined : 'violated';
  return {
    ...withShortfall(answer, shortfall, { basis: 'proof', exercised: { states: states.length } }),
    ...(converges === undefined ? {} : { converges }),
    evidence: [
      {
        kind: counterexample === undefined && converges === true ? 'certificate' : 'computation',
        claim: verdict,
        method: 'the three semilattice laws, checked on all states of the table',
        result,
      },
    ],

    references: [reference('shapiro2011')],
  };
}
