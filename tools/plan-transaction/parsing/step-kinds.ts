/**
 * Infers missing step kinds in a saga. A step with a compensation is compensatable, the first step after those is the
 * pivot, and the rest are retriable. A step that cannot be rejected, such as sending a message, is retriable in any
 * position. Any other step before the pivot is compensatable and lacks its compensation.
 */

import { isKnownDatabase } from '../../../src/engines/transactions/local-transactions.ts';
import type { Participant } from '../../../src/engines/transactions/participant.ts';
import type { Step, StepKind } from '../../../src/engines/transactions/step.ts';
import { wordsOf } from '../../../src/engines/transactions/words.ts';
import { closestName } from '../../../src/kernel/closest-name.ts';
import { resolveParticipant } from '../resolve-participant.ts';
import { KIND } from './field-aliases.ts';
import type { LooseFields } from './loose-fields.ts';
import { suggestsDerivedData } from './name-hints.ts';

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

/** Accepted `type` values that do not specify a saga step kind. */
const KINDLESS = ['try', 'tcc', 'reservation', 'step', 'action', 'local', 'task'];

export const STEP_TYPES = [...Object.values(KINDS).flat(), ...KINDLESS, 'compensation'];

export function readKind(fields: LooseFields): StepKind | undefined {
  const kinds = Object.entries(KINDS) as [StepKind, readonly string[]][];
  const flagged = kinds.find(([, spellings]) => fields.value(spellings) === true)?.[0];
  const text = fields.string(KIND);
  if (text === undefined) return flagged;
  const words = wordsOf(text);
  if (KINDLESS.includes(words)) return flagged;
  const kind = kinds.find(([, spellings]) => spellings.includes(words))?.[0];
  const guess = closestName(text, Object.keys(KINDS));
  const hint = guess === undefined ? '' : `; did you mean ${guess}?`;
  return kind ?? fields.fail(KIND, text, `one of ${Object.keys(KINDS).join(', ')}${hint}`);
}

export function inferKinds(steps: readonly KindlessStep[], participants: readonly Participant[]): Step[] {
  const isNeverRejected = (step: KindlessStep): boolean => cannotBeRejected(step, participants);
  const explicitPivot = steps.findIndex(({ kind }) => kind === 'pivot');
  const pivot = explicitPivot === -1 ? pivotOf(steps, isNeverRejected) : explicitPivot;
  return steps.map((step, index) => {
    const { kind, compensation } = step;
    if (kind !== undefined) return { ...step, kind, isKindGiven: true };
    const isAfterPivot = pivot !== -1 && index > pivot && compensation === undefined;
    const inferred = index === pivot ? 'pivot' : isAfterPivot || isNeverRejected(step) ? 'retriable' : 'compensatable';
    return { ...step, kind: inferred, isKindGiven: false };
  });
}

/**
 * The first rejectable step after the last compensatable step. If no step is compensatable, assumes that the
 * compensations were omitted and picks the last rejectable step.
 */
function pivotOf(steps: readonly KindlessStep[], isNeverRejected: (step: KindlessStep) => boolean): number {
  const isPivotCandidate = (step: KindlessStep): boolean => step.kind === undefined && !isNeverRejected(step);
  const lastCompensatable = steps.findLastIndex(
    ({ kind, compensation }) => compensation !== undefined || kind === 'compensatable',
  );
  return lastCompensatable === -1
    ? steps.findLastIndex(isPivotCandidate)
    : steps.findIndex((step, at) => at > lastCompensatable && isPivotCandidate(step));
}

function cannotBeRejected(
  { name, participant, compensation, hasExternalEffect, isMessage }: KindlessStep,
  participants: readonly Participant[],
): boolean {
  const owner = participants.find((each) => each.name === participant) ?? resolveParticipant(participant);
  const isDerived = !isKnownDatabase(owner) && suggestsDerivedData(`${name} ${owner.system}`);
  return compensation === undefined && (hasExternalEffect || isMessage === true || isDerived);
}
