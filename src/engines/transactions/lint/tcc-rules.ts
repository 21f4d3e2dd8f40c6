/**
 * A participant of try-confirm-cancel has to handle a cancel without a try (empty rollback), a try after its cancel
 * (hanging), and repetitions of all three requests. Apache Seata uses a fence table for this.
 */
import type { Rule } from './rule.ts';

const FENCE =
  'Keep a fence table with a row per transaction and branch, written before the try: a cancel that finds no row writes one, a try that finds a row is rejected, and duplicate requests are answered from the table.';

const unfenced = (rule: string, why: string): Rule => ({
  rule,
  severity: 'error',
  isViolated: ({ hasFence }) => hasFence === false,
  why,
  fix: FENCE,
});

export const TCC_RULES: readonly Rule[] = [
  {
    rule: 'missing-confirm',
    severity: 'error',
    isViolated: ({ confirmation }) => confirmation === undefined,
    why: "The step's reservation is never consumed.",
    fix: 'Add a confirm operation.',
  },
  {
    rule: 'missing-cancel',
    severity: 'error',
    isViolated: ({ compensation }) => compensation === undefined,
    why: "The step's reservation is never released.",
    fix: 'Add a cancel operation.',
  },
  {
    rule: 'effect-in-try',
    severity: 'error',
    isViolated: ({ hasExternalEffect }) => hasExternalEffect,
    why: 'The step has an external effect that cannot be canceled.',
    fix: 'Perform the effect through an outbox after the transaction is confirmed.',
  },
  unfenced('hanging', 'A try that arrives after its cancel leaves a permanent reservation.'),
  unfenced('empty-rollback', 'A cancel may arrive although the try never did, and must succeed.'),
  unfenced('repeated-orders', 'A repeated confirm uses the resource twice, and a repeated cancel releases it twice.'),
  {
    rule: 'fence-not-stated',
    severity: 'warning',
    isViolated: ({ hasFence }) => hasFence === undefined,
    why: 'Requests may arrive twice, and a cancel may overtake its try.',
    fix: `${FENCE} Then set fence: true.`,
  },
];
