/**
 * The kind of each step of a saga, inferred where the caller left it out: a step with a compensation is compensatable,
 * the first step after those is the pivot, and the rest are retriable. A step that cannot be refused, such as a
 * message, is retriable anywhere, and any other step before the pivot should have had a compensation.
 */

import type { Step, StepKind } from '../../../src/engines/transactions/step.ts';
import { wordsOf } from '../../../src/engines/transactions/words.ts';
import { closestName } from '../../../src/kernel/closest-name.ts';
import type { LooseFields } from './loose-fields.ts';
import { KIND } from './member-names.ts';

export type KindlessStep = Omit<Step, 'kind' | 'isKindGiven'> & { readonly kind?: StepKind };

const KINDS: Readonly<Record<StepKind, readonly string[]>> = {
  compensatable: [
    'compensatable',
    'compensable',
    'compensateable',
    'compensated',
    'compensating',
    'reversible',
    'undoable',
    'cancellable',
    'cancelable',
  ],
  pivot: ['pivot', 'pivot transaction', 'go no go', 'point of no return', 'commit point', 'decision'],
  retriable: ['retriable', 'retryable', 'retriable transaction', 'repeatable', 'retry', 'must succeed', 'forward only'],
};

/** Types that are not a kind of step in a saga. */
const KINDLESS = ['try', 'tcc', 'reservation', 'step', 'action', 'local', 'task'];

export function readKind(fields: LooseFields): StepKind | undefined {
  const kinds = Object.entries(KINDS) as [StepKind, readonly string[]][];
  const flagged = kinds.find(([, spellings]) => fields.value(spellings) === true)?.[0];
  const text = fields.text(KIND);
  if (text === undefined) return flagged;
  const words = wordsOf(text);
  if (KINDLESS.includes(words)) return flagged;
  const known = kinds.find(([, spellings]) => spellings.includes(words))?.[0];
  const guess = closestName(text, Object.keys(KINDS));
  const hint = guess === undefined ? '' : `; did you mean ${guess}?`;
  return known ?? fields.fail(KIND, text, `one of ${Object.keys(KINDS).join(', ')}${hint}`);
}

export function concludeKinds(steps: readonly KindlessStep[]): Step[] {
  const given = steps.findIndex(({ kind }) => kind === 'pivot');
  const pivot = given === -1 ? pivotOf(steps) : given;
  return steps.map((step, index) => {
    const { kind, compensation } = step;
    if (kind !== undefined) return { ...step, kind, isKindGiven: true };
    const isBehind = pivot !== -1 && index > pivot && compensation === undefined;
    const concluded = index === pivot ? 'pivot' : isBehind || isNeverRefused(step) ? 'retriable' : 'compensatable';
    return { ...step, kind: concluded, isKindGiven: false };
  });
}

/**
 * The first step that may refuse and cannot be undone. If no step can be undone, the compensations were forgotten, and
 * only the last step needs none.
 */
function pivotOf(steps: readonly KindlessStep[]): number {
  const mayDecide = (step: KindlessStep): boolean => step.kind === undefined && !isNeverRefused(step);
  const undone = steps.findLastIndex(
    ({ kind, compensation }) => compensation !== undefined || kind === 'compensatable',
  );
  return undone === -1 ? steps.findLastIndex(mayDecide) : steps.findIndex((step, at) => at > undone && mayDecide(step));
}

/** Messages, copies of data and deletions: no business rule can refuse them. */
const NEVER_REFUSED = new RegExp(
  `\\b(${[
    'publish|emit|broadcast|enqueue|kafka|rabbitmq|sqs|sns|pubsub',
    'elasticsearch|opensearch|reindex|search index|cache|invalidate|replicate|sync|audit|analytics',
    'delete|erase|purge|anonymi[sz]e',
  ].join('|')})\\b`,
);

function isNeverRefused({ name, action, participant, compensation, isOutside }: KindlessStep): boolean {
  return compensation === undefined && (isOutside || NEVER_REFUSED.test(wordsOf(`${name} ${action} ${participant}`)));
}
