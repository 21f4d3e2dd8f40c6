/** Results whose pattern depends on a fact that the input does not state. */
import type { EvaluatedPattern } from '../../src/engines/transactions/choice/choose-pattern.ts';
import { isAtomicCommit } from '../../src/engines/transactions/pattern.ts';
import { isUntyped, rejectableLaterSteps } from '../../src/engines/transactions/step.ts';
import { formatList } from '../../src/kernel/format.ts';
import { type Analysis, unknownToPrepare } from './analysis.ts';
import { rejectableNames } from './open-choice.ts';
import type { ParsedRequest } from './parsing/parse-request.ts';
import type { TransactionReport } from './schema.ts';

export function patternCondition(analysis: Analysis): string | undefined {
  const { chosen } = analysis.choice;
  const unverified = analysis.requestedPattern === undefined ? formatList(unknownToPrepare(analysis)) : '';
  if (unverified !== '') return `Undecided: an atomic commit applies only if ${unverified} can prepare a transaction.`;
  const rejectable = rejectableNames(analysis.situation.steps);
  if (analysis.isOpen)
    return rejectable === ''
      ? 'Undecided: the saga only retries. An outbox row committed before the first step does the same.'
      : `Undecided: a saga is needed only if ${rejectable} can be rejected. Otherwise retries from an outbox are enough.`;
  if (isOutboxConditional(analysis, chosen))
    return `Undecided: a saga is needed instead if ${rejectable} can be rejected.`;
  return analysis.isIsolationAssumed && isAtomicCommit(chosen.pattern)
    ? 'Undecided: an atomic commit applies only if one transaction manager reaches every participant. Otherwise use an outbox or a saga.'
    : undefined;
}

/** True if the only objection to a requested outbox comes from inferred step types. */
export function isOutboxConditional({ requestedPattern, situation }: ParsedRequest, chosen: EvaluatedPattern): boolean {
  const rejectable = rejectableLaterSteps(situation.steps);
  return (
    requestedPattern === 'outbox' &&
    chosen.isPossible &&
    chosen.objections.length === 1 &&
    rejectable.length > 0 &&
    rejectable.every(isUntyped)
  );
}

/** Callers read fields in isolation, so each field that describes an undecided pattern says so. */
export function withCondition(report: TransactionReport, condition: string | undefined): TransactionReport {
  if (condition === undefined) return report;
  const { pattern, gives_up: givesUp, plan, crash_matrix: matrix, definitions, ...rest } = report;
  const mark = { condition: `Only if the undecided pattern is ${pattern}: see pattern_condition.` };
  return {
    pattern,
    pattern_condition: condition,
    gives_up: `If ${pattern} applies: ${givesUp}`,
    plan: plan.map((row) => ({ ...row, ...mark })),
    crash_matrix: matrix.map((row) => ({ ...row, ...mark })),
    definitions: definitions.map((each) => ({ ...each, warnings: [...each.warnings, condition] })),
    ...rest,
  };
}
