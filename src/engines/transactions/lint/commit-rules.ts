/** Rules for the steps and participants of an atomic commit. */
import type { Participant } from '../participant.ts';
import type { Rule } from './rule.ts';

export function commitRules(participants: readonly Participant[]): readonly Rule[] {
  const canPrepare = (name: string): boolean | undefined => participants.find((each) => each.name === name)?.canPrepare;
  return [
    {
      rule: 'effect-before-commit',
      severity: 'error',
      isViolated: ({ hasExternalEffect }) => hasExternalEffect,
      why: 'The step has an external effect before the transaction is decided, and a rollback cannot undo that effect.',
      fix: 'Write the effect to an outbox within the transaction, and perform it after the commit.',
    },
    {
      rule: 'cannot-prepare',
      severity: 'error',
      check: ({ participant }) =>
        canPrepare(participant) === false
          ? {
              why: `${participant} cannot prepare, so its yes vote would not survive a crash.`,
              fix: 'If the participant only reads, keep it outside the transaction. Otherwise use a saga, or write to it through an outbox after the commit.',
            }
          : undefined,
    },
    {
      rule: 'prepare-not-stated',
      severity: 'advice',
      isViolated: ({ participant }) => canPrepare(participant) === undefined,
      why: 'Each participant must be able to prepare (XA, PREPARE TRANSACTION), and this is not specified.',
      fix: 'Check that the participant supports it, and enable it.',
    },
  ];
}
