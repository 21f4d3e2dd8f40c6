/**
 * Sagas lack isolation: between a step and its compensation, other transactions read and overwrite data that may still
 * be undone. There are six countermeasures (L. Frank, T. Zahle, 1998; C. Richardson, Microservices Patterns, 2018,
 * section 4.3). The rule suggests one from keywords in the step; only the user can decide whether it fits.
 */
import type { Countermeasure, Step } from '../step.ts';
import { wordsOf } from '../words.ts';
import type { Rule } from './rule.ts';

interface Remedy {
  readonly countermeasure: Countermeasure;
  readonly description: string;
  fits(this: void, words: string, step: Step, steps: readonly Step[]): boolean;
}

/** The first match is suggested. */
const REMEDIES: readonly Remedy[] = [
  {
    countermeasure: 'by_value',
    description: 'run high-value cases in an isolated transaction, and only the others as a saga',
    fits: (words) => /\b(high value|large|loan|wire|mortgage)\b/.test(words),
  },
  {
    countermeasure: 'pessimistic_view',
    description: 'reorder the steps so that anything spendable is granted last',
    fits: (words) => /\b(credit|deposit|grant|award|refund|payout|top up)\b/.test(words),
  },
  {
    countermeasure: 'commutative_updates',
    description:
      'add and subtract instead of overwriting a balance, so that the compensation reverts only its own change',
    fits: (words) =>
      /\b(balance|debit|charge|pay|payment|transfer|withdraw|stock|inventory|quantity|seats?|points|budget)\b/.test(
        words,
      ),
  },
  {
    countermeasure: 'reread_value',
    description: 'read the record again before overwriting it, and start over if it has changed',
    fits: (words) => /\b(update|change|edit|set|rename|approve)\b/.test(words),
  },
  {
    countermeasure: 'version_file',
    description:
      'record the operations as they arrive and apply them in the right order, since several steps use this participant',
    fits: (_, step, steps) => steps.some((each) => each !== step && each.participant === step.participant),
  },
  {
    countermeasure: 'semantic_lock',
    description: 'mark the record as pending until the saga ends, and make other transactions wait or fail',
    fits: () => true,
  },
];

export const LOST_ISOLATION: Rule = {
  rule: 'lost-isolation',
  severity: 'advice',
  check: (step, steps, index) => {
    const { name, action, kind, countermeasure } = step;
    if (kind !== 'compensatable' || countermeasure !== undefined || index === steps.length - 1) return undefined;
    const remedy = REMEDIES.find(({ fits }) => fits(wordsOf(`${name} ${action}`), step, steps));
    return {
      why: 'Until the saga ends, other transactions see the effect of this step and may rely on data that is later rolled back.',
      fix: `countermeasure ${remedy?.countermeasure}: ${remedy?.description}.`,
    };
  },
};
