/**
 * The result for steps that have neither a type nor a compensation. Such input does not decide between an outbox and a
 * saga, and the lint errors and inconsistent runs of the default saga would describe only the inferred types.
 */
import type { EvaluatedPattern } from '../../src/engines/transactions/choice/choose-pattern.ts';
import { firstParticipant, type Situation } from '../../src/engines/transactions/choice/situation.ts';
import type { Finding } from '../../src/engines/transactions/lint/rule.ts';
import { SAGA_RULES } from '../../src/engines/transactions/lint/saga-rules.ts';
import {
  isKnownDatabase,
  lacksTransactions,
  transactionLimitOf,
} from '../../src/engines/transactions/local-transactions.ts';
import { isUntyped, rejectableLaterSteps, type Step } from '../../src/engines/transactions/step.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { ParsedRequest } from './parsing/parse-request.ts';

export function isOpenChoice({ requestedPattern, situation }: ParsedRequest, chosen: EvaluatedPattern): boolean {
  return (
    requestedPattern === undefined &&
    chosen.pattern === 'saga' &&
    chosen.objections.length === 0 &&
    situation.steps.every(isUntyped)
  );
}

const TYPE_NOT_STATED: Finding = {
  step: 'all steps',
  rule: 'type-not-stated',
  severity: 'warning',
  why: 'No step has a type or a compensation, so the order and the compensations were not checked.',
  fix: 'Set type on each step (retriable if it cannot be rejected) to check the plan.',
};

/** Replaces the findings that follow from inferred types. */
export function openChoiceLint(lint: readonly Finding[]): Finding[] {
  const kept = lint.filter(({ rule }) => SAGA_RULES.every((each) => each.rule !== rule));
  const errorCount = kept.filter(({ severity }) => severity === 'error').length;
  return kept.toSpliced(errorCount, 0, TYPE_NOT_STATED);
}

const REJECTED = 'can be rejected (a permanent failure, not an outage)';
const SAGA = 'use an orchestrated saga, with a compensation for each earlier step.';
const SAGA_ORDER =
  'A step that cannot be undone must follow every step that can be rejected. Once it may have run, retry or reconcile instead of compensating.';

export function describeOpenChoice(situation: Situation): string[] {
  const { steps, participants } = situation;
  const [step] = steps;
  const first = firstParticipant(situation);
  if (step === undefined || first === undefined) return [];
  const rejectable = rejectableNames(steps);
  const hasOtherDatabase = participants.includes(first) && participants.some(isKnownDatabase);
  const isCallFirst = !isKnownDatabase(first) && (lacksTransactions(first) || hasOtherDatabase);
  if (isCallFirst || rejectable === '')
    return [
      `If ${step.name} calls another system, your database transaction cannot roll it back.`,
      'A call that only follows from the change (a cache or index update, a message, a file deletion) belongs after the commit, through an outbox.',
      'For any other call, first commit the intent (a pending state or an outbox row), then make the call and record the result. A background job retries or cleans up unfinished intents.',
      'A crash can repeat the call: make it idempotent, or query its outcome before a retry.',
      ...(rejectable === '' ? [] : [`If ${rejectable} ${REJECTED}, ${SAGA}`, SAGA_ORDER]),
      TYPE_NOT_STATED.fix,
    ];
  const transaction =
    isKnownDatabase(first) && step.participant === first.name && step.assumed?.participant !== true
      ? `the transaction of ${step.name}`
      : 'a database transaction before any external call';
  const mayPrepare = participants.every((each) => isKnownDatabase(each) && each.canPrepare !== false);
  return [
    `The pattern depends on whether ${rejectable} ${REJECTED}.`,
    `If not, use an outbox: commit an outbox row in ${transaction}, and let a relay retry the remaining steps, which must be idempotent.`,
    `If so, ${SAGA}`,
    SAGA_ORDER,
    mayPrepare && 'Two-phase commit is an alternative if every database supports it (xa) for these statements.',
    transactionLimitOf(first),
    TYPE_NOT_STATED.fix,
  ].filter((sentence) => typeof sentence === 'string');
}

export function rejectableNames(steps: readonly Step[]): string {
  return formatList(
    rejectableLaterSteps(steps).map(({ name }) => name),
    'or',
  );
}
