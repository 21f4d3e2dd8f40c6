/** The serial orders run a job as one step. A rule explains the differences that only follow from its real steps. */

import type { Outcome } from '../../model/outcome.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import type { Difference, JobBehavior, Mismatch } from '../../model/violation.ts';
import { compareOutcomes, successesOf } from '../compare-outcomes.ts';
import { isMinorDifference, isTimestampField } from '../notes.ts';
import { stateDifference } from '../state-difference.ts';
import { type Change, changesOf } from './writes.ts';

export interface JobRule {
  readonly behavior: JobBehavior;
  /** Whether the run may be compared with this serial outcome. By default, it may with any. */
  appliesTo?(order: Outcome, own: Outcome): boolean;
  /** Whether the behavior explains a change from some serial outcome to the run's own. The outcomes are normalized. */
  explains(change: Change, own: Outcome, references: readonly Outcome[]): boolean;
}

interface Outcomes {
  readonly own: Outcome;
  readonly references: readonly Outcome[];
}

/** Adds the behavior that explains a mismatch of the state, or else the differences that the rules leave. */
export function applyJobRules(
  mismatch: Mismatch,
  rules: readonly JobRule[],
  { own, references }: Outcomes,
  plan: ServicePlan,
): Mismatch {
  const rule = rules.find((each) => explainsRun(each, own, references, plan));
  if (rule !== undefined) return { ...mismatch, explainedBy: rule.behavior };
  const general = rules.filter((each) => each.appliesTo === undefined);
  if (general.length === 0) return mismatch;
  const isOpen = (difference: Difference): boolean =>
    !general.some((each) => explainsDifference(each, difference, { own, references }, plan));
  const openPartOf = (difference: Difference): Difference => ({
    ...difference,
    fields: difference.fields.filter((field) => isOpen({ ...difference, fields: [field] })),
  });
  // The clients rely on their responses, so the damage is measured from an order with the same ones.
  const [damage] = references
    .filter((each) => successesOf(each).sort().join() === successesOf(own).sort().join())
    .map((each) => stateDifference(own, each).filter(isOpen).map(openPartOf))
    .sort((a, b) => a.flatMap(changesOf).length - b.flatMap(changesOf).length);
  return damage?.length ? { ...mismatch, damage } : mismatch;
}

/** The rule must explain every difference from one serial order, whose responses and expiring keys are still compared. */
function explainsRun(rule: JobRule, own: Outcome, references: readonly Outcome[], plan: ServicePlan): boolean {
  const isExplained = (difference: Difference): boolean =>
    explainsDifference(rule, difference, { own, references }, plan);
  const orders = references.filter((each) => rule.appliesTo?.(each, own) ?? true);
  if (orders.length === 0) return false;
  const mismatch = compareOutcomes(own, orders, isExplained);
  // Some requests succeed only while a job runs.
  if (mismatch?.kind === 'acknowledgement')
    return mismatch.differences.every(({ resource }) => !orders.flatMap(successesOf).includes(resource));
  return mismatch?.kind === 'state' && mismatch.differences.every(isExplained);
}

function explainsDifference(
  rule: JobRule,
  difference: Difference,
  { own, references }: Outcomes,
  plan: ServicePlan,
): boolean {
  const fields = difference.fields.filter((each) => !isTimestampField(each));
  return (
    isMinorDifference(difference, plan) ||
    changesOf({ ...difference, fields }).every((change) => rule.explains(change, own, references))
  );
}
