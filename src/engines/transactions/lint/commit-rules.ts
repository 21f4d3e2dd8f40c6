/** Rules for the steps and participants of an atomic commit. */
import type { Participant } from '../participant.ts';
import type { Rule } from './rule.ts';

export function commitRules(participants: readonly Participant[]): readonly Rule[] {
  const canPrepare = (name: string): boolean | undefined => participants.find((each) => each.name === name)?.canPrepare;
  return [
    {
      rule: 'effect-before-commit',
      severity: 'error',
      isBroken: ({ isOutside }) => isOutside,
      why: 'It has an external effect before the transaction is decided, and no rollback can undo that.',
      fix: 'Write it to an outbox within the transaction, and do it after the commit.',
    },
    {
      rule: 'cannot-prepare',
      severity: 'error',
      judge: ({ participant }) =>
        canPrepare(participant) === false
          ? {
              why: `${participant} cannot vote yes and keep that promise across a crash.`,
              fix: 'Use a saga, or write to it through an outbox after the commit.',
            }
          : undefined,
    },
    {
      rule: 'prepare-not-stated',
      severity: 'advice',
      isBroken: ({ participant }) => canPrepare(participant) === undefined,
      why: 'Each participant must be able to prepare (XA, PREPARE TRANSACTION), and you did not say whether it can.',
      fix: 'Check that it can, and enable it: PostgreSQL has max_prepared_transactions = 0 by default.',
    },
  ];
}
